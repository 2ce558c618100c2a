/**
 * An estimate of the recent uses of keys in little memory: a count-min sketch. Its counters end at 15 and are halved
 * from time to time. Between two halvings an estimate is never too low. It is too high only when other keys share all
 * four counters.
 * @see G. Einziger, R. Friedman, B. Manes, TinyLFU: A Highly Efficient Cache Admission Policy, ACM TOS 2017
 */
import { mix32, murmur3 } from '../../kernel/shared/hash';
import type { CacheKey } from './rule';

export type Sketch = {
  /** Four rows of counters, one after the other. */
  counters: Uint8Array;
  /** The number of counters per row, minus 1. The length of a row is a power of two. */
  mask: number;
  /** Uses since the last halving, and the number of uses between two halvings. */
  uses: number;
  sample: number;
};

const ROWS = 4;
const MOST = 15;
/** Uses between two halvings, per entry of the cache. */
const SAMPLES_PER_ENTRY = 10;
/** Counters per row: four for each entry, within these bounds. */
const PER_ENTRY = 4;
const ROW_MIN = 64;
const ROW_MAX = 1 << 20;

/** An empty sketch for a cache of this capacity. */
export function createSketch(capacity: number): Sketch {
  let width = ROW_MIN;
  while (width < ROW_MAX && width < capacity * PER_ENTRY) width *= 2;
  return {
    counters: new Uint8Array(ROWS * width),
    mask: width - 1,
    uses: 0,
    sample: SAMPLES_PER_ENTRY * Math.min(capacity, ROW_MAX),
  };
}

/** The hash by which a sketch identifies a key. */
export function hashOf(key: CacheKey): number {
  return typeof key === 'number' ? mix32(key) : murmur3(key);
}

/** An odd number, so that a key uses different counters in each row. */
function strideOf(hash: number): number {
  return (hash >>> 15) | 1;
}

/** Counts a use. */
export function countUse(sketch: Sketch, hash: number): void {
  const { counters, mask } = sketch;
  const stride = strideOf(hash);
  for (let row = 0, at = hash; row < ROWS; row++, at += stride) {
    const place = row * (mask + 1) + (at & mask);
    if (counters[place] < MOST) counters[place]++;
  }
  if (++sketch.uses >= sketch.sample) halve(sketch);
}

/** Copies the estimate of a key from another sketch. */
export function setUses({ counters, mask }: Sketch, hash: number, uses: number): void {
  const stride = strideOf(hash);
  for (let row = 0, at = hash; row < ROWS; row++, at += stride) {
    const place = row * (mask + 1) + (at & mask);
    if (counters[place] < uses) counters[place] = uses;
  }
}

/** The estimated number of recent uses of a key, 0 to 15. */
export function estimate({ counters, mask }: Sketch, hash: number): number {
  const stride = strideOf(hash);
  let least = MOST;
  for (let row = 0, at = hash; row < ROWS; row++, at += stride) {
    const count = counters[row * (mask + 1) + (at & mask)];
    if (count < least) least = count;
  }
  return least;
}

/** Halves all counts, so that old uses count less and less. */
function halve(sketch: Sketch): void {
  const { counters } = sketch;
  for (let i = 0; i < counters.length; i++) counters[i] >>= 1;
  sketch.uses = Math.floor(sketch.uses / 2);
}
