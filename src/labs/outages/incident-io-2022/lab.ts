import type { Lab } from '../../../scenario/lab/types';
import { card } from './card';

const PROCESS = { workers: 8, serviceTimeMs: 50, serviceShape: 'erlang4', startMs: 5000 };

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
        at: [0, 0],
        params: { to: 'app', ratePerSec: 20, arrivals: 'even', timeoutMs: 300 },
      },
      { id: 'web', kind: 'service', present: false, at: [300, 170], params: PROCESS },
      {
        id: 'app',
        kind: 'service',
        at: [300, 0],
        params: { ...PROCESS, takesFrom: 'pubsub', poisonDoes: 'crashes' },
      },
      { id: 'pubsub', kind: 'queue', at: [600, 0], params: { visibilityTimeoutMs: 8000, maxAttempts: 1000 } },
      {
        id: 'events',
        kind: 'traffic-source',
        at: [900, 0],
        params: { to: 'pubsub', ratePerSec: 2, arrivals: 'even', writeRatio: 1, firstClient: 1000 },
      },
    ],
    links: [
      { between: ['users', 'app'], latencyMs: 10 },
      { between: ['users', 'web'], latencyMs: 10 },
      { between: ['app', 'pubsub'], latencyMs: 10 },
      { between: ['events', 'pubsub'], latencyMs: 10 },
    ],
  },
  opening: {
    cards: ['users', 'app', 'web', 'pubsub'],
    columns: [1, 2, 1],
    opened: [
      { id: 'users', shows: ['queue:clients'], wide: 0.85, apart: 130, isSpare: true },
      { id: 'web', shows: ['queue:handler'] },
      { id: 'app', shows: ['queue:handler'], apart: 160 },
      { id: 'pubsub', shows: ['queue:subscription'] },
    ],
  },
  knobs: [
    { target: 'app.poisonDoes' },
    { target: 'app.startMs', range: [100, 20_000] },
    { target: 'pubsub.visibilityTimeoutMs', range: [1000, 60_000] },
    { target: 'pubsub.maxAttempts' },
  ],
  charts: [
    {
      id: 'users',
      title: 'Web requests',
      unit: '/s',
      help: 'User requests that succeed, and those that time out.',
      series: [
        { label: 'succeeded', metric: 'users.requests.completed', stat: 'rate', colour: 'calm' },
        { label: 'timed out', metric: 'users.requests.timedOut', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
