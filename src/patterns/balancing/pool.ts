/**
 * The mechanism below every strategy: the list of servers, and the candidates of the current pick. A strategy only
 * chooses among these candidates, so it can never pick a server that is not usable.
 */
import { mix32, murmur3 } from '../../kernel/shared/hash';
import type { ServerView, Random } from './candidate';

/** The servers by *place*, their position in the list of candidates. */
export type Pool = {
  /** Id of each server. */
  ids: string[];
  /** Weight of each server. */
  weights: Float64Array;
  /** Murmur3 of each id. */
  idHashes: Uint32Array;
  /** The server may get the current request, by place. */
  eligible: boolean[];
  /** The places of the candidates in ascending order, in the first `eligibleCount` items. */
  eligibleServers: Int32Array;
  /** The number of candidates. */
  eligibleCount: number;
  /** The places of the two servers that the power of two choices drew last. Only figures read it. */
  drawn: number[];
};

/** A list without servers. */
export function createPool(): Pool {
  return {
    ids: [],
    weights: new Float64Array(0),
    idHashes: new Uint32Array(0),
    eligible: [],
    eligibleServers: new Int32Array(0),
    eligibleCount: 0,
    drawn: [],
  };
}

/** Tells whether the candidates equal the stored servers, with the same weights at the same places. */
export function isPoolOf(pool: Pool, candidates: readonly ServerView[]): boolean {
  const { ids, weights } = pool;
  if (ids.length !== candidates.length) return false;
  for (let place = 0; place < ids.length; place++) {
    const { id, weight } = candidates[place];
    if (id !== ids[place] || weight !== weights[place]) return false;
  }
  return true;
}

/** Stores a new list of servers. @throws Error for a weight that is not a whole number from 1 */
export function setServers(pool: Pool, candidates: readonly ServerView[]): void {
  for (const { id, weight } of candidates) {
    if (!Number.isInteger(weight) || weight < 1) {
      throw new Error(`The weight of ${id} must be a whole number from 1, not ${weight}.`);
    }
  }
  pool.ids = candidates.map(({ id }) => id);
  pool.weights = Float64Array.from(candidates, ({ weight }) => weight);
  pool.idHashes = Uint32Array.from(candidates, ({ id }) => murmur3(id));
  pool.eligible = candidates.map(() => false);
  pool.eligibleServers = new Int32Array(candidates.length);
  pool.eligibleCount = 0;
}

/** Selects the candidates for a pick: every usable server, and a warming one with the probability of its share. */
export function markEligible(pool: Pool, candidates: readonly ServerView[], random: Random): void {
  pool.eligibleCount = 0;
  for (let place = 0; place < candidates.length; place++) {
    const { usable, share } = candidates[place];
    mark(pool, place, usable && (share >= 1 || random() < share));
  }
  if (pool.eligibleCount === 0) markAllUsable(pool, candidates);
}

/**
 * As `markEligible`, for strategies that tie clients to servers. Instead of a random draw, each client has a fixed number for
 * each server. While the share grows, the server's clients return one by one, and a client that has returned stays.
 */
export function markEligibleFor(pool: Pool, candidates: readonly ServerView[], client: number): void {
  pool.eligibleCount = 0;
  for (let place = 0; place < candidates.length; place++) {
    const { usable, share } = candidates[place];
    mark(pool, place, usable && (share >= 1 || returnShare(client, pool.idHashes[place]) < share));
  }
  if (pool.eligibleCount === 0) markAllUsable(pool, candidates);
}

/** When only warming servers are left and none was selected, all of them become candidates. */
function markAllUsable(pool: Pool, candidates: readonly ServerView[]): void {
  for (let place = 0; place < candidates.length; place++) mark(pool, place, candidates[place].usable);
}

function mark(pool: Pool, place: number, isEligible: boolean): void {
  pool.eligible[place] = isEligible;
  if (isEligible) pool.eligibleServers[pool.eligibleCount++] = place;
}

/** Makes this hash independent of the hashes that choose a client's server. */
const RETURN_SALT = 0x9e3779b9;

/** The share, on [0, 1), above which a client returns to a warming server. */
function returnShare(client: number, serverHash: number): number {
  return mix32(mix32(client ^ RETURN_SALT) ^ serverHash) / 4294967296;
}
