/** What a trip rule has counted, in the rule's own terms, for drawings. */
import type { Breaker } from './breaker';
import { bucketAt, bucketCount } from './time-window';
import { closedWindow, numberOfCalls } from './trip-rule';
import { failuresInARow, viewBreaker, type WindowSlot } from './view';

/** Slots and buckets begin with the oldest. */
export type TripTally = { calls: number; failed: number } & (
  | { rule: 'consecutive'; opensAt: number }
  | { rule: 'countWindow'; slots: WindowSlot[] }
  | { rule: 'timeWindow'; buckets: { calls: number; failed: number }[]; windowUs: number }
);

/** The tally of a breaker that is closed, or has just opened from there. */
export function tripTallyOf(breaker: Breaker, nowUs: number): TripTally {
  const { window, settings } = breaker;
  if (window.kind === 'count') {
    const view = viewBreaker(breaker);
    const { calls, failed, slots } = view;
    return settings.tripRule === 'consecutive'
      ? { rule: 'consecutive', calls, failed: failuresInARow(view), opensAt: slots.length }
      : { rule: 'countWindow', calls, failed, slots };
  }
  // The window itself drops expired buckets only when it next counts.
  const expired = Math.max(0, Math.floor(nowUs / window.bucketUs) - window.newest);
  const length = bucketCount(window);
  const buckets = Array.from({ length }, (_, i) =>
    i + expired < length ? bucketAt(window, i + expired) : { calls: 0, failed: 0, slow: 0 },
  );
  const [calls, failed, slow] = (['calls', 'failed', 'slow'] as const).map((field) =>
    buckets.reduce((sum, bucket) => sum + bucket[field], 0),
  );
  const { windowUs } = settings;
  return { rule: 'timeWindow', calls: numberOfCalls({ calls, failed, slow }), failed, buckets, windowUs };
}

/** The tally with which a breaker will start when it closes. */
export function nextTripTally(breaker: Breaker, nowUs: number): TripTally {
  return tripTallyOf({ ...breaker, window: breaker.kept ?? closedWindow(breaker.settings, nowUs) }, nowUs);
}
