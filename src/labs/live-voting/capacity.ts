import type { Capacity } from '../../scenario/lab/capacity';
import { BROKERS, GATEWAYS, TALLIES, VOTERS } from './scenario';

const HOUR_SEC = 3600;

const rateOf = (ids: readonly string[], metric: string) =>
  ({ metric: ids.map((id) => `${id}.${metric}`), stat: 'rate' }) as const;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The run is compared with baseline traffic, not with the spike. Machine throughput and prices are rough guesses.',
  steps: [
    {
      title: 'Users',
      rows: [
        { id: 'viewers', title: 'Viewers', is: 20_000_000 },
        { id: 'inRun', title: 'Viewers in the run', is: VOTERS },
        { id: 'scale', title: 'Scale factor', is: { times: ['viewers'], over: ['inRun'] } },
        { id: 'share', title: '% who vote in a normal hour', is: 36 },
      ],
    },
    {
      title: 'Requests',
      rows: [
        {
          id: 'calm',
          title: 'Baseline votes/s',
          is: { times: ['viewers', 'share'], over: [100, HOUR_SEC] },
          measured: rateOf(GATEWAYS, 'letIn'),
        },
        {
          id: 'counted',
          title: 'Counted votes/s',
          is: { sum: ['calm'] },
          measured: rateOf(TALLIES, 'counted'),
        },
        { id: 'factor', title: 'Spike factor', is: 100 },
        { id: 'peak', title: 'Spike votes/s', is: { times: ['calm', 'factor'] } },
        { id: 'rushSec', title: 'Spike duration in s', is: 10 },
        { id: 'rush', title: 'Votes in the spike', is: { times: ['peak', 'rushSec'] } },
      ],
    },
    {
      title: 'Machines',
      rows: [
        { id: 'takes', title: 'Votes/s per machine', is: 20_000 },
        { id: 'tiers', title: 'Tiers: gateway, intake, log', is: 3 },
        {
          id: 'accepting',
          title: 'Ingest machines',
          is: { times: ['peak', 'tiers'], over: ['takes'], roundsUp: true },
        },
        { id: 'counts', title: 'Votes/s per tally', is: 20_000 },
        { id: 'countSec', title: 'Seconds to count the spike', is: 40 },
        {
          id: 'tallies',
          title: 'Tallies',
          is: { times: ['rush'], over: ['counts', 'countSec'], roundsUp: true },
        },
        { id: 'machines', title: 'Machines', is: { sum: ['accepting', 'tallies'] } },
      ],
    },
    {
      title: 'Storage',
      rows: [
        {
          id: 'logged',
          title: 'Votes logged in a normal hour',
          is: { times: ['calm', HOUR_SEC] },
          measured: { ...rateOf(BROKERS, 'written'), times: HOUR_SEC },
        },
        { id: 'votes', title: 'Votes per show', is: { sum: ['logged', 'rush'] } },
        { id: 'bytes', title: 'Bytes per vote', is: 100 },
        { id: 'copies', title: 'Replicas per vote', is: 2 },
        { id: 'logGb', title: 'GB of the log', is: { times: ['votes', 'bytes', 'copies'], over: [1e9] } },
      ],
    },
    {
      title: 'Cost per show',
      rows: [
        { id: 'price', title: '$ per machine-hour', is: 1.5 },
        { id: 'hours', title: 'Hours, with a rehearsal', is: 4 },
        { id: 'cost', title: '$ total', is: { times: ['machines', 'price', 'hours'] } },
      ],
    },
  ],
};
