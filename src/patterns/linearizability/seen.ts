import { mix32 } from '../../kernel/shared/hash';

/**
 * The configurations that a search has visited: a set of operations, as bits, and the number of a state. It is a hash
 * table with linear probing; the rows are in one typed array.
 */
export type Seen = {
  /** Number of 32-bit words of a row: those of the set, and one for the number of the state + 1. So 0 means free. */
  readonly rowWords: number;
  rows: Int32Array;
  /** Number of rows that fit: a power of two. */
  capacity: number;
  count: number;
};

const FIRST_CAPACITY = 256;

/** An empty table for sets of this many words. */
export function createSeen(setWords: number): Seen {
  const rowWords = setWords + 1;
  return { rowWords, rows: new Int32Array(FIRST_CAPACITY * rowWords), capacity: FIRST_CAPACITY, count: 0 };
}

/** Adds a configuration. @returns false when it was already there */
export function addSeen(seen: Seen, set: Int32Array, state: number): boolean {
  const at = findRow(seen, set, state + 1);
  if (seen.rows[at + set.length] !== 0) return false;
  seen.rows.set(set, at);
  seen.rows[at + set.length] = state + 1;
  seen.count++;
  // The table is at most half full. Otherwise there would be long runs of used rows.
  if (seen.count * 2 > seen.capacity) grow(seen);
  return true;
}

/** The position of the row of a configuration, or of the free row for it. */
function findRow(seen: Seen, set: Int32Array, mark: number): number {
  let hash = mark;
  for (const word of set) hash = mix32(hash ^ word) + 0x9e3779b9;
  const { rows, rowWords, capacity } = seen;
  for (let slot = mix32(hash) & (capacity - 1); ; slot = (slot + 1) & (capacity - 1)) {
    const at = slot * rowWords;
    const found = rows[at + rowWords - 1];
    if (found === 0 || (found === mark && holdsSet(rows, at, set))) return at;
  }
}

function holdsSet(rows: Int32Array, at: number, set: Int32Array): boolean {
  for (let word = 0; word < set.length; word++) if (rows[at + word] !== set[word]) return false;
  return true;
}

function grow(seen: Seen): void {
  const { rows, rowWords } = seen;
  seen.capacity *= 2;
  seen.rows = new Int32Array(seen.capacity * rowWords);
  for (let from = 0; from < rows.length; from += rowWords) {
    const mark = rows[from + rowWords - 1];
    if (mark === 0) continue;
    const row = rows.subarray(from, from + rowWords);
    seen.rows.set(row, findRow(seen, row.subarray(0, rowWords - 1), mark));
  }
}
