import type { Lab } from '../../../scenario/lab/types';
import type { ScenarioNode } from '../../../scenario/system/types';
import { card } from './card';

const CACHES = ['cache1', 'cache2', 'cache3', 'cache4'];
const SHARDS = ['shard1', 'shard2', 'shard3', 'shard4'];

const caches = CACHES.map((id, i): ScenarioNode => ({
  id,
  kind: 'cache',
  group: 'memcached',
  at: [900, i * 170 - 510],
  params: { capacity: 30, ttlMs: 0, startsWarm: true },
}));

/** A shard serves 6.7 queries a second, and online users need 1. So it bears a miss in a third of the boots. */
const shards = SHARDS.map((id, i): ScenarioNode => ({
  id,
  kind: 'database',
  group: 'shards',
  at: [1200, i * 170],
  params: { serviceTimeMs: 150, serviceShape: 'constant', queueCapacity: 20 },
}));

/** Only the shards limit the system. */
const ROOMY = { workers: 60, serviceTimeMs: 1, serviceShape: 'constant' };

export const lab: Lab = {
  scenario: {
    version: 2,
    title: card.title,
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'booting',
        kind: 'traffic-source',
        at: [0, 0],
        params: {
          to: 'throttle',
          ratePerSec: 16,
          arrivals: 'even',
          keys: 120,
          keySkew: 0,
          retry: true,
          retryAttempts: 2,
          retryBaseMs: 1000,
        },
      },
      {
        id: 'throttle',
        kind: 'gateway',
        at: [300, 0],
        params: {
          to: 'web',
          limiter: false,
          limitPer: 'everyone',
          limiterLimit: 2,
          limiterBurst: 2,
          dropsCancelled: true,
        },
      },
      {
        id: 'online',
        kind: 'traffic-source',
        at: [300, 255],
        params: {
          to: 'web',
          ratePerSec: 4,
          arrivals: 'even',
          operation: 'chat',
          firstClient: 1000,
        },
      },
      {
        id: 'web',
        kind: 'service',
        at: [600, 128],
        params: { ...ROOMY, data: 'memcached vitess', downstreamTimeoutMs: 1200 },
        operations: { chat: [{ steps: [{ workMs: 1, calls: [{ to: 'vitess' }] }] }] },
      },
      ...caches,
      {
        id: 'vitess',
        kind: 'service',
        at: [900, 255],
        params: { ...ROOMY, calls: SHARDS.join(' ') },
        callSettings: Object.fromEntries(SHARDS.map((id) => [id, { sideBySide: true }])),
        operations: {
          chat: SHARDS.map((to) => ({ share: 1 / SHARDS.length, steps: [{ calls: [{ to }] }] })),
        },
      },
      ...shards,
    ],
    links: [
      ...['booting throttle', 'throttle web', 'online web', 'web vitess'].map((ends) => ends.split(' ')),
      ...CACHES.map((id) => ['web', id]),
      ...SHARDS.map((id) => ['vitess', id]),
    ].map(([from, to]) => ({ between: [from, to], latencyMs: 5 })),
  },
  opening: {
    cards: ['booting', 'throttle', 'online', 'web', 'memcached', 'vitess'],
    columns: [3, 1, 2],
    opened: [
      { id: 'booting', shows: ['cache:clients'], wide: 0.52, apart: 56, isSpare: true },
      { id: 'throttle', shows: ['gateway:gate'], wide: 0.52, apart: 56, isSpare: true },
      { id: 'online', shows: ['cache:clients'], wide: 0.52, apart: 56, high: 0.85, isSpare: true },
      { id: 'web', shows: ['cache:aside'], wide: 0.42, apart: 130, isSpare: true },
      { id: 'memcached', shows: ['cache:group'], asOne: true },
      { id: 'vitess', shows: ['database:shards'] },
    ],
  },
  names: {
    words: { read: 'cache miss', booting: 'clients that boot', online: 'users already online' },
  },
  knobs: [
    { target: 'throttle.limiter', title: 'Throttle boots' },
    { target: 'throttle.limiterLimit', title: 'Boots admitted per second', range: [1, 40] },
    { target: 'booting.ratePerSec', title: 'Boots per second', range: [1, 40] },
    { target: 'booting.retry' },
  ],
  charts: [
    {
      id: 'served',
      title: 'Successful requests',
      unit: '/s',
      help: 'Each second 16 clients boot, and users who are online send 4 requests.',
      series: [
        { label: 'boots', metric: 'booting.requests.completed', stat: 'rate', colour: 'calm' },
        { label: 'of online users', metric: 'online.requests.completed', stat: 'rate', colour: 'muted' },
      ],
    },
    {
      id: 'loop',
      title: 'Cache and database',
      unit: '',
      help: 'Keys in all cache nodes, of 120, and queries queued at all shards.',
      series: [
        {
          label: 'keys in the cache',
          metric: CACHES.map((id) => `${id}.entries`),
          stat: 'last',
          colour: 'calm',
        },
        {
          label: 'queued queries',
          metric: SHARDS.map((id) => `${id}.queueLength`),
          stat: 'last',
          colour: 'bad',
        },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
