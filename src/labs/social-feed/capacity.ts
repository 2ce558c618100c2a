import type { Capacity } from '../../scenario/lab/capacity';

const DAY_SEC = 86_400;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The estimate assumes an average day with push, and the slow messages of the run. Prices are rough guesses, and leave out traffic.',
  steps: [
    {
      title: 'Users',
      rows: [
        { id: 'users', title: 'Daily users', is: 50_000_000 },
        { id: 'inRun', title: 'Users in the run', is: 100_000 },
        { id: 'scale', title: 'Scale factor', is: { times: ['users'], over: ['inRun'] } },
        { id: 'looks', title: 'Reads per user per day', is: 10 },
        { id: 'photos', title: 'Photos per user per day', is: 2 },
        { id: 'followers', title: 'Followers per author', is: 75 },
      ],
    },
    {
      title: 'Requests',
      rows: [
        {
          id: 'reads',
          title: 'Reads/s',
          is: { times: ['users', 'looks'], over: [DAY_SEC] },
          measured: { metric: ['f1.looks', 'f2.looks', 'f3.looks'], stat: 'rate' },
        },
        {
          id: 'posts',
          title: 'Posts/s',
          is: { times: ['users', 'photos'], over: [DAY_SEC] },
          measured: { metric: 'posts.posted', stat: 'rate' },
        },
        {
          id: 'writes',
          title: 'Feed writes/s',
          is: { times: ['posts', 'followers'] },
          measured: { metric: 'feedWrites', stat: 'rate' },
        },
        { id: 'sizes', title: 'Sizes per photo', is: 4 },
        {
          id: 'jobs',
          title: 'Resize jobs/s',
          is: { times: ['posts', 'sizes'] },
          measured: { metric: 'jobs.done', stat: 'rate' },
        },
      ],
    },
    {
      title: 'Machines',
      rows: [
        // 200 ms of work, and two calls of 100 ms.
        { id: 'jobSec', title: 'Seconds per job', is: 0.4 },
        {
          id: 'resizing',
          title: 'Busy resize workers',
          is: { times: ['jobs', 'jobSec'] },
          measured: {
            metric: ['r1', 'r2', 'r3', 'r4', 'r5', 'r6'].map((id) => `${id}.busyWorkers`),
            stat: 'mean',
          },
        },
        // Four or five calls of 100 ms for a read, two and the upload for a post.
        { id: 'requestSec', title: 'Seconds per request', is: 0.47 },
        { id: 'requests', title: 'Requests/s', is: { sum: ['reads', 'posts'] } },
        {
          id: 'serving',
          title: 'Busy gateway workers',
          is: { times: ['requests', 'requestSec'] },
          measured: { metric: 'gateway.busyWorkers', stat: 'mean' },
        },
        { id: 'busy', title: 'Busy workers', is: { sum: ['resizing', 'serving'] } },
        { id: 'peak', title: 'Peak factor', is: 2.5 },
        { id: 'workers', title: 'Workers per machine', is: 32 },
        {
          id: 'machines',
          title: 'Machines',
          is: { times: ['busy', 'peak'], over: ['workers'], roundsUp: true },
        },
      ],
    },
    {
      title: 'Storage',
      rows: [
        {
          id: 'stored',
          title: 'Photos stored per day',
          is: { times: ['users', 'photos'] },
          measured: { metric: 'photos.stored', stat: 'rate', times: DAY_SEC },
        },
        { id: 'photoMb', title: 'MB per photo, all sizes', is: 2 },
        { id: 'days', title: 'Retention in days', is: 365 },
        { id: 'photosTb', title: 'TB of photos', is: { times: ['stored', 'photoMb', 'days'], over: [1e6] } },
        { id: 'ids', title: 'Ids per feed', is: 1000 },
        { id: 'idBytes', title: 'Bytes per id', is: 8 },
        { id: 'copies', title: 'Replicas per feed', is: 3 },
        {
          id: 'feedsGb',
          title: 'GB of feeds',
          is: { times: ['users', 'ids', 'idBytes', 'copies'], over: [1e9] },
        },
      ],
    },
    {
      title: 'Monthly cost',
      rows: [
        { id: 'machinePrice', title: '$ per machine', is: 1000 },
        { id: 'diskPrice', title: '$ per TB of photos', is: 20 },
        { id: 'memoryPrice', title: '$ per GB of feeds', is: 10 },
        { id: 'machineCost', title: '$ for machines', is: { times: ['machines', 'machinePrice'] } },
        { id: 'photoCost', title: '$ for photos', is: { times: ['photosTb', 'diskPrice'] } },
        { id: 'feedCost', title: '$ for feeds', is: { times: ['feedsGb', 'memoryPrice'] } },
        { id: 'cost', title: '$ total', is: { sum: ['machineCost', 'photoCost', 'feedCost'] } },
      ],
    },
  ],
};
