/**
 * Strategies by which an application uses a cache together with a database.
 *
 * Each strategy has a recipe for reads and one for writes. A recipe receives the progress of a request and returns
 * the next step. The caller carries out the step and asks again. In cache-aside the application does all the work. In
 * the other strategies the cache stands in front of the database and does its own part (`through.ts`).
 */

/** One thing to do next. */
export type CacheStep =
  /** Look the key up in the cache. */
  | 'askCache'
  /** Ask the cache, which asks the database when it does not have the key. */
  | 'readThrough'
  | 'readDatabase'
  | 'writeDatabase'
  /** Store the value in the cache after a read. The answer does not wait for this. */
  | 'fillCache'
  /** Store the written value in the cache instead of deleting the copy. */
  | 'updateCache'
  | 'deleteFromCache'
  /** Send the write to the cache, which writes to the database before it answers. */
  | 'writeThrough'
  /** Send the write to the cache, which stores it and writes to the database at the same time. */
  | 'writeBoth'
  /** Send the write to the cache, which answers at once and writes to the database later. */
  | 'writeBehind'
  /** Send the write to the cache, which forwards it to the database and removes its own copy. */
  | 'writeAround'
  | 'answer';

/** The end of a step. */
export type StepEnd =
  /** Success: the cache has the key, or the database has done the operation. */
  | 'well'
  /** The key does not exist, or the database has refused. */
  | 'badly'
  /** The outcome is unknown: no answer came in time, and the operation may have happened. */
  | 'unknown';

/** The progress of a request. */
export type Progress = {
  op: 'read' | 'write';
  /** The last completed step; null at the start. */
  last: CacheStep | null;
  ended: StepEnd;
};

/** Mistakes and other forms that can be switched on for a strategy. */
export type Variant = {
  /** After a write, put the new value into the cache instead of deleting the old one. */
  updatesInsteadOfDeleting: boolean;
  /** Write-through to cache and database at the same time instead of one after the other. */
  writesInParallel: boolean;
  /** Write-around goes straight to the database, and the cache keeps its old copy. */
  bypassesCache: boolean;
};

type Recipe = (progress: Progress, variant: Variant) => CacheStep;

type Strategy = {
  title: string;
  help: string;
  read: Recipe;
  write: Recipe;
};

/**
 * [CS2] The cache answers a hit. After a miss, the value is read from the database, returned, and stored in the
 * cache.
 */
const readAside: Recipe = ({ last, ended }) => {
  if (last === null) return 'askCache';
  if (last === 'askCache') return ended === 'well' ? 'answer' : 'readDatabase';
  if (last === 'readDatabase') return ended === 'well' ? 'fillCache' : 'answer';
  return 'answer';
};

/** [CS3] Reads only go to the cache, which loads missing keys itself. */
const readThrough: Recipe = ({ last }) => (last === null ? 'readThrough' : 'answer');

/** [CS4] The database is written first, then the cached copy is deleted. The next read loads the new value. */
const writeThenDelete: Recipe = ({ last, ended }, variant) => {
  if (last === null) return 'writeDatabase';
  if (last !== 'writeDatabase' || ended === 'badly') return 'answer';
  const updates = variant.updatesInsteadOfDeleting && ended === 'well';
  return updates ? 'updateCache' : 'deleteFromCache';
};

/** [CS5] A write of one step. */
function handOver(step: CacheStep): Recipe {
  return ({ last }) => (last === null ? step : 'answer');
}

/** All strategies, by their value in the parameter. */
export const STRATEGIES = {
  cacheAside: {
    title: 'cache-aside',
    help: 'the application queries the cache, then the database, and fills the cache itself',
    read: readAside,
    write: writeThenDelete,
  },
  readThrough: {
    title: 'read-through',
    help: 'the cache loads from the database on a miss; writes go to the database and invalidate the entry',
    read: readThrough,
    write: writeThenDelete,
  },
  writeThrough: {
    title: 'write-through',
    help: 'writes go through the cache to the database before they are acknowledged',
    read: readThrough,
    write: (progress, variant) =>
      handOver(variant.writesInParallel ? 'writeBoth' : 'writeThrough')(progress, variant),
  },
  writeBehind: {
    title: 'write-behind',
    help: 'the cache acknowledges at once and writes to the database later, in batches',
    read: readThrough,
    write: handOver('writeBehind'),
  },
  writeAround: {
    title: 'write-around',
    help: 'writes are stored only in the database, and only reads fill the cache',
    read: readThrough,
    write: (progress, variant) =>
      handOver(variant.bypassesCache ? 'writeDatabase' : 'writeAround')(progress, variant),
  },
  refreshAhead: {
    title: 'refresh-ahead',
    help: 'read-through, and the cache refreshes popular entries before they expire',
    read: readThrough,
    write: writeThenDelete,
  },
} as const satisfies Record<string, Strategy>;

export type CachingStrategy = keyof typeof STRATEGIES;

/** [CS1] The next step of a request, under a strategy. */
export function nextStep(strategy: CachingStrategy, progress: Progress, variant: Variant): CacheStep {
  return STRATEGIES[strategy][progress.op](progress, variant);
}
