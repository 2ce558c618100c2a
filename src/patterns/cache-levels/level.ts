/**
 * One of several caches behind each other. The cache pattern decides which entry is evicted. This file handles the
 * copies, their age, and their way from one level to the next.
 */
import { clear, createCache, lookup, remove, resize, store } from '../cache/index';
import type { CacheKey, CacheOptions, CacheState } from '../cache/index';
import type { Shared } from '../../kernel/plain';

/** The copy of a key that passes between levels. Never changes. */
export type Copy = Shared & {
  readonly value: number;
  /** Larger is newer. */
  readonly version: number;
  /**
   * The time from which the age of the copy counts, in microseconds. It is the time at which the copy left the
   * origin, unless a level has treated an old copy as new.
   */
  readonly bornAtUs: number;
  /** The true time at which the copy left the origin. */
  readonly leftAtUs: number;
};

/** A copy that is evicted to the next level, with its key. */
export type Leaver = {
  readonly key: CacheKey;
  readonly copy: Copy;
};

export type Level = {
  /** The keys of this level and their order of eviction. The values of this cache are not used. */
  directory: CacheState<number>;
  copies: Map<CacheKey, Copy>;
  /** The newest known version of keys that the level does not hold. An older version is not accepted. */
  heard: Map<CacheKey, number>;
};

/**
 * An empty level.
 * @throws Error when the capacity or the TTL is out of range
 */
export function createLevel(options: CacheOptions): Level {
  return { directory: createCache<number>(options), copies: new Map(), heard: new Map() };
}

/** Reads a key [ML1]. A copy that is too old is removed and not returned. */
export function look({ directory, copies }: Level, key: CacheKey, nowUs: number): Copy | null {
  const { outcome } = lookup(directory, key, nowUs);
  if (outcome === 'hit') return copies.get(key) ?? null;
  if (outcome === 'expired') copies.delete(key);
  return null;
}

/** Reads a key and removes its copy from this level [ML4]. */
export function handOver(level: Level, key: CacheKey, nowUs: number): Copy | null {
  const found = look(level, key, nowUs);
  if (found !== null) forget(level, key);
  return found;
}

/**
 * Stores a copy, unless it is too old or the level knows a newer version [ML2] [ML3].
 * @param random uniform on [0, 1), for random eviction
 * @returns the evicted copy, or null
 */
export function keep(
  { directory, copies, heard }: Level,
  key: CacheKey,
  copy: Copy,
  nowUs: number,
  random: () => number,
): Leaver | null {
  if (copy.bornAtUs + directory.ttlUs <= nowUs) return null;
  if ((copies.get(key)?.version ?? heard.get(key) ?? 0) > copy.version) return null;
  heard.delete(key);
  const evicted = store(directory, key, 0, copy.bornAtUs, random);
  copies.set(key, copy);
  if (evicted === null) return null;
  const left = copies.get(evicted);
  copies.delete(evicted);
  return left === undefined ? null : { key: evicted, copy: left };
}

/**
 * There is a newer version of a key. Its copy is removed, and older versions are no longer accepted [ML6]. @returns
 * whether a copy was removed
 */
export function outdate(level: Level, key: CacheKey, version: number): boolean {
  const present = level.copies.get(key);
  if (present !== undefined && present.version >= version) return false;
  if (version > (level.heard.get(key) ?? 0)) level.heard.set(key, version);
  return forget(level, key);
}

/** Deletes a key. @returns whether it was present */
export function forget({ directory, copies }: Level, key: CacheKey): boolean {
  remove(directory, key);
  return copies.delete(key);
}

/** Deletes all copies. */
export function forgetAll({ directory, copies, heard }: Level): void {
  clear(directory);
  copies.clear();
  heard.clear();
}

/** Changes the capacity. Copies may have to be evicted. */
export function resizeLevel({ directory, copies }: Level, capacity: number, random: () => number): void {
  for (const key of resize(directory, capacity, random)) copies.delete(key);
}
