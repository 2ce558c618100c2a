// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine';
import { check, createRollout, judge, refuse, start, type RolloutVerdict } from './index';
import { compiled, machine, type RolloutEvent, type RolloutStateName } from './machine';

const RULES = { leastRequests: 10, errorLimitRatio: 0.05 };

describe('a check', () => {
  it('[RO1] knows nothing from too few requests, however they ended', () => {
    const many = { requests: 1000, errors: 0 };
    for (const errors of [0, 9]) expect(judge({ requests: 9, errors }, many, RULES)).toBe('unknown');
  });

  it('[RO2] is bad above the limit, and the whole service hides the canary', () => {
    const [atLimit, canary] = [5, 20].map((errors) => ({ requests: 100, errors }));
    expect(judge(atLimit, atLimit, RULES)).toBe('good');
    expect(judge(canary, canary, RULES)).toBe('bad');
    expect(judge(canary, { requests: 1000, errors: 20 }, RULES)).toBe('good');
  });
});

describe('a trial', () => {
  it.each<[RolloutVerdict[], RolloutStateName]>([
    [['bad', 'unknown', 'bad'], 'rolledBack'],
    [['bad', 'good', 'bad'], 'onTrial'],
    [['good', 'unknown', 'unknown'], 'onTrial'],
    [['good', 'good'], 'everywhere'],
  ])('[RO4] after %j is %s', (verdicts, mode) => {
    const rollout = createRollout('onTrial');
    for (const verdict of verdicts) check(rollout, verdict, { bad: 2, good: 2 });
    expect(rollout.mode).toBe(mode);
  });

  it('[RO5] ends with a refusal, and begins again without its old checks', () => {
    const rollout = createRollout('onTrial');
    check(rollout, 'bad', { bad: 2, good: 2 });
    expect(refuse(rollout)?.to).toBe('rolledBack');
    start(rollout);
    expect(rollout).toEqual(createRollout('onTrial'));
  });

  it("[RO3] [MA1] follows XState's transition over every path", async () => {
    const events: fc.Arbitrary<RolloutEvent> = fc.oneof(
      fc.record({ type: fc.constantFrom('start' as const, 'refused' as const) }),
      fc.record({ type: fc.constant('checked' as const), enoughBad: fc.boolean(), enoughGood: fc.boolean() }),
    );
    await fc.assert(
      fc.property(fc.array(events, { maxLength: 40 }), (path) => {
        let mode: RolloutStateName = 'everywhere';
        let snapshot = machine.resolveState({ value: mode });
        for (const event of path) {
          [snapshot] = transition(machine, snapshot, event);
          mode = nextState(compiled, mode, event).to;
          expect(mode).toBe(snapshot.value);
        }
      }),
    );
  });
});
