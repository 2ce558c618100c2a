/** Checks of a canary, and what follows from them. Rules [RO1] … in `SPEC.md`. */
import { changeOf, nextState, type Change } from '../machine/index';
import { compiled, type RolloutEvent, type RolloutStateName } from './machine';
import type { Tally } from './tally';

export type RolloutVerdict = 'good' | 'bad' | 'unknown';

export type Rollout = {
  mode: RolloutStateName;
  /** Null before the first check of a trial. */
  verdict: RolloutVerdict | null;
  /** Checks in a row. */
  bad: number;
  good: number;
};

export function createRollout(mode: RolloutStateName): Rollout {
  return { mode, verdict: null, bad: 0, good: 0 };
}

/**
 * [RO1], [RO2] The verdict of one check.
 * @param counted the requests whose errors count: those of the canary, or by mistake those of its whole service
 */
export function judge(
  canary: Tally,
  counted: Tally,
  rules: { leastRequests: number; errorLimitRatio: number },
): RolloutVerdict {
  if (canary.requests < rules.leastRequests) return 'unknown';
  return counted.errors > rules.errorLimitRatio * counted.requests ? 'bad' : 'good';
}

/** Begins a trial, also in place of one that goes on. */
export function start(rollout: Rollout): Change | null {
  Object.assign(rollout, createRollout(rollout.mode));
  return take(rollout, { type: 'start' });
}

/** [RO4] @param needs the checks in a row that end the trial */
export function check(
  rollout: Rollout,
  verdict: RolloutVerdict,
  needs: { bad: number; good: number },
): Change | null {
  rollout.verdict = verdict;
  if (verdict === 'unknown') return null;
  rollout.bad = verdict === 'bad' ? rollout.bad + 1 : 0;
  rollout.good = verdict === 'good' ? rollout.good + 1 : 0;
  return take(rollout, {
    type: 'checked',
    enoughBad: rollout.bad >= needs.bad,
    enoughGood: rollout.good >= needs.good,
  });
}

/** [RO5] */
export function refuse(rollout: Rollout): Change | null {
  return take(rollout, { type: 'refused' });
}

/** [RO3] @returns null when the state stays */
function take(rollout: Rollout, event: RolloutEvent): Change | null {
  const { mode } = rollout;
  const step = nextState(compiled, mode, event);
  rollout.mode = step.to;
  return step.to === mode ? null : changeOf(mode, event, step);
}
