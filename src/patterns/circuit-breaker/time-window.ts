/**
 * The calls of the last period, counted in buckets. A bucket covers a fixed time, and the oldest is removed
 * completely when a new one begins. So a window of 10 s in 10 buckets covers between 9 s and 10 s.
 */
import { isFailed, isSlow, type Outcome } from './outcome';

export type TimeWindow = {
  kind: 'time';
  bucketUs: number;
  /** Calls, failed calls and slow calls: three numbers per bucket. Bucket `n` is at `n mod buckets`. */
  counts: Int32Array;
  /** Number of the newest bucket: `floor(time / bucketUs)`. */
  newest: number;
  calls: number;
  failed: number;
  slow: number;
};

const NUMBERS = 3;

/** An empty window over the last `windowUs` in `buckets` buckets. */
export function createTimeWindow(windowUs: number, buckets: number, nowUs: number): TimeWindow {
  const bucketUs = windowUs / buckets;
  return {
    kind: 'time',
    bucketUs,
    counts: new Int32Array(buckets * NUMBERS),
    newest: Math.floor(nowUs / bucketUs),
    calls: 0,
    failed: 0,
    slow: 0,
  };
}

/** Adds to the current bucket, and removes old buckets. `calls` is 0 for the outcome of a call that is counted already. */
export function countAt(window: TimeWindow, calls: 0 | 1, outcome: Outcome, nowUs: number): void {
  dropExpiredBuckets(window, nowUs);
  const at = placeOf(window, window.newest);
  addTo(window, at, calls, Number(isFailed(outcome)), Number(isSlow(outcome)));
}

/** Calls, failed calls and slow calls of the `index`-th bucket, oldest first. */
export function bucketAt(window: TimeWindow, index: number): { calls: number; failed: number; slow: number } {
  const at = placeOf(window, window.newest + 1 + index);
  const { counts } = window;
  return { calls: counts[at], failed: counts[at + 1], slow: counts[at + 2] };
}

/** The number of buckets of a window. */
export function bucketCount(window: TimeWindow): number {
  return window.counts.length / NUMBERS;
}

function placeOf(window: TimeWindow, bucket: number): number {
  return (bucket % bucketCount(window)) * NUMBERS;
}

/**
 * Before a call is counted, the buckets that have become too old leave the window, with all their calls.
 * @shown drops the expired buckets of its time window
 */
// prettier-ignore
function dropExpiredBuckets(window: TimeWindow, nowUs: number): void {
  const present = Math.floor(nowUs / window.bucketUs);
  // After a long time without calls, each bucket is emptied only once.
  const oldest = present - bucketCount(window) + 1;
  const first = Math.max(window.newest + 1, oldest);
  // Each new bucket takes the place of the oldest one, whose calls,
  // failures and slow calls are subtracted from the totals.
  for (let bucket = first; bucket <= present; bucket++) {
    const at = placeOf(window, bucket);
    const { counts } = window;
    addTo(window, at, -counts[at], -counts[at + 1], -counts[at + 2]);
  }
  window.newest = present;
}

function addTo(window: TimeWindow, at: number, calls: number, failed: number, slow: number): void {
  window.counts[at] += calls;
  window.counts[at + 1] += failed;
  window.counts[at + 2] += slow;
  window.calls += calls;
  window.failed += failed;
  window.slow += slow;
}
