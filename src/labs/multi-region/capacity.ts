import type { Capacity } from '../../scenario/lab/capacity';

const YEAR_SEC = 365 * 86_400;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The estimate assumes a warm standby. A server works on one request at a time. Prices are round guesses.',
  steps: [
    {
      title: 'Users',
      rows: [
        { id: 'users', title: 'Users online', is: 20_000 },
        { id: 'inRun', title: 'Users in the run', is: 40 },
        { id: 'scale', title: 'Scale factor', is: { times: ['users'], over: ['inRun'] } },
      ],
    },
    {
      title: 'Requests',
      rows: [
        { id: 'each', title: 'Req/s per user', is: 1 },
        {
          id: 'requests',
          title: 'Req/s',
          is: { times: ['users', 'each'] },
          measured: { metric: 'requests.arrived', stat: 'rate' },
        },
        { id: 'share', title: 'Write ratio', is: 0.3 },
        {
          id: 'writes',
          title: 'Writes/s',
          is: { times: ['requests', 'share'] },
          measured: { metric: ['east.writes', 'west.writes'], stat: 'rate' },
        },
        { id: 'lagSec', title: 'Replication interval (s)', is: 1 },
        { id: 'atRisk', title: 'Writes a crash can lose', is: { times: ['writes', 'lagSec'] } },
      ],
    },
    {
      title: 'Machines',
      rows: [
        { id: 'requestSec', title: 'Service time (s)', is: 0.15 },
        {
          id: 'busy',
          title: 'Busy servers',
          is: { times: ['requests', 'requestSec'] },
          measured: { metric: ['east.busyServers', 'west.busyServers'], stat: 'mean' },
        },
        { id: 'load', title: 'Utilisation of one region', is: 0.75 },
        { id: 'full', title: 'Servers per full region', is: { times: ['busy'], over: ['load'] } },
        { id: 'size', title: 'Standby size', is: 0.5 },
        { id: 'standby', title: 'Standby servers', is: { times: ['full', 'size'] } },
        {
          id: 'servers',
          title: 'Running servers',
          is: { sum: ['full', 'standby'] },
          measured: { metric: ['east.runningServers', 'west.runningServers'], stat: 'mean' },
        },
        { id: 'perMachine', title: 'Servers per machine', is: 32 },
        {
          id: 'machines',
          title: 'Machines',
          is: { times: ['servers'], over: ['perMachine'], roundsUp: true },
        },
      ],
    },
    {
      title: 'Storage',
      rows: [
        { id: 'bytes', title: 'Bytes per write', is: 500 },
        {
          id: 'yearTb',
          title: 'TB written a year',
          is: { times: ['writes', 'bytes', YEAR_SEC], over: [1e12] },
        },
        { id: 'regions', title: 'Regions', is: 2 },
        { id: 'storedTb', title: 'TB stored', is: { times: ['yearTb', 'regions'] } },
      ],
    },
    {
      title: 'Monthly cost',
      rows: [
        { id: 'machinePrice', title: '$ per machine', is: 1000 },
        { id: 'diskPrice', title: '$ per TB', is: 100 },
        { id: 'machineCost', title: '$ for machines', is: { times: ['machines', 'machinePrice'] } },
        { id: 'diskCost', title: '$ for storage', is: { times: ['storedTb', 'diskPrice'] } },
        { id: 'cost', title: '$ in total', is: { sum: ['machineCost', 'diskCost'] } },
      ],
    },
  ],
};
