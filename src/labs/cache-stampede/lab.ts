import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { overview } from './overview';
import { PAGES } from '../shop-names';
import { experiments } from './experiments';

/** Application servers that share one cache. */
const apps: ScenarioNode[] = [1, 2, 3].map((i) => ({
  id: `app${i}`,
  kind: 'application',
  group: 'apps',
  at: [300, (i - 1) * 180],
  params: { strategy: 'cacheAside', cache: 'cache', database: 'db', loading: 'lock' },
}));

export const lab: Lab = {
  invitation: {
    is: 'Fifty requests a second read from one cache, so db has little to do.',
    try: 'Crash the cache and see the load on db.',
  },
  firstBreak: 'crash cache',
  opening: overview,
  names: { keys: PAGES },
  scenario: {
    version: 2,
    title: 'Cache stampede',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 180],
        params: { to: 'apps', ratePerSec: 50, hotRatio: 0.6, keys: 30, keySkew: 0.5, timeoutMs: 3000 },
      },
      ...apps,
      {
        id: 'cache',
        kind: 'cache',
        at: [680, 40],
        params: { capacity: 120, ttlMs: 6000, lookupTimeMs: 1 },
      },
      {
        id: 'db',
        kind: 'database',
        at: [680, 300],
        params: { workers: 4, queueCapacity: 16, serviceTimeMs: 250, serviceShape: 'constant' },
      },
    ],
    links: apps.flatMap(({ id }) => [
      { between: ['clients', id] as const, latencyMs: 50 },
      { between: [id, 'cache'] as const, latencyMs: 30 },
      { between: [id, 'db'] as const, latencyMs: 50 },
    ]),
  },
  network: {
    spans: [
      ['clients', 'apps', 'user'],
      ['apps', 'cache', 'zone'],
      ['apps', 'db', 'zone'],
    ],
  },
  knobs: [
    { target: 'apps.loading', section: 'Stampede protection' },
    { target: 'apps.lockMs', range: [50, 60_000], section: 'Stampede protection' },
    { target: 'apps.askAgainMs', range: [10, 2000], section: 'Stampede protection' },
    { target: 'apps.looksThenLocks', section: 'Stampede protection' },
    { target: 'cache.ttlMs', range: [0, 3_600_000], section: 'Expiry and refresh' },
    { target: 'cache.ttlJitterRatio', section: 'Expiry and refresh' },
    { target: 'cache.earlyRefresh', section: 'Expiry and refresh' },
    { target: 'cache.graceMs', range: [0, 120_000], section: 'Expiry and refresh' },
    { target: 'cache.servesTooOld', section: 'Expiry and refresh' },
    { target: 'apps.warmKeys', range: [0, 1000], section: 'Expiry and refresh' },
    { target: 'db.missingKeys', range: [0, 100], section: 'Negative caching' },
    { target: 'cache.missingTtlMs', range: [0, 60_000], section: 'Negative caching' },
    { target: 'cache.forgetsMissing', section: 'Negative caching' },
    { target: 'clients.ratePerSec', range: [1, 10_000], section: 'Traffic' },
    { target: 'clients.startSec', range: [0, 10], section: 'Traffic' },
    { target: 'clients.hotRatio', section: 'Traffic' },
    { target: 'clients.keys', range: [1, 1000], section: 'Traffic' },
    { target: 'clients.keySkew', section: 'Traffic' },
    { target: 'clients.timeoutMs', range: [100, 60_000], section: 'Traffic' },
    { target: 'db.serviceTimeMs', range: [1, 10_000], section: 'Database', title: 'Read latency' },
    { target: 'db.workers', range: [1, 1000], section: 'Database' },
    { target: 'db.queueCapacity', range: [0, 1000], section: 'Database' },
    { target: 'apps.databaseTimeoutMs', range: [10, 120_000], section: 'Database' },
  ],
  presets: [
    {
      id: 'all-defences',
      title: 'All protections',
      help: 'A lock, early refresh, a grace period of 20 s and jitter. No reader waits for the database once the cache is warm.',
      knobs: {
        'apps.loading': 'lock',
        'cache.earlyRefresh': 1,
        'cache.graceMs': 20_000,
        'cache.ttlJitterRatio': 0.2,
      },
    },
    {
      id: 'eleven-loads',
      title: 'Eleven loads',
      help: 'The textbook calculation: one key, 100 reads per second, a load of 100 ms and links without delay give 1 + 100 × 0.1 loads each time.',
      knobs: {
        'links.latencyMs': 0,
        'apps.loading': 'everyone',
        'clients.ratePerSec': 100,
        'clients.keys': 1,
        'cache.ttlMs': 1000,
        'cache.lookupTimeMs': 0,
        'db.serviceTimeMs': 100,
        'db.workers': 1000,
      },
    },
  ],
  charts: [
    {
      id: 'loads',
      title: 'Database loads',
      unit: '/s',
      help: 'Values read from the database. A needed load filled the cache; a duplicate found the same value already stored. The rest came too late, or did not reach the cache.',
      series: [
        { label: 'reads', metric: 'db.reads', stat: 'rate', colour: 'muted' },
        { label: 'needed', metric: 'cache.fills', stat: 'rate', colour: 'calm' },
        { label: 'duplicate', metric: 'cache.refusedFills', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'waiting',
      title: 'Database queue',
      unit: '',
      help: 'Queries queued for a free database worker.',
      series: [{ label: 'queued', metric: 'db.queueLength', stat: 'mean', colour: 'warn' }],
    },
    {
      id: 'lookups',
      title: 'Lookups',
      unit: '/s',
      help: 'Results of cache lookups: a fresh hit, a stale hit, or a wait because another reader is loading the key.',
      series: [
        { label: 'hits', metric: 'cache.hits', stat: 'rate', colour: 'calm' },
        { label: 'stale hits', metric: 'cache.staleServed', stat: 'rate', colour: 'warn' },
        { label: 'blocked', metric: 'cache.heldUp', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  mainKnobs: ['apps.loading', 'cache.ttlMs', 'apps.warmKeys', 'clients.keys'],
  views: ['space-time'],
  invariants: ['one-load-at-a-time', 'no-copy-beyond-grace', 'missing-is-remembered'],
  outcomes: [
    {
      id: 'read-in-vain',
      title: 'A failed read',
      help: 'A client times out, or learns that the database did not respond.',
      when: { metric: 'errorsPerSec', above: 0 },
    },
    {
      id: 'query-turned-away',
      title: 'A rejected query',
      help: 'The database’s queue is full, and it rejects a query.',
      when: { metric: 'db.requests.rejected', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Freshness', file: 'patterns/cache-refresh/freshness.ts', functions: ['chooseLoader'] },
    { title: 'Single flight', file: 'patterns/cache-refresh/single-flight.ts', functions: ['joinFlight'] },
    { title: 'Locks', file: 'patterns/cache-refresh/locks.ts' },
    { title: 'Server', file: 'nodes/caching/application/tasks.ts', functions: ['warmNext'] },
    { title: 'Cache', file: 'patterns/cache/cache.ts' },
  ],
};
