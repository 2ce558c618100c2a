import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { STRATEGIES, type CachingStrategy } from '../../../patterns/caching-strategies/index';

const strategyOptions = Object.entries(STRATEGIES).map(([value, { title, help }]) => ({
  value: value as CachingStrategy,
  title,
  help,
}));

/** The ways to load a key that is not in the cache. */
export const LOADING = {
  everyone: { title: 'none', help: 'every request that misses a key loads it' },
  singleFlight: {
    title: 'single flight',
    help: 'one request per server loads the key; the others on this server wait for its result',
  },
  lock: {
    title: 'lock',
    help: 'one request across all servers takes the key’s lock in the cache and loads it; the others poll the cache',
  },
} as const;

const loadingOptions = Object.entries(LOADING).map(([value, { title, help }]) => ({
  value: value as keyof typeof LOADING,
  title,
  help,
}));

const aside = { param: 'strategy', is: ['cacheAside'] };
const locking = [aside, { param: 'loading', is: ['lock'] }];
const deleting = { param: 'strategy', is: ['cacheAside', 'readThrough', 'refreshAhead'] };

export const applicationParams = {
  strategy: choice({
    title: 'Strategy',
    help: 'Which node reads and writes which data, and in which order.',
    options: strategyOptions,
    default: 'cacheAside',
  }),
  cache: ref({ title: 'Cache', help: 'The cache that the application uses.' }),
  database: ref({ title: 'Database', help: 'The database that the application uses.' }),
  cacheTimeoutMs: real({
    title: 'Cache timeout',
    help: 'How long the application waits for the cache. When the cache itself queries the database, that time is added.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 250,
    logScale: true,
  }),
  databaseTimeoutMs: real({
    title: 'Database timeout',
    help: 'How long the application waits for the database.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1500,
    logScale: true,
  }),
  fillRule: choice({
    title: 'Stale-set protection',
    help: 'How the cache rejects a stale value from a slow reader or writer.',
    options: [
      {
        value: 'always',
        title: 'none',
        help: 'a late write can put a stale value back into the cache',
      },
      {
        value: 'ifNewer',
        title: 'version check',
        help: 'an older version is rejected; after a delete there is no version to compare',
      },
      {
        value: 'lease',
        title: 'leases',
        help: 'a delete revokes the lease, the right to write the loaded value',
      },
    ],
    default: 'lease',
    when: { param: 'strategy', is: ['cacheAside'] },
  }),
  loading: choice({
    title: 'Stampede protection',
    help: 'Which request loads a key from the database on a cache miss or a refresh.',
    options: loadingOptions,
    default: 'everyone',
    when: aside,
  }),
  lockMs: real({
    title: 'Lock TTL',
    help: 'After this time a key’s lock expires, even if its holder is still loading.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 3000,
    low: 'the lock would expire before the load ends, and a second load would start.',
    high: 'after a crash of the lock’s holder, nobody could load the key.',
    logScale: true,
    when: locking,
  }),
  askAgainMs: real({
    title: 'Poll interval',
    help: 'How long a read waits before it checks again for a key that another request is loading.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 100,
    low: 'readers would poll the cache all the time.',
    high: 'readers would notice the loaded value much too late.',
    logScale: true,
    when: locking,
  }),
  looksThenLocks: onOff({
    title: 'Check and lock separately',
    help: 'The application checks whether the key is locked and locks it with a second message.',
    default: false,
    breaks: 'all requests that check before the lock arrives load the key',
    when: locking,
  }),
  warmKeys: int({
    title: 'Cache warming',
    help: 'Number of keys that a server loads into the cache when it starts. It loads the most popular keys first.',
    unit: 'keys',
    min: 0,
    max: 1_000_000,
    default: 0,
    high: 'it takes too long to load more than a million keys.',
    logScale: true,
  }),
  updatesInsteadOfDeleting: onOff({
    title: 'Update instead of delete',
    help: 'On: after a write, the new value is put into the cache. Off: the old value is deleted.',
    default: false,
    breaks: 'two writers may update the cache in the wrong order',
    when: deleting,
  }),
  bypassesCache: onOff({
    title: 'Writes bypass the cache',
    help: 'On: a write-around write goes straight to the database, and a stale entry stays in the cache. Off: the cache forwards the write and deletes its entry.',
    default: false,
    when: { param: 'strategy', is: ['writeAround'] },
  }),
  writesInParallel: onOff({
    title: 'Write both in parallel',
    help: 'Write-through writes to the cache and the database at the same time.',
    default: false,
    breaks: 'a write that the database rejects stays in the cache',
    when: { param: 'strategy', is: ['writeThrough'] },
  }),
};
