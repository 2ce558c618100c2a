import type { Experiment, Lab } from '../../scenario/lab/types';
import { GOODS, PRICES } from '../shop-names';
import { fraction } from '../claim-words';
import { cacheAside, overview, readThrough, writeThrough } from './variants';

export const LIMITS = { coalescedWritesRatio: 0.7 };

/** Few keys, many writes, no expiry, and a connection to the cache on which messages can overtake each other. */
const race: Pick<Experiment, 'knobs' | 'inputs' | 'untilSec'> = {
  knobs: {
    'app.strategy': 'cacheAside',
    'clients.keys': 6,
    'clients.keySkew': 0.5,
    'clients.writeRatio': 0.2,
    'cache.ttlMs': 0,
  },
  inputs: ['1s reorder app->cache 50%'],
  untilSec: 30,
};

export const lab: Lab = {
  invitation: {
    is: 'app reads from the cache. On a miss, the cache loads the value from db.',
    try: 'Crash the cache and see which requests still succeed.',
  },
  opening: overview,
  names: { keys: GOODS, values: PRICES, words: { thing: 'price', writer: 'one of the sellers' } },
  scenario: {
    version: 2,
    title: 'Cache patterns',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 150],
        params: {
          to: 'app',
          ratePerSec: 40,
          clients: 50,
          keys: 50,
          keySkew: 1.1,
          writeRatio: 0.1,
          timeoutMs: 2000,
        },
      },
      {
        id: 'app',
        kind: 'application',
        at: [300, 150],
        params: { strategy: 'readThrough', cache: 'cache', database: 'db', bypassesCache: true },
      },
      {
        id: 'cache',
        kind: 'cache',
        at: [640, 0],
        params: { database: 'db', capacity: 24, ttlMs: 10_000, lookupTimeMs: 1, singleFlight: true },
      },
      {
        id: 'db',
        kind: 'database',
        at: [640, 300],
        params: {
          workers: 2,
          queueCapacity: 50,
          serviceTimeMs: 35,
          writeTimeMs: 25,
          serviceShape: 'erlang2',
        },
      },
    ],
    links: [
      { between: ['clients', 'app'], latencyMs: 60 },
      { between: ['app', 'cache'], latencyMs: 40 },
      { between: ['app', 'db'], latencyMs: 60 },
      { between: ['cache', 'db'], latencyMs: 60 },
    ],
  },
  network: {
    spans: [
      ['clients', 'app', 'user'],
      ['app', 'cache', 'zone'],
      ['app', 'db', 'zone'],
      ['cache', 'db', 'zone'],
    ],
  },
  knobs: [
    { target: 'app.strategy', section: 'Strategy' },
    { target: 'app.fillRule', section: 'Strategy' },
    { target: 'app.updatesInsteadOfDeleting', section: 'Strategy' },
    { target: 'app.writesInParallel', section: 'Strategy' },
    { target: 'app.bypassesCache', section: 'Strategy' },
    { target: 'clients.ratePerSec', range: [1, 400], section: 'Traffic' },
    { target: 'clients.writeRatio', section: 'Traffic' },
    { target: 'clients.insertRatio', section: 'Traffic' },
    { target: 'clients.keys', range: [1, 100_000], section: 'Traffic' },
    { target: 'clients.keySkew', section: 'Traffic' },
    { target: 'clients.shape', section: 'Traffic' },
    { target: 'clients.peak', section: 'Traffic' },
    { target: 'clients.periodSec', section: 'Traffic' },
    { target: 'clients.timeoutMs', section: 'Traffic' },
    { target: 'cache.capacity', range: [1, 100_000], section: 'Cache' },
    { target: 'cache.policy', section: 'Cache' },
    { target: 'cache.ttlMs', range: [0, 3_600_000], section: 'Cache' },
    { target: 'cache.ttlMode', section: 'Cache' },
    { target: 'cache.singleFlight', section: 'Cache' },
    { target: 'cache.lookupTimeMs', range: [0, 1000], section: 'Cache' },
    { target: 'app.cacheTimeoutMs', range: [10, 10_000], section: 'Cache' },
    { target: 'cache.flushIntervalMs', range: [100, 60_000], section: 'Write-behind' },
    { target: 'cache.flushBatch', range: [1, 1000], section: 'Write-behind' },
    { target: 'cache.coalesce', section: 'Write-behind' },
    { target: 'cache.refreshAtRatio', section: 'Refresh-ahead' },
    { target: 'db.serviceTimeMs', range: [1, 2000], section: 'Database', title: 'Read latency' },
    { target: 'db.writeTimeMs', range: [1, 2000], section: 'Database' },
    { target: 'db.serviceShape', section: 'Database' },
    { target: 'db.workers', range: [1, 100], section: 'Database' },
    { target: 'db.queueCapacity', range: [0, 1000], section: 'Database' },
    { target: 'db.writeFailureRatio', section: 'Database' },
    { target: 'app.databaseTimeoutMs', range: [10, 10_000], section: 'Database' },
  ],
  presets: [
    {
      id: 'nine-in-ten',
      title: '90 % hit ratio',
      help: 'The textbook calculation: links without delay, 1 ms in the cache, 20 ms in the database, and a cache for 900 of 1,000 keys. A read takes 3 ms on average.',
      knobs: {
        'links.latencyMs': 0,
        'clients.keys': 1000,
        'clients.keySkew': 0,
        'clients.writeRatio': 0,
        'cache.capacity': 900,
        'cache.ttlMs': 0,
        'cache.lookupTimeMs': 1,
        'db.serviceTimeMs': 20,
        'db.serviceShape': 'constant',
        'db.workers': 100,
      },
    },
  ],
  charts: [
    {
      id: 'response-time',
      title: 'Read and write latency',
      unit: 'ms',
      help: 'Time from a client’s request to the application’s response.',
      scale: 'log',
      series: [
        { label: 'read p50', metric: 'app.readTimeMs', stat: 'p50', colour: 'calm' },
        { label: 'read p99', metric: 'app.readTimeMs', stat: 'p99', colour: 'muted' },
        { label: 'write p50', metric: 'app.writeTimeMs', stat: 'p50', colour: 'warn' },
        { label: 'write p99', metric: 'app.writeTimeMs', stat: 'p99', colour: 'bad' },
      ],
    },
    {
      id: 'database-load',
      title: 'Database load',
      unit: '/s',
      help: 'Reads and writes per second in the database.',
      series: [
        { label: 'reads', metric: 'db.reads', stat: 'rate', colour: 'calm' },
        { label: 'writes', metric: 'db.writes', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'stale-reads',
      title: 'Stale reads',
      unit: '',
      help: 'Fraction of reads that returned a value older than the last write acknowledged before they began.',
      series: [{ label: 'stale', metric: 'staleReads', stat: 'ratio', over: 'reads', colour: 'bad' }],
    },
    {
      id: 'unflushed',
      title: 'Unflushed writes',
      unit: '',
      help: 'Acknowledged writes that are only in the cache. A crash of the cache would lose them.',
      series: [{ label: 'unflushed', metric: 'cache.dirtyWrites', stat: 'highest', colour: 'warn' }],
    },
  ],
  mainKnobs: ['app.strategy', 'app.updatesInsteadOfDeleting', 'clients.writeRatio', 'clients.keys'],
  views: ['space-time'],
  invariants: ['acknowledged-writes-survive', 'no-stale-read', 'cache-holds-what-database-held'],
  outcomes: [
    {
      id: 'stale-read',
      title: 'A stale read',
      help: 'A read returns a value older than the last write acknowledged before it began.',
      when: { metric: 'staleReads', above: 0 },
    },
    {
      id: 'lost-write',
      title: 'A lost write',
      help: 'A write was acknowledged to a client, and is now neither in the cache nor in the database.',
      when: { invariant: 'acknowledged-writes-survive' },
    },
    {
      id: 'query-turned-away',
      title: 'A rejected query',
      help: 'The database’s queue is full, and it rejects a query.',
      when: { metric: 'db.requests.rejected', above: 0 },
    },
  ],
  experiments: [
    {
      id: 'empty',
      title: 'Empty the cache',
      expect:
        'In the first second the database gets over 50 % more reads. It can serve them, and its load falls again as the cache fills.',
      inputs: ['10s do cache empty'],
      untilSec: 24,
      nodes: ['cache', 'db'],
    },
    {
      id: 'cache-down',
      title: 'The cache is down',
      expect:
        'With cache-aside the application reads from the database and serves all requests, but more slowly. With read-through it cannot, and requests fail until the cache is back.',
      knobs: cacheAside.knobs,
      inputs: ['6s..14s crash cache'],
      beside: { title: 'read-through', knobs: readThrough.knobs },
      untilSec: 24,
      nodes: ['app', 'cache'],
    },
    {
      id: 'lost-writes',
      title: 'Crash before the flush',
      expect:
        'With write-behind write latency halves, but a crash just before a flush loses all writes that were not flushed. With write-through no write is lost.',
      knobs: { 'app.strategy': 'writeBehind', 'clients.writeRatio': 0.3 },
      inputs: ['9.9s crash cache'],
      beside: { title: 'write-through', knobs: writeThrough.knobs },
      untilSec: 16,
      nodes: ['cache'],
    },
    {
      id: 'failed-flush',
      title: 'The database rejects a flush',
      expect:
        'A failed batch stays buffered and is retried. When the database accepts writes again, it gets all of them.',
      knobs: { 'app.strategy': 'writeBehind', 'clients.writeRatio': 0.3 },
      inputs: ['3s..9s set db.writeFailureRatio 1', '14s set clients.writeRatio 0'],
      untilSec: 20,
      nodes: ['cache', 'db'],
    },
    {
      id: 'coalescing',
      title: 'Write coalescing',
      expect: `Write-behind waits two seconds and writes only the last value of each key. The database gets at most ${fraction(LIMITS.coalescedWritesRatio)} of the writes that it gets with write-through.`,
      knobs: { 'app.strategy': 'writeBehind', 'clients.writeRatio': 0.3 },
      beside: { title: 'write-through', knobs: writeThrough.knobs },
      untilSec: 30,
      nodes: ['cache', 'db'],
    },
    {
      id: 'write-around',
      title: 'Write around the cache',
      expect:
        'Writes go straight to the database. The cache keeps its old entries, so reads are stale. With write-through none is.',
      knobs: { 'app.strategy': 'writeAround', 'clients.writeRatio': 0.2 },
      beside: { title: 'write-through', knobs: writeThrough.knobs },
      untilSec: 30,
      nodes: ['cache'],
    },
    {
      id: 'refresh-ahead',
      title: 'Refresh ahead',
      expect:
        'There are few, popular keys with a TTL of two seconds. A hit in its second half reloads the entry, so almost no read has to wait for the database.',
      knobs: {
        'app.strategy': 'refreshAhead',
        'clients.keys': 8,
        'clients.keySkew': 0.5,
        'clients.writeRatio': 0,
        'cache.ttlMs': 2000,
        'cache.refreshAtRatio': 0.5,
      },
      beside: { title: 'read-through', knobs: readThrough.knobs },
      untilSec: 30,
      nodes: ['cache'],
    },
    {
      id: 'race',
      title: 'A late fill after a delete',
      expect:
        'A reader loads the old value, and stores it in the cache after a writer has deleted the key. All clients then read the stale value. A lease prevents this.',
      ...race,
      knobs: { ...race.knobs, 'app.fillRule': 'always' },
      beside: { title: 'with leases', knobs: { 'app.fillRule': 'lease' } },
      nodes: ['app', 'cache'],
    },
    {
      id: 'versions-and-deletes',
      title: 'Versions do not help with deletes',
      expect:
        'The cache compares versions and still stores the late, stale value, because the delete has also removed the version to compare with.',
      ...race,
      knobs: { ...race.knobs, 'app.fillRule': 'ifNewer' },
      beside: { title: 'with leases', knobs: { 'app.fillRule': 'lease' } },
      nodes: ['app', 'cache'],
    },
    {
      id: 'update-order',
      title: 'Update instead of delete',
      expect:
        'The updates of two writers overtake each other, and the older value stays in the cache. When the cache compares versions, the newer one stays.',
      ...race,
      knobs: { ...race.knobs, 'app.updatesInsteadOfDeleting': true },
      beside: { title: 'comparing versions', knobs: { 'app.fillRule': 'ifNewer' } },
      nodes: ['app', 'cache'],
    },
    {
      id: 'both-at-once',
      title: 'Write to both at once',
      expect:
        'The database rejects a write that is already in the cache, so clients read a value that was never stored. When the application writes to the database first, that does not happen.',
      knobs: {
        ...writeThrough.knobs,
        'app.writesInParallel': true,
        'db.writeFailureRatio': 0.2,
      },
      beside: { title: 'database first', knobs: { 'app.writesInParallel': false } },
      untilSec: 12,
      nodes: ['cache', 'db'],
    },
  ],
  code: [
    {
      title: 'Cache node',
      file: 'nodes/caching/cache/requests.ts',
      functions: ['handleWrite', 'readThrough'],
    },
    {
      title: 'Inside the cache',
      file: 'patterns/caching-strategies/through.ts',
      functions: ['afterDatabaseWrite'],
    },
    {
      title: 'Strategies',
      file: 'patterns/caching-strategies/strategies.ts',
      functions: ['cacheAsideRead', 'writeThenInvalidate', 'writeAround'],
    },
    { title: 'Write buffer', file: 'patterns/caching-strategies/write-buffer.ts' },
    { title: 'Leases', file: 'patterns/cache/lease.ts' },
    { title: 'Cache', file: 'patterns/cache/cache.ts' },
  ],
};
