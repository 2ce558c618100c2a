/** The plan for background runs: the current run or the pinned run, with other seeds. */
import type { RunSpec, SweepPlan } from '../../../protocol/messages';
import { currentBranch } from '../../../run/history/log';
import type { Axis } from '../../../scenario/axis';

/** A sweep that repeats a run with all its inputs. */
export function sweepPlanFor(
  spec: RunSpec,
  axes: readonly Axis[],
  seeds: SweepPlan['seeds'],
  untilUs: number,
): SweepPlan {
  const { scenario, knobs, log } = spec;
  const varied = new Set(axes.map(({ target }) => target));
  return {
    lab: '',
    scenario,
    invariants: [],
    knobs: Object.fromEntries(Object.entries(knobs).filter(([target]) => !varied.has(target))),
    axes,
    seeds,
    inputs: currentBranch(log).inputs,
    inputWords: [],
    untilUs,
  };
}
