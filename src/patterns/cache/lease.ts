/**
 * Leases: a reader that misses gets a token, and must show it to store the value. A delete or another store cancels
 * all earlier tokens. So a value that was read from the database before a write cannot enter the cache after it. All
 * readers that miss a key between two such moments share one token, and the first store uses it up.
 * @see R. Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1
 */
import type { Plain } from '../../kernel/plain';
import { REFUSED, store, type CacheState, type StoreResult } from './cache';
import type { CacheKey } from './rule';

/** The token with which a reader may store the missed key, > 0. */
export function lease(state: CacheState, key: CacheKey): number {
  let token = state.leases.get(key);
  if (token === undefined) {
    token = ++state.lastToken;
    state.leases.set(key, token);
  }
  return token;
}

/** As `store`, but refused when the token has been cancelled or used. */
export function fill<V extends Plain>(
  state: CacheState<V>,
  key: CacheKey,
  value: V,
  token: number,
  nowUs: number,
  random: () => number,
  version = 0,
): StoreResult {
  if (state.leases.get(key) !== token) return REFUSED;
  return { stored: true, evicted: store(state, key, value, nowUs, random, version) };
}
