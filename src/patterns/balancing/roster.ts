/**
 * The mechanism below every strategy: the list of servers, and the candidates of the current pick. A strategy only
 * chooses among these candidates, so it can never pick a server that is not usable.
 */
import { mix32, murmur3 } from '../../kernel/hash';
import type { Candidate, Random } from './candidate';

/** The servers by *place*, their position in the list of candidates. */
export type Roster = {
  /** Id of each server. */
  ids: string[];
  /** Weight of each server. */
  weights: Float64Array;
  /** Murmur3 of each id. */
  hashes: Int32Array;
  /** 1 for a candidate of the current pick, by place. */
  taking: Uint8Array;
  /** The places of the candidates in ascending order, in the first `count` items. */
  places: Int32Array;
  /** The number of candidates. */
  count: number;
};

/** A list without servers. */
export function createRoster(): Roster {
  return {
    ids: [],
    weights: new Float64Array(0),
    hashes: new Int32Array(0),
    taking: new Uint8Array(0),
    places: new Int32Array(0),
    count: 0,
  };
}

/** Tells whether the candidates equal the stored servers, with the same weights at the same places. */
export function isRosterOf(roster: Roster, candidates: readonly Candidate[]): boolean {
  const { ids, weights } = roster;
  if (ids.length !== candidates.length) return false;
  for (let place = 0; place < ids.length; place++) {
    const { id, weight } = candidates[place];
    if (id !== ids[place] || weight !== weights[place]) return false;
  }
  return true;
}

/** Stores a new list of servers. @throws Error for a weight that is not a whole number from 1 */
export function enrol(roster: Roster, candidates: readonly Candidate[]): void {
  for (const { id, weight } of candidates) {
    if (!Number.isInteger(weight) || weight < 1) {
      throw new Error(`The weight of ${id} must be a whole number from 1, not ${weight}.`);
    }
  }
  roster.ids = candidates.map(({ id }) => id);
  roster.weights = Float64Array.from(candidates, ({ weight }) => weight);
  roster.hashes = Int32Array.from(candidates, ({ id }) => murmur3(id));
  roster.taking = new Uint8Array(candidates.length);
  roster.places = new Int32Array(candidates.length);
  roster.count = 0;
}

/** Selects the candidates for a pick: every usable server, and a warming one with the probability of its share. */
export function callUp(roster: Roster, candidates: readonly Candidate[], random: Random): void {
  roster.count = 0;
  for (let place = 0; place < candidates.length; place++) {
    const { usable, share } = candidates[place];
    note(roster, place, usable && (share >= 1 || random() < share));
  }
  if (roster.count === 0) callUpAll(roster, candidates);
}

/**
 * As `callUp`, for strategies that tie clients to servers. Instead of a random draw, each client has a fixed number for
 * each server. While the share grows, the server's clients return one by one, and a client that has returned stays.
 */
export function callUpFor(roster: Roster, candidates: readonly Candidate[], client: number): void {
  roster.count = 0;
  for (let place = 0; place < candidates.length; place++) {
    const { usable, share } = candidates[place];
    note(roster, place, usable && (share >= 1 || patience(client, roster.hashes[place]) < share));
  }
  if (roster.count === 0) callUpAll(roster, candidates);
}

/** When only warming servers are left and none was selected, all of them become candidates. */
function callUpAll(roster: Roster, candidates: readonly Candidate[]): void {
  for (let place = 0; place < candidates.length; place++) note(roster, place, candidates[place].usable);
}

function note(roster: Roster, place: number, takesPart: boolean): void {
  roster.taking[place] = takesPart ? 1 : 0;
  if (takesPart) roster.places[roster.count++] = place;
}

/** Makes this hash independent of the hashes that choose a client's server. */
const PATIENCE_SALT = 0x9e3779b9;

/** The share, on [0, 1), above which a client returns to a warming server. */
function patience(client: number, serverHash: number): number {
  return mix32(mix32(client ^ PATIENCE_SALT) ^ serverHash) / 4294967296;
}
