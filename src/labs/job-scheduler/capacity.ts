import type { Capacity } from '../../scenario/lab/capacity';

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The estimate counts minutes of the schedule; each is a second of the run. It leaves out the hourly reports. Prices are rough guesses.',
  steps: [
    {
      title: 'Users',
      rows: [
        { id: 'teams', title: 'Teams', is: 10_000 },
        { id: 'inRun', title: 'Teams in the run', is: 1 },
        { id: 'scale', title: 'Scale factor', is: { times: ['teams'], over: ['inRun'] } },
        // The seven jobs of the board: 3 × 1,440 + 720 + 288 + 24 + 1.
        { id: 'daily', title: 'Runs per team per day', is: 5353 },
      ],
    },
    {
      title: 'Requests',
      rows: [
        {
          id: 'runs',
          title: 'Runs per minute',
          is: { times: ['teams', 'daily'], over: [1440] },
          measured: { metric: 'results.effects', stat: 'rate' },
        },
        { id: 'notesEach', title: 'Records per launch', is: 2 },
        {
          id: 'notes',
          title: 'Records per minute',
          is: { times: ['runs', 'notesEach'] },
          measured: { metric: 'job-store.notes', stat: 'rate' },
        },
      ],
    },
    {
      title: 'Machines',
      rows: [
        // 300 ms of work, and a call of 105 ms to the storage.
        { id: 'runMin', title: 'Minutes per run', is: 0.405 },
        {
          id: 'busy',
          title: 'Concurrent runs',
          is: { times: ['runs', 'runMin'] },
          measured: { metric: ['w1', 'w2', 'w3'].map((id) => `${id}.busyWorkers`), stat: 'mean' },
        },
        // At minute 0 six jobs of each team start together, while 1.5 run on average.
        { id: 'peak', title: 'Peak factor', is: 4 },
        { id: 'places', title: 'Runs per machine', is: 64 },
        {
          id: 'machines',
          title: 'Machines',
          is: { times: ['busy', 'peak'], over: ['places'], roundsUp: true },
        },
      ],
    },
    {
      title: 'Storage',
      rows: [
        { id: 'resultKb', title: 'KB per result', is: 10 },
        { id: 'days', title: 'Retention in days', is: 30 },
        { id: 'tb', title: 'TB of results', is: { times: ['runs', 1440, 'resultKb', 'days'], over: [1e9] } },
      ],
    },
    {
      title: 'Monthly cost',
      rows: [
        { id: 'machinePrice', title: '$ per machine', is: 500 },
        { id: 'diskPrice', title: '$ per TB', is: 100 },
        { id: 'machineCost', title: '$ for machines', is: { times: ['machines', 'machinePrice'] } },
        { id: 'diskCost', title: '$ for results', is: { times: ['tb', 'diskPrice'] } },
        { id: 'cost', title: '$ total', is: { sum: ['machineCost', 'diskCost'] } },
      ],
    },
  ],
};
