import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioNode } from '../../../scenario/system/types';
import { card } from './card';

/** They ask 6 times a second while all is well, and 24 times while all retry. */
const storage = Array.from({ length: 24 }, (_, i): ScenarioNode => ({
  id: `s${i + 1}`,
  kind: 'service',
  group: 'storage',
  at: [300 + (i % 4) * 230, Math.floor(i / 4) * 150],
  params: { workers: 4, serviceTimeMs: 10, loadsFrom: 'metadata-service', reloadMs: 4000 },
}));

/** One member answers 7.5 times a second, and needs 0.8 s of the 1 s that its callers allow. */
const metadata = Array.from({ length: 5 }, (_, i): ScenarioNode => ({
  id: i === 0 ? 'metadata' : `spare${i}`,
  kind: 'service',
  group: 'metadata-service',
  present: i === 0,
  at: [1300, i * 150],
  params: { workers: 6, queueCapacity: 24, serviceTimeMs: 800, serviceShape: 'constant' },
}));

const link = (a: string, b: string) => ({ between: [a, b] as const, latencyMs: 5 });

export const lab: Lab = {
  scenario: {
    version: 2,
    title: card.title,
    seed: 1,
    pace: 1,
    nodes: [
      { id: 'customers', kind: 'traffic-source', at: [0, 375], params: { to: 'storage', ratePerSec: 15 } },
      ...storage,
      ...metadata,
      { id: 'operator', kind: 'service', at: [1600, 0], params: { loadsFrom: 'metadata-service' } },
    ],
    links: [
      ...storage.flatMap(({ id }) => [link('customers', id), ...metadata.map((one) => link(id, one.id))]),
      ...metadata.map(({ id }) => link('operator', id)),
    ],
  },
  opening: {
    cards: ['customers', 'storage', 'metadata-service'],
    columns: [1, 1, 1],
    opened: [
      { id: 'storage', shows: ['service:renewals'], asOne: true, apart: 140 },
      { id: 'metadata-service', shows: ['service:loads'], asOne: true, wide: 1.3 },
    ],
  },
  names: { words: { load: 'renewal', data: 'membership' } },
  knobs: [
    { target: 'storage.loadTimeoutMs', title: 'Renewal timeout', range: [500, 10_000] },
    { target: 'storage.reloadMs', title: 'Renewal interval', range: [1000, 20_000] },
    { target: 'storage.loadsPaused', title: 'Pause renewals' },
    { target: 'metadata-service.serviceTimeMs', title: 'Service time per membership', range: [50, 1000] },
  ],
  charts: [
    {
      id: 'answers',
      title: 'Customer request rate',
      unit: '/s',
      help: 'Successful and failed customer requests per second.',
      series: [
        { label: 'succeeded', metric: 'throughputPerSec', stat: 'rate', colour: 'calm' },
        { label: 'failed', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'servers',
      title: 'Servers, metadata queue and failed requests',
      unit: '',
      help: 'Storage servers that take requests, renewals queued at the metadata service, and customer errors per second.',
      series: [
        {
          label: 'in service',
          metric: storage.map(({ id }) => `${id}.loaded`),
          stat: 'last',
          colour: 'calm',
        },
        {
          label: 'queue',
          metric: metadata.map(({ id }) => `${id}.queueLength`),
          stat: 'last',
          colour: 'warn',
        },
        { label: 'failed/s', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
