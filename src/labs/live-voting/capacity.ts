import type { Capacity } from '../../scenario/capacity';
import { BROKERS, GATEWAYS, TALLIES, VOTERS } from './scenario';

const HOUR_SEC = 3600;

const rateOf = (ids: readonly string[], metric: string) =>
  ({ metric: ids.map((id) => `${id}.${metric}`), stat: 'rate' }) as const;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The run is compared with the calm time, not with the rush. Speeds of machines and prices are round guesses.',
  steps: [
    {
      title: 'Users',
      rows: [
        { id: 'viewers', title: 'Viewers', is: 20_000_000 },
        { id: 'inRun', title: 'Viewers in the run', is: VOTERS },
        { id: 'scale', title: 'Scale factor', is: { times: ['viewers'], over: ['inRun'] } },
        { id: 'share', title: '% who vote in a calm hour', is: 36 },
      ],
    },
    {
      title: 'Requests',
      rows: [
        {
          id: 'calm',
          title: 'Calm votes/s',
          is: { times: ['viewers', 'share'], over: [100, HOUR_SEC] },
          measured: rateOf(GATEWAYS, 'letIn'),
        },
        {
          id: 'counted',
          title: 'Counted votes/s',
          is: { sum: ['calm'] },
          measured: rateOf(TALLIES, 'counted'),
        },
        { id: 'factor', title: 'Rush factor', is: 100 },
        { id: 'peak', title: 'Rush votes/s', is: { times: ['calm', 'factor'] } },
        { id: 'rushSec', title: 'Seconds of the rush', is: 10 },
        { id: 'rush', title: 'Votes in the rush', is: { times: ['peak', 'rushSec'] } },
      ],
    },
    {
      title: 'Machines',
      rows: [
        { id: 'takes', title: 'Votes/s a machine accepts', is: 20_000 },
        { id: 'tiers', title: 'Tiers: gateway, intake, log', is: 3 },
        {
          id: 'accepting',
          title: 'Machines that accept',
          is: { times: ['peak', 'tiers'], over: ['takes'], roundsUp: true },
        },
        { id: 'counts', title: 'Votes/s a tally counts', is: 20_000 },
        { id: 'countSec', title: 'Seconds to count the rush', is: 40 },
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
          title: 'Votes logged in a calm hour',
          is: { times: ['calm', HOUR_SEC] },
          measured: { ...rateOf(BROKERS, 'written'), times: HOUR_SEC },
        },
        { id: 'votes', title: 'Votes of a show', is: { sum: ['logged', 'rush'] } },
        { id: 'bytes', title: 'Bytes of a vote', is: 100 },
        { id: 'copies', title: 'Copies of a vote', is: 2 },
        { id: 'logGb', title: 'GB of the log', is: { times: ['votes', 'bytes', 'copies'], over: [1e9] } },
      ],
    },
    {
      title: 'Money for a show',
      rows: [
        { id: 'price', title: '$ for a machine an hour', is: 1.5 },
        { id: 'hours', title: 'Hours, with a rehearsal', is: 4 },
        { id: 'cost', title: '$ in all', is: { times: ['machines', 'price', 'hours'] } },
      ],
    },
  ],
};
