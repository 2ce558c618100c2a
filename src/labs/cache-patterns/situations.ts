import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';
import { lasting, loadNumber, outageNumber } from '../numbers';

export const DAX = {
  title: 'Amazon DynamoDB: DAX and DynamoDB consistency models',
  url: 'https://github.com/awsdocs/amazon-dynamodb-developer-guide/blob/822948021fcd/doc_source/DAX.consistency.md',
};
export const COHERENCE = {
  title: 'Oracle Coherence: Caching Data Sources',
  url: 'https://docs.oracle.com/en/middleware/fusion-middleware/coherence/14.1.2/develop-applications/caching-data-sources.html',
};

const CACHE_WRITES = ['write-behind', 'write-through'];
const LOAD_ON_MISS = ['cache-aside', 'read-through'];

const SHARE = { unit: 'ratio', from: 0.001, to: 0.95, setting: 'clients.writeRatio' } as const;

const writeShare: SituationNumber = { ...SHARE, id: 'write-share', name: 'share of writes' };
const ttl: SituationNumber = {
  id: 'ttl',
  name: 'TTL',
  unit: 'ms',
  from: 100,
  to: 3_600_000,
  setting: 'cache.ttlMs',
};
const keys: SituationNumber = {
  id: 'keys',
  name: 'number of keys',
  unit: 'count',
  from: 1,
  to: 100_000,
  setting: 'clients.keys',
};

/** That of the database if no request were served by the cache, so it is the same for all strategies. */
const load = loadNumber('clients.ratePerSec', ({ setting }) => {
  const writes = setting('clients.writeRatio');
  const meanMs = writes * setting('db.writeTimeMs') + (1 - writes) * setting('db.serviceTimeMs');
  return (1000 * setting('db.workers')) / meanMs;
});

const GIVEN = ['clients.ratePerSec', 'clients.keys', 'cache.capacity', 'cache.ttlMs'];
const MERGING =
  'The cache merges concurrent misses of a key. With cache-aside the app could too, but does not here.';

/** Two columns have the same traffic: what readers get, and what the database has to do. */
const HOT_KEYS: Pick<SituationTemplate, 'numbers' | 'distances' | 'given' | 'assumes' | 'run' | 'beside'> = {
  numbers: [{ ...writeShare, default: 0.1 }, ttl, keys],
  // Slowed links would lengthen every load, and so add concurrent misses.
  distances: 'real',
  given: GIVEN,
  assumes: MERGING,
  run: ({ ttl }) => ({ inputs: [], toSec: Math.max(30, (2 * ttl) / 1000) }),
  beside: {
    name: 'stale reads:',
    better: 'lower',
    metric: 'staleReads',
    stat: 'count',
    per: 'cache.lookups',
    unit: 'ratio',
    none: 'no reads',
  },
};

