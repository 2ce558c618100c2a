/**
 * Decides when a write may be acknowledged: the primary's records of its replicas, and the number of replicas that it
 * waits for.
 */
import type { ReplicaStore, Shipment } from './log';
import { entryAt, lastIndex, termAt } from './log';

/** The primary's record of a replica. */
export type Progress = {
  /** Index of the next entry to send to the replica. */
  next: number;
  /** The last index that the replica has confirmed. */
  match: number;
  /**
   * The time since which the replica has confirmed nothing new although entries were sent, by the primary’s clock; −1
   * for never.
   */
  silentSinceUs: number;
};

/** `none`: asynchronous. `some`: semi-synchronous, k of n. `all`: synchronous. */
export type WaitsFor = 'none' | 'some' | 'all';

/** A primary's first record of a replica. It assumes that the replica has the whole log. */
export function createProgress(store: ReplicaStore): Progress {
  return { next: lastIndex(store) + 1, match: 0, silentSinceUs: -1 };
}

/**
 * [RP8] The last log index whose write the primary may acknowledge to its client. It depends on what the replicas have confirmed.
 * @shown works out which writes it may acknowledge
 * @value waitsFor: '{$}' ({$ === 'none' ? 'async' : $ === 'all' ? 'sync' : 'semi-sync'})
 * @value primaryIndex: index {$}
 * @value required, length: {$} replica|replicas
 */
// prettier-ignore
export function acknowledgeUpTo(
  waitsFor: WaitsFor, k: number,
  replicaIndexes: readonly number[], primaryIndex: number,
): number {
  // Asynchronous: at once. If the primary crashes now, the writes
  // that no replica has yet are lost.
  if (waitsFor === 'none') return primaryIndex;

  // Synchronous waits for all replicas, semi-synchronous for k.
  const required = waitsFor === 'all' ? replicaIndexes.length : k;
  if (required === 0) return primaryIndex;
  // Too few replicas: no write is ever acknowledged.
  if (required > replicaIndexes.length) return 0;

  // Each replica has confirmed the log up to its index. So the n-th
  // highest index is on at least n replicas.
  const highestFirst = replicaIndexes.toSorted((a, b) => b - a);
  return highestFirst[required - 1];
}

/** The most entries per message, unless the caller allows more. */
const SHIPMENT_ENTRIES = 200;

/** The next shipment to a replica. Without entries it is a heartbeat. Its entries count as sent. */
export function shipTo(
  store: ReplicaStore,
  term: number,
  begins: number,
  progress: Progress,
  most = SHIPMENT_ENTRIES,
): Shipment {
  const after = { term: termAt(store, progress.next - 1), index: progress.next - 1 };
  const entries = [];
  for (; entries.length < most; progress.next++) {
    const entry = entryAt(store, progress.next);
    if (entry === undefined) break;
    entries.push(entry);
  }
  return { term, begins, after, entries };
}

/** Checks a replica from time to time. Entries that were not confirmed for too long are sent again. */
export function lookAt(progress: Progress, clockUs: number, patienceUs: number): void {
  if (progress.match >= progress.next - 1) progress.silentSinceUs = -1;
  else if (progress.silentSinceUs < 0) progress.silentSinceUs = clockUs;
  else if (clockUs - progress.silentSinceUs > patienceUs) {
    progress.next = progress.match + 1;
    progress.silentSinceUs = -1;
  }
}

/** A replica has confirmed its log up to an entry. */
export function confirm(progress: Progress, upTo: number): void {
  if (upTo <= progress.match) return;
  progress.match = upTo;
  progress.next = Math.max(progress.next, upTo + 1);
  progress.silentSinceUs = -1;
}
