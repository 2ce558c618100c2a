/**
 * The plan of a sweep: the same run with up to two knobs varied, and the same seeds for each point. The runs have a
 * fixed order: the first knob changes slowest and the seed fastest. So results of several workers can be combined.
 * This file does not depend on the simulation.
 */
import type { Input } from '../../../kernel/shared/input';
import type { ParamValue } from '../../../kernel/shared/params';
import type { KnobValues } from '../../../scenario/model/build';
import type { SignalScope } from '../../../scenario/lab/signals';
import type { Scenario } from '../../../scenario/system/types';

/** A knob and the values that it takes one after the other. */
export interface Axis {
  target: string;
  values: readonly ParamValue[];
}

/** The runs to make. It is data, so that it can be sent to a worker. */
export interface SweepPlan {
  /** The name of the lab in summaries. */
  lab: string;
  scenario: Scenario;
  invariants: readonly string[];
  /** Knobs that are the same in all runs. */
  knobs: KnobValues;
  /** The knobs that are varied: none for one point with many seeds, two at most. */
  axes: readonly Axis[];
  /** The first and the last seed. */
  seeds: readonly [from: number, to: number];
  inputs: readonly Input[];
  /** The inputs as the user wrote them, for the summaries. */
  inputWords: readonly string[];
  untilUs: number;
  /** With a scope, each run keeps its metrics windows and also reports its signals. */
  scope?: SignalScope;
}

/** The number of points of a sweep. A point is one combination of values of the varied knobs. */
export function pointCount({ axes }: SweepPlan): number {
  return axes.reduce((count, { values }) => count * values.length, 1);
}

/** The number of runs per point. */
export function seedCount({ seeds: [from, to] }: SweepPlan): number {
  return to - from + 1;
}

/** The number of runs of a sweep. */
export function runCount(plan: SweepPlan): number {
  return pointCount(plan) * seedCount(plan);
}

/** The point and the seed of a run. @param run index of the run in the order of the sweep, from 0 */
export function runAt(plan: SweepPlan, run: number): { point: number; seed: number } {
  const seeds = seedCount(plan);
  return { point: Math.floor(run / seeds), seed: plan.seeds[0] + (run % seeds) };
}

/** The varied knobs at a point. */
export function variedKnobsAt({ axes }: SweepPlan, point: number): KnobValues {
  let left = point;
  const entries = axes.toReversed().map(({ target, values }): [string, ParamValue] => {
    const value = values[left % values.length];
    left = Math.floor(left / values.length);
    return [target, value];
  });
  return Object.fromEntries(entries.reverse());
}
