import { misses, type Entry } from './operation';

/** The number of latest operations that are searched for an order. */
const MOST = 400;

/** Operations as columns of numbers, because most of them are compared with most others. */
type Columns = {
  readonly session: Int32Array;
  readonly key: Int32Array;
  /** Higher for a newer write; −1 for none. Equal stamps of two sites are distinguished by the name of the site. */
  readonly stamp: Float64Array;
  /** The value that was written or read, −1 for none. */
  readonly value: Float64Array;
};

function columnsOf(history: readonly Entry[], first: number, length: number): Columns {
  const session = new Int32Array(length);
  const key = new Int32Array(length);
  const stamp = new Float64Array(length);
  const value = new Float64Array(length);
  for (let i = 0; i < length; i++) {
    const one = history[first + i];
    session[i] = one.sessionNumber;
    key[i] = one.key;
    stamp[i] = one.place === null ? -1 : one.place.stamp;
    value[i] = one.value ?? -1;
  }
  return { session, key, stamp, value };
}

/**
 * Sequential consistency: one order for all operations, which keeps the order of every session (Lamport, 1979).
 * @returns the shortest cycle of operations that contains this one, in which each must come before the next; null
 * when this operation fits into an order with all earlier ones
 */
export function ringThrough(history: readonly Entry[], index: number): number[] | null {
  const first = Math.max(0, index + 1 - MOST);
  const start = index - first;
  const { session, key, stamp, value } = columnsOf(history, first, start + 1);
  /**
   * Tells whether an operation comes before another in every order that explains all answers. There are three
   * reasons: the same session requested it first, it had an older write of the same key, or it wrote the value that
   * the other one read.
   */
  const isBefore = (a: number, b: number): boolean => {
    if (session[a] === session[b] && a < b) return true;
    if (key[a] !== key[b] || stamp[a] > stamp[b]) return false;
    if (stamp[a] < stamp[b]) return true;
    const [one, other] = [history[first + a], history[first + b]];
    return value[a] === value[b] ? one.kind === 'write' && other.kind === 'read' : misses(one, other);
  };
  const cameFrom = new Int32Array(start + 1).fill(-1);
  const reached = [start];
  for (const from of reached) {
    for (let to = 0; to < start; to++) {
      if (cameFrom[to] >= 0 || !isBefore(from, to)) continue;
      cameFrom[to] = from;
      if (isBefore(to, start)) return wayTo(cameFrom, to, start, first);
      reached.push(to);
    }
  }
  return null;
}

function wayTo(cameFrom: Int32Array, last: number, start: number, first: number): number[] {
  const way = [first + last];
  for (let at = last; at !== start;) {
    at = cameFrom[at];
    way.push(first + at);
  }
  return way.sort((a, b) => a - b);
}
