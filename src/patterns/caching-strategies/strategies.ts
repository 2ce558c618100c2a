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
  | 'getFromCache'
  /** Ask the cache, which asks the database when it does not have the key. */
  | 'readThrough'
  | 'readDatabase'
  | 'writeDatabase'
  /** Store the value in the cache after a read. The answer does not wait for this. */
  | 'startCacheFill'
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
  | 'respond';

/** The end of a step. */
export type StepResult =
  /** Success: the cache has the key, or the database has done the operation. */
  | 'ok'
  /** The cache does not have the key. */
  | 'miss'
  /** The cache or the database has refused. */
  | 'failed'
  /** The outcome is unknown: no answer came in time, and the operation may have happened. */
  | 'unknown';

/** The progress of a request: the last completed step and its result. Both are null at the start. */
export type Progress = {
  op: 'read' | 'write';
  last: CacheStep | null;
  ended: StepResult | null;
};

/** Mistakes that can be switched on for a strategy. */
export type StrategyBugs = {
  /** After a write, put the new value into the cache instead of deleting the old one. */
  updatesInsteadOfDeleting: boolean;
  /** Write-through to cache and database at the same time instead of one after the other. */
  writesInParallel: boolean;
  /** Write-around goes straight to the database, and the cache keeps its old copy. */
  bypassesCache: boolean;
};

type Recipe = (lastStep: CacheStep | null, result: StepResult | null, bugs: StrategyBugs) => CacheStep;

type Strategy = {
  title: string;
  help: string;
  read: Recipe;
  write: Recipe;
};

/**
 * [CS2] Cache-aside read: get from the cache, else read the database and fill the cache. Runs again after each step.
 * @shown {lastStep === null ? 'starts' : 'continues'} a cache-aside read
 * @decides if (isHit)
 * @decides lastStep === 'readDatabase' when true
 */
// prettier-ignore
function cacheAsideRead(
  lastStep: CacheStep | null, result: StepResult | null,
): CacheStep {
  // result: 'ok', 'miss' (only from the cache), 'failed' or 'unknown'
  // (a timeout). A database read is 'ok' even if it finds no row.
  if (lastStep === null) return 'getFromCache';

  if (lastStep === 'getFromCache') {
    const isHit = result === 'ok';
    if (isHit) return 'respond';
    // A miss, or the cache is down: the application goes around it.
    return 'readDatabase';
  }

  if (lastStep === 'readDatabase' && result === 'ok') {
    // This step only sends the value to the cache, and is 'ok' at
    // once. So the response does not wait for the fill.
    return 'startCacheFill';
  }
  return 'respond';
}

/** [CS3] Reads only go to the cache, which loads missing keys itself. */
const readThrough: Recipe = (lastStep) => (lastStep === null ? 'readThrough' : 'respond');

/**
 * [CS4] Write the database first, then delete the cached entry. The next read loads the new value. Runs again after each step.
 * @shown {lastStep === null ? 'starts' : 'continues'} a write to the database
 * @decides bugs.updatesInsteadOfDeleting when true
 * @decides result === 'failed'
 */
// prettier-ignore
function writeThenInvalidate(
  lastStep: CacheStep | null, result: StepResult | null,
  bugs: StrategyBugs,
): CacheStep {
  if (lastStep === null) return 'writeDatabase';

  if (lastStep === 'writeDatabase') {
    if (result === 'failed') return 'respond';
    // bugs: switches that break a rule on purpose.
    if (bugs.updatesInsteadOfDeleting && result === 'ok') {
      // Two updates can overtake each other: the older one stays.
      return 'updateCache';
    }
    // Also after a timeout, since the write may have happened.
    return 'deleteFromCache';
  }
  return 'respond';
}

/** [CS5] A write of one step. */
function oneStep(lastStep: CacheStep | null, step: CacheStep): CacheStep {
  return lastStep === null ? step : 'respond';
}

/**
 * Write-around: a write is stored only in the database. Runs again after that step.
 * @shown {lastStep === null ? 'starts' : 'finishes'} a write around the cache
 * @decides if (bypassesCache)
 */
// prettier-ignore
function writeAround(
  lastStep: CacheStep | null, bypassesCache: boolean,
): CacheStep {
  if (lastStep !== null) return 'respond';

  // The cache is not told, and serves its old entry until it expires.
  if (bypassesCache) return 'writeDatabase';
  // The cache forwards the write, and deletes its entry.
  return 'writeAround';
}

/** All strategies, by their value in the parameter. */
export const STRATEGIES = {
  cacheAside: {
    title: 'cache-aside',
    help: 'the application queries the cache, then the database, and fills the cache itself',
    read: cacheAsideRead,
    write: writeThenInvalidate,
  },
  readThrough: {
    title: 'read-through',
    help: 'the cache loads from the database on a miss; writes go to the database and invalidate the entry',
    read: readThrough,
    write: writeThenInvalidate,
  },
  writeThrough: {
    title: 'write-through',
    help: 'writes go through the cache to the database before they are acknowledged',
    read: readThrough,
    write: (lastStep, _result, bugs) =>
      oneStep(lastStep, bugs.writesInParallel ? 'writeBoth' : 'writeThrough'),
  },
  writeBehind: {
    title: 'write-behind',
    help: 'the cache acknowledges at once and writes to the database later, in batches',
    read: readThrough,
    write: (lastStep) => oneStep(lastStep, 'writeBehind'),
  },
  writeAround: {
    title: 'write-around',
    help: 'writes are stored only in the database, and only reads fill the cache',
    read: readThrough,
    write: (lastStep, _result, bugs) => writeAround(lastStep, bugs.bypassesCache),
  },
  refreshAhead: {
    title: 'refresh-ahead',
    help: 'read-through, and the cache refreshes popular entries before they expire',
    read: readThrough,
    write: writeThenInvalidate,
  },
} as const satisfies Record<string, Strategy>;

export type CachingStrategy = keyof typeof STRATEGIES;

/** [CS1] The next step of a request, under a strategy. */
export function nextStep(strategy: CachingStrategy, progress: Progress, bugs: StrategyBugs): CacheStep {
  const recipe: Recipe = STRATEGIES[strategy][progress.op];
  return recipe(progress.last, progress.ended, bugs);
}
