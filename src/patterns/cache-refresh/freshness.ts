/**
 * The lifetime of copies: the time for which they are fresh, the time for which they are kept after that, and the
 * reader that renews them. This file works on top of any cache, which only removes entries at their end.
 */
import { ln } from '../../kernel/shared/maths';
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

/** The data that decides when an entry is loaded again. */
type Freshness = Pick<CopyFacts, 'freshUntilUs' | 'loadUs' | 'missing'>;

/**
 * [RF4] XFetch: how long before its expiry this reader renews an entry. Each reader draws its own time, which is
 * longer when a load takes longer.
 * @see A. Vattani, F. Chierichetti, K. Lowenstein, Optimal Probabilistic Cache Stampede Prevention, VLDB 2015
 */
function earlyRefreshUs(
  { freshUntilUs, loadUs, missing }: Freshness,
  beta: number,
  random: () => number,
): number {
  if (beta === 0 || loadUs === 0 || missing || freshUntilUs === Infinity) return 0;
  // 1 − u, because the logarithm of 0 does not exist.
  return -loadUs * beta * ln(1 - random());
}

/** The reader that must load a key: none, the one that asks, or another one that is already loading. */
export type Loader = 'nobody' | 'thisReader' | 'lockHolder';

/**
 * [RF3] [RF4] [RF5] After a lookup: who loads the key from the database? With a lock, only one reader does.
 * @param entry null after a miss
 * @param lockTtlUs 0 without locks
 * @shown decides who loads key {key}
 * @value entry: cached
 * @value freshUntilUs: {$ === Infinity ? 'no TTL' : $}
 * @value lockTtlUs, beta: {$ === 0 ? 'off' : $}
 * @decides isLocked(
 */
// prettier-ignore
export function chooseLoader(
  locks: Locks, key: CacheKey, entry: Freshness | null,
  lockTtlUs: number, beta: number, nowUs: number, random: () => number,
): Loader {
  // entry is null after a miss. From freshUntilUs on, it is stale.
  if (entry !== null && nowUs < entry.freshUntilUs) {
    // XFetch: with beta > 0, a reader may refresh a fresh entry
    // early, by load time × beta × −ln(random).
    const earlyUs = earlyRefreshUs(entry, beta, random);
    if (nowUs + earlyUs < entry.freshUntilUs) return 'nobody';
  }

  // Without a lock, every reader that gets here loads: a stampede.
  if (lockTtlUs === 0) return 'thisReader';

  // While the key is locked, readers get the stale entry, or wait.
  if (isLocked(locks, key, nowUs)) return 'lockHolder';

  // The lock expires, in case its holder never fills the cache.
  lock(locks, key, nowUs + lockTtlUs);
  return 'thisReader';
}
