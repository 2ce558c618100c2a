/**
 * The trip rule counts calls and decides when there are too many bad ones. It does not depend on states and permits.
 */
import { countCall, createCountWindow, type CountWindow } from './count-window';
import type { CallEnds } from './machine';
import { OUTCOME, type Outcome } from './outcome';
import type { BreakerSettings } from './settings';
import { countAt, createTimeWindow, type TimeWindow } from './time-window';

export type SlidingWindow = CountWindow | TimeWindow;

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
export function callsOf({ calls, failed, slow }: Pick<SlidingWindow, 'calls' | 'failed' | 'slow'>): number {
  return Math.max(calls, failed, slow);
}

/** Number of calls that a closed breaker must count before it decides. */
export function callsNeeded(settings: BreakerSettings): number {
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
 * Number of trial calls that a half-open breaker must count before it decides. If permits do not become free again,
 * they limit the total number of trial calls. Then no more can be needed.
 */
export function trialsNeeded(settings: BreakerSettings): number {
  const { halfOpenRule, halfOpenPermits, permitsReturn, successesToClose } = settings;
  if (halfOpenRule === 'rates') return Math.min(callsNeeded(settings), halfOpenPermits);
  return permitsReturn ? successesToClose : Math.min(successesToClose, halfOpenPermits);
}

/** Decides whether the window of a closed breaker opens it. */
export function judgeClosed(settings: BreakerSettings, window: SlidingWindow): CallEnds {
  return judgeRates(settings, window, callsNeeded(settings));
}

/** Decides whether the trial calls of a half-open breaker close or open it. */
export function judgeTrials(settings: BreakerSettings, window: SlidingWindow): CallEnds {
  if (settings.halfOpenRule === 'rates') return judgeRates(settings, window, trialsNeeded(settings));
  const tooManyFailures = window.failed > 0;
  const tooManySlowCalls = window.slow > 0;
  const enoughCalls = tooManyFailures || tooManySlowCalls || window.calls >= trialsNeeded(settings);
  return { type: 'callEnds', enoughCalls, tooManyFailures, tooManySlowCalls };
}

function judgeRates(settings: BreakerSettings, window: SlidingWindow, needed: number): CallEnds {
  const { failed, slow } = window;
  const calls = callsOf(window);
  const { tripRule, failureRatio, countSlowCalls, slowRatio } = settings;
  return {
    type: 'callEnds',
    enoughCalls: calls >= needed,
    tooManyFailures:
      tripRule === 'consecutive' ? failed === calls : reaches(settings, failed / calls, failureRatio),
    tooManySlowCalls: countSlowCalls && reaches(settings, slow / calls, slowRatio),
  };
}

function reaches(settings: BreakerSettings, ratio: number, limit: number): boolean {
  return settings.threshold === 'atLeast' ? ratio >= limit : ratio > limit;
}
