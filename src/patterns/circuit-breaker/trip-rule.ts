/**
 * The trip rule: the window in which calls are counted, and the thresholds that follow from the settings.
 */
import { countCall, createCountWindow, type CountWindow } from './count-window';
import type { BreakerStateName } from './machine';
import { OUTCOME, type Outcome } from './outcome';
import type { BreakerSettings } from './settings';
import { countAt, createTimeWindow, type TimeWindow } from './time-window';

export type SlidingWindow = CountWindow | TimeWindow;

/** The parts of a breaker on which its thresholds depend. */
type Counting = { settings: BreakerSettings; window: SlidingWindow };

/**
 * An empty window for a closed breaker. For failures in a row it has the length of that number, and opens when all of
 * its calls have failed.
 */
export function closedWindow(settings: BreakerSettings, nowUs: number): SlidingWindow {
  switch (settings.tripRule) {
    case 'consecutive':
      return createCountWindow(settings.failuresInARow);
    case 'countWindow':
      return createCountWindow(settings.windowCalls);
    case 'timeWindow':
      return createTimeWindow(settings.windowUs, settings.windowBuckets, nowUs);
  }
}

/**
 * An empty window for the trial calls of a half-open breaker. It is large enough for all calls that can be counted.
 */
export function trialWindow(settings: BreakerSettings): SlidingWindow {
  const { halfOpenRule, halfOpenPermits } = settings;
  return createCountWindow(halfOpenRule === 'rates' ? halfOpenPermits : trialsNeeded(settings));
}

/** Counts a call that starts now, if the window counts calls at their start. */
export function countStart(settings: BreakerSettings, window: SlidingWindow, nowUs: number): void {
  if (window.kind === 'time' && settings.countAtStart) countAt(window, 1, OUTCOME.notYet, nowUs);
}

/** Counts a call that ended now. */
export function countEnd(
  settings: BreakerSettings,
  window: SlidingWindow,
  outcome: Outcome,
  nowUs: number,
): void {
  if (window.kind === 'count') countCall(window, outcome);
  else countAt(window, settings.countAtStart ? 0 : 1, outcome, nowUs);
}

/** The calls that rates are divided by. A bad call may end after its start has left the window; no rate exceeds 1. */
export function numberOfCalls({
  calls,
  failed,
  slow,
}: Pick<SlidingWindow, 'calls' | 'failed' | 'slow'>): number {
  return Math.max(calls, failed, slow);
}

/** Number of calls that a closed breaker must count before it decides. */
function callsNeeded(settings: BreakerSettings): number {
  switch (settings.tripRule) {
    case 'consecutive':
      return settings.failuresInARow;
    case 'countWindow':
      return Math.min(settings.minimumCalls, settings.windowCalls);
    case 'timeWindow':
      return settings.minimumCalls;
  }
}

/**
 * Number of good trial calls that close the breaker. If permits do not become free again, they limit the total number
 * of trial calls. Then no more can be needed.
 */
export function successesToClose(settings: BreakerSettings): number {
  return Math.min(settings.successesToClose, settings.permitsReturn ? Infinity : settings.halfOpenPermits);
}

/** Number of trial calls that a half-open breaker must count before it decides. */
function trialsNeeded(settings: BreakerSettings): number {
  if (settings.halfOpenRule === 'rates') return Math.min(callsNeeded(settings), settings.halfOpenPermits);
  return successesToClose(settings);
}

/** Number of calls that the breaker must count in a state before it decides. */
export function minimumNumberOfCalls(mode: BreakerStateName, settings: BreakerSettings): number {
  return mode === 'halfOpen' ? trialsNeeded(settings) : callsNeeded(settings);
}

/**
 * The lowest failure rate that opens the breaker. N failures in a row are a rate of 100 % among the last N calls.
 * @shown looks up the failure rate that opens its breaker
 */
// prettier-ignore
export function failureRateThreshold(breaker: Counting): number {
  const { tripRule, failureRatio } = breaker.settings;
  // The window has exactly N places, and all must hold a failure.
  // So after one success it takes N new failures to open.
  if (tripRule === 'consecutive') return 1;

  // The other rules tolerate successes between the failures.
  return lowestRate(breaker, failureRatio);
}

/** The lowest rate of slow calls that opens the breaker. */
export function slowCallRateThreshold(breaker: Counting): number {
  const { countSlowCalls, slowRatio } = breaker.settings;
  return countSlowCalls ? lowestRate(breaker, slowRatio) : Infinity;
}

/** Where a rate must be above its limit, this is the next rate that the window's calls can have: 11 of 20 for 50 %. */
function lowestRate({ settings, window }: Counting, limit: number): number {
  if (settings.threshold === 'atLeast') return limit;
  const calls = numberOfCalls(window);
  let bad = Math.floor(limit * calls);
  while (bad / calls <= limit) bad++;
  return bad / calls;
}
