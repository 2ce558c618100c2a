/**
 * Key access patterns for cache workloads: fixed popularity, or sequences that are hard for caches. Rules: `SPEC.md`.
 */

export const KEY_ORDERS = ['popularity', 'shifting', 'scans', 'loop'] as const;
export type KeyOrder = (typeof KEY_ORDERS)[number];

export type KeyPlan = {
  order: KeyOrder;
  /** The number of keys. They are numbered from 0. */
  keys: number;
  /** Number of reads between two scans, or between two changes of the popular keys. */
  every: number;
  /** Number of keys of a scan. */
  scanKeys: number;
};

/** The position of a reader in its sequence. */
export type KeyReader = {
  /** Number of reads so far, without those of scans. */
  reads: number;
  /** Number of keys read in scans so far, and the number that remains in the current scan. */
  scanned: number;
  scanLeft: number;
};

/** The popular keys move by this share of all keys. After five moves they are back at their first place. */
const MOVE_RATIO = 0.4;

export function createKeyReader(): KeyReader {
  return { reads: 0, scanned: 0, scanLeft: 0 };
}

/** The next key. @param rank draws a rank by popularity, 0 for the most popular; scans and loops do not call it */
export function nextKey(reader: KeyReader, plan: KeyPlan, rank: () => number): number {
  const { order, keys, every, scanKeys } = plan;
  if (order === 'scans' && reader.scanLeft > 0) {
    reader.scanLeft--;
    return keys + reader.scanned++;
  }
  const read = reader.reads++;
  if (order === 'loop') return read % keys;
  if (order === 'scans' && reader.reads % every === 0) reader.scanLeft = scanKeys;
  if (order !== 'shifting') return rank();
  const moves = Math.floor(read / every);
  return (rank() + moves * Math.ceil(keys * MOVE_RATIO)) % keys;
}
