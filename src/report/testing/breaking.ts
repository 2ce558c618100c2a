/** Test helpers for resilience reports: they build scenarios and plans, and run the jobs in the test's own thread. */
import { draw, tuned } from '../../builder/testing/draw';
import type { KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { dispatchTo, type RunJob, type ResiliencePlan } from '../shared/jobs';
import { createJobRunner } from '../runs/runner';

/** A scenario made by these builder steps, with some knob values overridden. */
export function buildScenario(steps: string, values: KnobValues = {}): Scenario {
  return tuned(draw(steps), values);
}

export function planOf(scenario: Scenario, more: Partial<ResiliencePlan> = {}): ResiliencePlan {
  return { scenario, knobs: {}, seed: scenario.seed, invariants: [], inputs: [], ...more };
}

export function inThreadRunner(plan: ResiliencePlan, threads = 1): RunJob {
  const runners = Array.from({ length: threads }, () => createJobRunner(builtIn, plan));
  return dispatchTo(runners.map((run) => (job) => Promise.resolve(run(job))));
}

/** Unwraps a result. @throws Error when it is an error message instead */
export function resultOf<T>(result: T | string): T {
  if (typeof result === 'string') throw new Error(result);
  return result;
}
