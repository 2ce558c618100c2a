/** The view of a breaker for node summaries and inspectors. */
import type { Breaker } from './breaker';
import { outcomeAt } from './count-window';
import type { BreakerStateName } from './machine';
import { isFailed, isSlow, OUTCOME } from './outcome';
import type { BreakerSettings } from './settings';
import { bucketAt, bucketCount } from './time-window';
import { numberOfCalls, minimumNumberOfCalls } from './trip-rule';

/** One place of the window: a call, or a bucket of a time window. `notYet`: nothing has been counted there. */
export type WindowSlot = 'ok' | 'failed' | 'slow' | 'notYet';

/** The breaker after the last call. A time window removes old results only when it next counts. */
export type BreakerView = {
  mode: BreakerStateName;
  /** The time of the last change of state. */
  sinceUs: number;
  /** The window, oldest place first. A bucket is `failed` or `slow` when its own rate reaches the limit. */
  slots: WindowSlot[];
  /** The number of calls in the window, the failed and slow ones, and their shares; 0 when the window is empty. */
  calls: number;
  failed: number;
  slow: number;
  failureRatio: number;
  slowRatio: number;
  /** Number of calls that must be in the window before the breaker decides. */
  callsNeeded: number;
  /** Permits in use by trial calls, and the number of permits. With *let everyone in*, more are in use than exist. */
  permitsUsed: number;
  permits: number;
  /** Number of results so far that came too late to count. */
  ignored: number;
};

/** The view of a breaker. */
export function viewBreaker(breaker: Breaker): BreakerView {
  const { mode, sinceUs, window, settings, permitsUsed, ignored } = breaker;
  const { failed, slow } = window;
  const calls = numberOfCalls(window);
  return {
    mode,
    sinceUs,
    slots: slotsOf(breaker),
    calls,
    failed,
    slow,
    failureRatio: calls === 0 ? 0 : failed / calls,
    slowRatio: calls === 0 ? 0 : slow / calls,
    callsNeeded: minimumNumberOfCalls(mode, settings),
    permitsUsed,
    permits: settings.halfOpenPermits,
    ignored,
  };
}

/** The failures since the last success, in a window of single calls. */
export function failuresInARow({ calls, slots }: BreakerView): number {
  return calls - 1 - slots.slice(0, calls).findLastIndex((slot) => slot !== 'failed');
}

function slotsOf({ window, settings }: Breaker): WindowSlot[] {
  if (window.kind === 'count') {
    return Array.from(window.ring, (_, index) => slotOfCall(outcomeAt(window, index)));
  }
  return Array.from({ length: bucketCount(window) }, (_, index) =>
    slotOfBucket(bucketAt(window, index), settings),
  );
}

function slotOfCall(outcome: number): WindowSlot {
  if (outcome === OUTCOME.notYet) return 'notYet';
  if (isFailed(outcome)) return 'failed';
  return isSlow(outcome) ? 'slow' : 'ok';
}

function slotOfBucket(bucket: ReturnType<typeof bucketAt>, settings: BreakerSettings): WindowSlot {
  const { failed, slow } = bucket;
  const calls = numberOfCalls(bucket);
  if (calls === 0) return 'notYet';
  if (failed / calls >= settings.failureRatio) return 'failed';
  return settings.countSlowCalls && slow / calls >= settings.slowRatio ? 'slow' : 'ok';
}