export const situations: readonly SituationTemplate[] = [
  {
    id: 'writes',
    title: 'Write latency',
    caption: '{write-share} writes of {write-time}; db {load} busy without a cache',
    numbers: [
      {
        id: 'write-time',
        name: 'write time of the database',
        unit: 'ms',
        from: 1,
        to: 2000,
        setting: 'db.writeTimeMs',
      },
      writeShare,
      { ...load, name: 'load without a cache' },
    ],
    distances: 'real',
    given: ['cache.lookupTimeMs'],
    run: (numbers, { setting }) => ({
      inputs: [],
      // Enough writes for a steady mean, and the time in which one of them would fail.
      toSec: Math.max(
        10,
        Math.min(120, Math.ceil(500 / (setting('clients.ratePerSec') * numbers['write-share']))),
        setting('clients.timeoutMs') / 1000,
      ),
    }),
    figure: {
      name: 'mean write latency',
      better: 'lower',
      metric: 'app.writeTimeMs',
      stat: 'mean',
      unit: 'ms',
    },
    expected: {
      ordering: [['write-behind'], ['write-around', 'write-through', 'refresh-ahead', ...LOAD_ON_MISS]],
      why: 'Write-behind waits only for the cache. All others wait for the database, and a hop to the cache adds little to that.',
      source: COHERENCE,
    },
  },
  {
    ...HOT_KEYS,
    id: 'hot-keys',
    title: 'Hot keys change',
    caption: '{write-share} writes to {keys} keys; TTL {ttl}',
    figure: {
      name: 'missed or stale reads',
      better: 'lower',
      metric: '{cache.misses,staleReads}',
      stat: 'count',
      per: 'cache.lookups',
      unit: 'ratio',
    },
    expected: {
      ordering: [CACHE_WRITES, ['refresh-ahead'], LOAD_ON_MISS, ['write-around']],
      why: 'A cached write is a fresh hit. A delete costs a miss, and so does expiry without refresh-ahead. Write-around leaves stale entries.',
      source: COHERENCE,
    },
  },
  {
    ...HOT_KEYS,
    id: 'database-load',
    title: 'Hot keys: queries',
    caption: '{write-share} writes to {keys} keys; TTL {ttl}; a flush every {cache.flushIntervalMs}',
    figure: { name: 'database queries', better: 'lower', metric: 'db.{reads,writes}', stat: 'count' },
    expected: {
      ordering: [['write-behind'], ['write-through', 'write-around'], ['refresh-ahead', ...LOAD_ON_MISS]],
      why: 'Write-behind merges writes, and read-through concurrent misses. A delete or refresh costs a reload; write-around stays stale.',
      source: COHERENCE,
    },
  },
  {
    id: 'bulk-load',
    title: 'Writes nobody reads',
    caption: '{insert-share} of requests add keys; {capacity} keys fit, {keys} are read',
    numbers: [
      { ...SHARE, id: 'insert-share', name: 'share of inserts', from: 0.01, default: 0.5, reach: 'fault' },
      {
        id: 'capacity',
        name: 'capacity of the cache',
        unit: 'count',
        from: 1,
        to: 100_000,
        setting: 'cache.capacity',
      },
      // As in the experiments. The lesson's few keys would expire before they are evicted.
      { ...keys, default: 50 },
      { ...ttl, default: 10_000 },
    ],
    distances: 'real',
    given: GIVEN,
    assumes: MERGING,
    run: (numbers, { setting }) => ({
      inputs: [`0s set clients.writeRatio ${numbers['insert-share']}`, '0s set clients.insertRatio 1'],
      // The new keys have filled the cache twice.
      toSec: Math.max(20, (2 * numbers.capacity) / (setting('clients.ratePerSec') * numbers['insert-share'])),
    }),
    figure: { name: 'database reads', better: 'lower', metric: 'db.reads', stat: 'count' },
    expected: {
      ordering: [['write-around', 'refresh-ahead', ...LOAD_ON_MISS], CACHE_WRITES],
      why: 'Writes that go through the cache fill it with keys that nobody reads, and so evict those that clients do read.',
      source: DAX,
    },
  },
  {
    id: 'cache-crash',
    title: 'Cache crashes',
    caption: 'Down for {outage}; {write-share} writes to {keys} keys',
    numbers: [outageNumber(1000), writeShare, { ...keys, default: 50 }],
    given: [...GIVEN, 'cache.flushIntervalMs', 'app.cacheTimeoutMs'],
    run: ({ outage }, { setting }) => ({
      inputs: [lasting(outage, 'crash cache')],
      toSec:
        (outage + Math.max(4000, setting('app.cacheTimeoutMs') + setting('app.databaseTimeoutMs'))) / 1000,
    }),
    figure: {
      name: 'failed requests and lost writes',
      better: 'lower',
      metric: '{errorsPerSec,cache.writesLost}',
      stat: 'count',
    },
    beside: {
      name: 'lost writes:',
      better: 'lower',
      metric: 'cache.writesLost',
      stat: 'count',
      none: 'no data',
    },
    expected: {
      ordering: [
        ['cache-aside'],
        ['read-through', 'refresh-ahead', 'write-around'],
        ['write-through'],
        ['write-behind'],
      ],
      why: 'Cache-aside falls back to the database. What goes through the cache fails, and write-behind also loses acknowledged writes.',
      source: {
        title: 'CodeAhoy: Caching Strategies and How to Choose the Right One',
        url: 'https://codeahoy.com/2017/08/11/caching-strategies-and-how-to-choose-the-right-one/',
      },
    },
  },
];
