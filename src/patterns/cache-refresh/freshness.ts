/**
 * The lifetime of copies: the time for which they are fresh, the time for which they are kept after that, and the
 * reader that renews them. This file works on top of any cache, which only removes entries at their end.
 */
import { ln } from '../../kernel/maths';
import type { CacheEntry, CacheKey } from '../cache/index';
import { isLocked, lock, type Locks } from './locks';

/** Rules for keeping copies fresh. A rule with the value 0 is off. */
export type RefreshRules = {
  /** Time to live of a copy, in microseconds; Infinity for no limit. */
  ttlUs: number;
  /**
   * The time to live may be shorter by up to this share, 0 to 1, so that copies that were stored together expire at
   * different times.
   */
  jitterRatio: number;
  /** A copy may be served for this time after its end, while a new one is being loaded. */
  graceUs: number;
  /** β of XFetch: a copy is renewed earlier when this factor is larger. The unit is the time that its load took. */
  earliness: number;
  /** The time for which the cache remembers that a key does not exist. */
  missingTtlUs: number;
};

/** The data about a copy besides its value. */
export type CopyFacts = {
  /** Identifies the entry: the time at which it was stored. */
  storedAtUs: number;
  /** The copy is stale from this time on. */
  freshUntilUs: number;
  /** The duration of its load. */
  loadUs: number;
  /** The copy stands for a key that does not exist. */
  missing: boolean;
};

export type RefreshState = {
  facts: Map<CacheKey, CopyFacts>;
  locks: Locks;
};

/** A state without data on keys and without locks. */
export function createRefresh(): RefreshState {
  return { facts: new Map(), locks: new Map() };
}

/** The lifetime of a copy that has just been loaded. */
export type Life = {
  /** The time for which the copy is fresh, in microseconds. */
  freshUs: number;
  /** The time for which the cache keeps the copy. 0: the copy is not stored. */
  keptUs: number;
};

/**
 * [RF1] [RF2] [RF7] The lifetime of a copy that is stored now. @param random uniform on [0, 1), called when copies
 * must expire at different times
 */
export function lifeOf(rules: RefreshRules, missing: boolean, random: () => number): Life {
  if (missing) return { freshUs: rules.missingTtlUs, keptUs: rules.missingTtlUs };
  const { ttlUs, jitterRatio, graceUs } = rules;
  const shorter = jitterRatio > 0 && ttlUs < Infinity ? jitterRatio * random() : 0;
  const freshUs = shorter > 0 ? Math.round(ttlUs * (1 - shorter)) : ttlUs;
  return { freshUs, keptUs: freshUs + graceUs };
}

/** The data about an entry. Null when there is none; then the entry is fresh as long as it exists. */
export function factsOf(state: RefreshState, entry: CacheEntry): CopyFacts | null {
  const facts = state.facts.get(entry.key);
  return facts?.storedAtUs === entry.storedAtUs ? facts : null;
}

/**
 * [RF4] XFetch: tells whether this reader renews a fresh copy early. The probability grows towards the end of the
 * copy's life. It grows earlier when a load takes longer. Each reader decides for itself.
 * @see A. Vattani, F. Chierichetti, K. Lowenstein, Optimal Probabilistic Cache Stampede Prevention, VLDB 2015
 */
export function refreshesEarly(
  { freshUntilUs, loadUs, missing }: CopyFacts,
  earliness: number,
  nowUs: number,
  random: () => number,
): boolean {
  if (earliness === 0 || loadUs === 0 || missing || freshUntilUs === Infinity) return false;
  // 1 − u, because the logarithm of 0 does not exist.
  return nowUs - loadUs * earliness * ln(1 - random()) >= freshUntilUs;
}

/** The reader that must load a key: none, the one that asks, or another one that is already loading. */
export type Loader = 'nobody' | 'asker' | 'another';

/** The result of reading a key. */
export type Lookup =
  /** There is no copy that may be served. */
  | { copy: false }
  /** A copy, and the data about it. */
  | { copy: true; facts: CopyFacts | null };

/**
 * [RF3] [RF5] The reader that must load the key after this look-up. @param lockUs the duration of the lock that the
 * asking reader sets when it loads the key; 0 without locks
 */
export function loaderOf(
  state: RefreshState,
  key: CacheKey,
  found: Lookup,
  rules: RefreshRules,
  lockUs: number,
  nowUs: number,
  random: () => number,
): Loader {
  if (found.copy) {
    const { facts } = found;
    if (facts === null) return 'nobody';
    const isStale = nowUs >= facts.freshUntilUs;
    if (!isStale && !refreshesEarly(facts, rules.earliness, nowUs, random)) return 'nobody';
  }
  if (lockUs === 0) return 'asker';
  if (isLocked(state.locks, key, nowUs)) return 'another';
  lock(state.locks, key, nowUs + lockUs);
  return 'asker';
}
