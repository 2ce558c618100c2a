import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioNode } from '../../../scenario/system/types';
import { card } from './card';

/** A task that runs looks for new policies now and then, and can do without an answer. One that starts cannot. */
const tasks = Array.from({ length: 24 }, (_, i): ScenarioNode => ({
  id: `t${i + 1}`,
  kind: 'service',
  group: 'tasks',
  at: [300 + (i % 4) * 230, Math.floor(i / 4) * 150],
  params: {
    workers: 4,
    serviceTimeMs: 10,
    startMs: 5600,
    loadsFrom: 'databases',
    reloadMs: 6000,
    keepsLastLoad: true,
  },
}));

/** Each answers 13 reads a second, and about 6 while its queue is full. */
const databases = ['spanner', 'multi-region'].map((id, i): ScenarioNode => ({
  id,
  kind: 'service',
  group: 'databases',
  present: i === 0,
  at: [1300, 300 + i * 150],
  params: {
    workers: 4,
    queueCapacity: 20,
    serviceTimeMs: 300,
    serviceShape: 'constant',
    slowsDown: true,
    slowsAbove: 4,
    slowdownRatio: 0.06,
  },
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
        id: 'customers',
        kind: 'traffic-source',
        at: [0, 375],
        params: { to: 'tasks', ratePerSec: 15, timeoutMs: 300 },
      },
      ...tasks,
      ...databases,
    ],
    links: tasks.flatMap(({ id }) => [link('customers', id), ...databases.map((one) => link(id, one.id))]),
  },
  opening: {
    cards: ['customers', 'tasks', 'databases'],
    columns: [1, 1, 1],
    opened: [
      { id: 'tasks', shows: ['service:starts'], asOne: true, apart: 130 },
      { id: 'databases', shows: ['service:loads'], wide: 1.2 },
    ],
  },
  names: { words: { load: 'read', data: 'policies', owner: 'Service Control', source: 'database' } },
  knobs: [
    { target: 'tasks.crashesOnLoad', title: 'Bad policy crashes tasks' },
    { target: 'tasks.loadBacksOff', title: 'Randomised backoff' },
    { target: 'tasks.loadsPerSec', title: 'Task starts per second', range: [0, 24] },
  ],
  charts: [
    {
      id: 'answers',
      title: 'API requests',
      unit: '/s',
      help: 'Successful and failed customer requests per second.',
      series: [
        { label: 'succeeded', metric: 'throughputPerSec', stat: 'rate', colour: 'calm' },
        { label: 'failed', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'tasks',
      title: 'Tasks, Spanner’s queue and failed requests',
      unit: '',
      help: 'Tasks that take requests, reads queued at the regional database, and customer errors per second.',
      series: [
        {
          label: 'serving',
          metric: tasks.map(({ id }) => `${id}.loaded`),
          stat: 'last',
          colour: 'calm',
        },
        { label: 'queue', metric: 'spanner.queueLength', stat: 'last', colour: 'warn' },
        { label: 'failed/s', metric: 'errorsPerSec', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
