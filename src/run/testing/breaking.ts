/** Plans for reports and rescues, whose jobs run in the thread of the test. */
import { draw, tuned } from '../../builder/testing/draw';
import type { KnobValues } from '../../scenario/build';
import { builtIn } from '../../scenario/parts';
import type { Scenario } from '../../scenario/types';
import { sharedAmong, type Ask, type BreakingPlan } from '../resilience/jobs';
import { runnerOf } from '../resilience/runner';

/** A drawing from the palette, with some other values. */
export function drawn(steps: string, values: KnobValues = {}): Scenario {
  return tuned(draw(steps), values);
}

export function planOf(scenario: Scenario, more: Partial<BreakingPlan> = {}): BreakingPlan {
  return { scenario, knobs: {}, seed: scenario.seed, invariants: [], inputs: [], ...more };
}

export function askOf(plan: BreakingPlan, threads = 1): Ask {
  const runners = Array.from({ length: threads }, () => runnerOf(builtIn, plan));
  return sharedAmong(runners.map((run) => (job) => Promise.resolve(run(job))));
}

/** @throws Error with the sentence that came in place of a result */
export function resultOf<T>(result: T | string): T {
  if (typeof result === 'string') throw new Error(result);
  return result;
}
