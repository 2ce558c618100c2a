import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioNode } from '../../../scenario/system/types';
import { card } from './card';

const servers = [0, 1, 2, 3].map((i): ScenarioNode => ({
  id: `d${i + 1}`,
  kind: 'service',
  group: 'dynamodb',
  present: i < 3,
  at: [600, i * 150],
  params: { workers: 8, serviceTimeMs: 10, registersAt: 'dns', showsRate: true },
}));

const link = (a: string, b: string) => ({ between: [a, b] as const, latencyMs: 5 });

export const lab: Lab = {
  scenario: {
    version: 2,
    title: card.title,
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'traffic-source',
        at: [0, 150],
        params: { to: 'app', ratePerSec: 20, arrivals: 'even' },
      },
      {
        id: 'app',
        kind: 'service',
        at: [300, 150],
        params: { workers: 20, serviceTimeMs: 2, downstream: 'dynamodb', looksUpAt: 'dns', fetchMs: 2000 },
      },
      ...servers,
      {
        id: 'dns',
        kind: 'registry',
        at: [300, 400],
        params: { knows: 'dynamodb', cacheMs: 2000, takesOlderPlans: true },
      },
    ],
    links: [
      link('users', 'app'),
      link('app', 'dns'),
      ...servers.flatMap(({ id }) => [link('app', id), link(id, 'dns')]),
    ],
  },
  opening: {
    cards: ['dns', 'users', 'app', 'dynamodb'],
    columns: [1, 3],
    folded: ['dynamodb'],
    opened: [{ id: 'dns', shows: ['registry:plans'], apart: 120 }],
    unused: servers.map(({ id }) => [id, 'dns'] as const),
  },
  knobs: [
    { target: 'dns.takesOlderPlans', title: 'A stale plan can overwrite a newer one' },
    { target: 'app.fetchMs', title: 'DNS cache TTL of app', range: [500, 30_000] },
    { target: 'app.keepsLastList', title: 'app keeps its last addresses' },
  ],
  charts: [
    {
      id: 'answers',
      title: 'User request rate',
      unit: '/s',
      help: 'Successful and failed user requests per second.',
      series: [
        { label: 'succeeded', metric: 'throughputPerSec', stat: 'rate', colour: 'calm' },
        { label: 'failed', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
