/**
 * The part of a cache in the strategies: the values that it accepts, its changes after an answer of the database, and
 * the early renewal of entries.
 */
import {
  fill,
  remove,
  store,
  storeIfNewer,
  type CacheEntry,
  type CacheKey,
  type CacheState,
  type StoreResult,
} from '../cache/index';
import type { StepEnd } from './strategies';

/** A value with the version that its writer gave it. */
export type Versioned = {
  readonly value: number;
  readonly version: number;
};

/** The condition under which the cache accepts a value from outside. */
export type FillRule =
  /** No condition: a late value may replace a newer one. */
  | 'always'
  /** The value must be newer than that of the entry. A deleted key has no version to compare with. */
  | 'ifNewer'
  /** The reader must have the token of the lease that it got with the miss. */
  | 'lease';

/** [CS6] Stores a value that a client has sent, unless the rule refuses it. */
export function letIn(
  cache: CacheState<number>,
  rule: FillRule,
  key: CacheKey,
  { value, version }: Versioned,
  token: number,
  nowUs: number,
  random: () => number,
): StoreResult {
  switch (rule) {
    case 'always':
      return { stored: true, evicted: store(cache, key, value, nowUs, random, version) };
    case 'ifNewer':
      return storeIfNewer(cache, key, value, nowUs, random, version);
    case 'lease':
      return fill(cache, key, value, token, nowUs, random, version);
  }
}

/** A request of the cache to the database, by its reason. */
export type DatabaseRequest =
  /** A read missed the key. */
  | 'load'
  /** An entry will expire soon. */
  | 'refresh'
  | 'writeThrough'
  | 'writeBoth'
  | 'writeAround';

/**
 * Updates the cache after an answer of the database.
 * @param answer of the database, when the request succeeded
 * @param token of the lease of the request, if it is a read
 * @returns the evicted key, or null
 */
export function settle(
  cache: CacheState<number>,
  request: DatabaseRequest,
  key: CacheKey,
  ended: StepEnd,
  answer: Versioned | null,
  token: number,
  nowUs: number,
  random: () => number,
): CacheKey | null {
  switch (request) {
    // [CS7] A value from a read needs its lease.
    case 'load':
    case 'refresh':
      return answer === null ? null : letIn(cache, 'lease', key, answer, token, nowUs, random).evicted;
    // [CS8] The database decides. When its decision is unknown, the copy is deleted.
    case 'writeThrough':
      if (ended === 'unknown') remove(cache, key);
      return answer === null ? null : letIn(cache, 'ifNewer', key, answer, token, nowUs, random).evicted;
    // [CS9] The copy is deleted after every write that may have happened.
    case 'writeAround':
      if (ended !== 'badly') remove(cache, key);
      return null;
    // [CS10] The value was stored before the decision of the database, and stays whatever the decision is.
    case 'writeBoth':
      return answer === null ? null : letIn(cache, 'ifNewer', key, answer, token, nowUs, random).evicted;
  }
}

/** [CS11] Tells whether a hit on this entry must renew it: its age is more than this share of the time to live. */
export function isDueForRefresh(entry: CacheEntry, ttlUs: number, atRatio: number, nowUs: number): boolean {
  return nowUs - entry.storedAtUs >= atRatio * ttlUs;
}
