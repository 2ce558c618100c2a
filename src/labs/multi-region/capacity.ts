import type { Capacity } from '../../scenario/capacity';

const YEAR_SEC = 365 * 86_400;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The paper counts a warm standby. A server works on one request at a time. Prices are round guesses.',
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
        { id: 'each', title: 'Requests/s of a user', is: 1 },
        {
          id: 'requests',
          title: 'Requests/s',
          is: { times: ['users', 'each'] },
          measured: { metric: 'requests.arrived', stat: 'rate' },
        },
        { id: 'share', title: 'Share of writes', is: 0.3 },
        {
          id: 'writes',
          title: 'Writes/s',
          is: { times: ['requests', 'share'] },
          measured: { metric: ['east.writes', 'west.writes'], stat: 'rate' },
        },
        { id: 'lagSec', title: 'Seconds between copies', is: 1 },
        { id: 'atRisk', title: 'Writes a crash can lose', is: { times: ['writes', 'lagSec'] } },
      ],
    },
    {
      title: 'Machines',
      rows: [
        { id: 'requestSec', title: 'Seconds for a request', is: 0.15 },
        {
          id: 'busy',
          title: 'Busy servers',
          is: { times: ['requests', 'requestSec'] },
          measured: { metric: ['east.busyServers', 'west.busyServers'], stat: 'mean' },
        },
        { id: 'load', title: 'Load of one region alone', is: 0.75 },
        { id: 'full', title: 'Servers of a full region', is: { times: ['busy'], over: ['load'] } },
        { id: 'size', title: 'Size of the standby', is: 0.5 },
        { id: 'standby', title: 'Servers of the standby', is: { times: ['full', 'size'] } },
        {
          id: 'servers',
          title: 'Running servers',
          is: { sum: ['full', 'standby'] },
          measured: { metric: ['east.runningServers', 'west.runningServers'], stat: 'mean' },
        },
        { id: 'perMachine', title: 'Servers on a machine', is: 32 },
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
        { id: 'bytes', title: 'Bytes of a write', is: 500 },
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
      title: 'Money a month',
      rows: [
        { id: 'machinePrice', title: '$ for a machine', is: 1000 },
        { id: 'diskPrice', title: '$ for a TB', is: 100 },
        { id: 'machineCost', title: '$ for machines', is: { times: ['machines', 'machinePrice'] } },
        { id: 'diskCost', title: '$ for storage', is: { times: ['storedTb', 'diskPrice'] } },
        { id: 'cost', title: '$ in all', is: { sum: ['machineCost', 'diskCost'] } },
      ],
    },
  ],
};
