/** The plan for background runs: the current run or the pinned run, with other seeds. */
import type { RunSpec, SweepPlan } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import { inputsWithout, knobsWithout } from '../../../run/shared/sweep/held-knobs';
import type { Axis } from '../../../scenario/text/axis';

/** A sweep that repeats a run with its inputs, except those that change a varied setting. */
export function sweepPlanFor(
  spec: RunSpec,
  axes: readonly Axis[],
  seeds: SweepPlan['seeds'],
  untilUs: number,
): SweepPlan {
  const { scenario, knobs, log } = spec;
  const varied = axes.map(({ target }) => target);
  return {
    lab: '',
    scenario,
    invariants: [],
    knobs: knobsWithout(scenario, knobs, varied),
    axes,
    seeds,
    inputs: inputsWithout(scenario, currentBranch(log).inputs, varied),
    inputWords: [],
    untilUs,
  };
}
