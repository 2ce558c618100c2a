/** Validates and executes the runs of a parameter sweep: each combination of knob values with each seed. */
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { buildModel, ScenarioProblem, type KnobValues } from '../../scenario/model/build';
import type { Catalogue } from '../../scenario/model/catalogue';
import { pointCount, runAt, runCount, variedKnobsAt, type SweepPlan } from '../shared/sweep/sweep-plan';
import type { Signals } from '../metrics/signals';
import { wholeRunSignals } from '../metrics/whole-run';
import { summarise, type RunSummary, type SummarySource } from '../metrics/view';

const MAX_POINTS = 10_000;
const MAX_RUNS = 10_000_000;
/** Number of events between two checks of the clock, for a run in slices. */
export const SLICE_EVENTS = 5_000;

/** All knobs of a point: first those that are the same in all runs, then the varied ones. */
function knobsAt(plan: SweepPlan, point: number): KnobValues {
  return { ...plan.knobs, ...variedKnobsAt(plan, point) };
}

export function modelAt(catalogue: Catalogue, plan: SweepPlan, point: number): Model {
  return buildModel(
    catalogue,
    plan.scenario,
    knobsAt(plan, point),
    plan.scenario.seed,
    plan.invariants,
    plan.inputs,
  );
}

/**
 * Checks every point before the first run.
 * @throws ScenarioProblem when the scenario, a knob or a value is invalid, or there are too many runs
 */
export function checkSweep(catalogue: Catalogue, plan: SweepPlan): void {
  const targets = plan.axes.map(({ target }) => target);
  if (targets.length > 2) {
    throw new ScenarioProblem(`A sweep varies at most two settings, not ${targets.length}.`);
  }
  if (targets.length === 2 && targets[0] === targets[1])
    throw new ScenarioProblem(`${targets[0]} is varied twice.`);
  const fixed = targets.find((target) => Object.hasOwn(plan.knobs, target));
  if (fixed !== undefined) throw new ScenarioProblem(`${fixed} is both set and varied.`);
  const points = pointCount(plan);
  const runs = runCount(plan);
  if (points > MAX_POINTS || runs > MAX_RUNS) {
    throw new ScenarioProblem(
      `A sweep has at most ${MAX_POINTS} points and ${MAX_RUNS} runs, not ${points} and ${runs}.`,
    );
  }
  for (let point = 0; point < points; point++) modelAt(catalogue, plan, point);
}

/** Features that a run can skip to save time when its caller does not need them. They keep their initial values. */
export type SkippedFeatures = readonly ('hash' | 'invariants' | 'past')[];

/** The result of one run, with the reason for each rejected input. */
export interface SweepRunResult {
  summary: RunSummary;
  refusals: string[];
  /** The signals of the whole run, if the plan has a scope. */
  signals?: Signals;
}

/** A run of a sweep that is not finished. */
export interface RunInProgress {
  run: SummarySource;
  /** Handles at most this many events. @returns whether the run has reached `toUs`, by default its end */
  goOn(limit?: number, toUs?: number): boolean;
  /** The result of the run, once it has ended. */
  result(): SweepRunResult;
}

/** Executes the runs of one sweep, in any order. Consecutive runs of the same point share their model. */
export class Sweeper {
  readonly plan: SweepPlan;
  private readonly catalogue: Catalogue;
  private readonly without: SkippedFeatures;
  private point = -1;
  private model: Model | null = null;

  constructor(catalogue: Catalogue, plan: SweepPlan, without: SkippedFeatures = []) {
    this.catalogue = catalogue;
    this.plan = plan;
    this.without = without;
  }

  /**
   * Makes one run.
   * @param run index of the run in the order of the sweep, from 0
   * @throws ScenarioProblem in the same cases as `checkSweep`
   */
  run(run: number): SweepRunResult {
    // The summary needs only totals.
    const inProgress = this.begin(run, this.plan.scope ? [] : ['past']);
    inProgress.goOn();
    return inProgress.result();
  }

  /**
   * Starts one run, which the caller advances in slices.
   * @param skipped further features that the run may skip
   * @throws ScenarioProblem in the same cases as `checkSweep`
   */
  begin(run: number, skipped: SkippedFeatures = []): RunInProgress {
    const { plan } = this;
    const { point, seed } = runAt(plan, run);
    const model = this.modelFor(point);
    const sim = new Simulation(model, { seed, without: [...this.without, ...skipped] });
    const refusals: string[] = [];
    sim.onRefusal = (_, sentence) => {
      refusals.push(sentence);
    };
    sim.setInputs(plan.inputs);
    const source = { model, sim, playheadUs: plan.untilUs, spec: { seed, knobs: knobsAt(plan, point) } };
    return {
      run: source,
      goOn: (limit = Infinity, toUs = plan.untilUs) => {
        source.playheadUs = toUs;
        sim.advance(toUs, limit);
        return sim.nextUs() > toUs;
      },
      result: () => ({
        summary: summarise(source, plan.lab, plan.inputWords),
        refusals,
        ...(plan.scope && { signals: wholeRunSignals(source, plan.scope) }),
      }),
    };
  }

  private modelFor(point: number): Model {
    if (this.model === null || this.point !== point) this.model = modelAt(this.catalogue, this.plan, point);
    this.point = point;
    return this.model;
  }
}

/** Puts results that arrive in any order back into their order. */
export class ReorderBuffer<T> {
  private readonly buffered = new Map<number, T>();
  private readonly emit: (value: T, position: number) => void;
  private next = 0;

  /** @param take receives the values in order */
  constructor(take: (value: T, position: number) => void) {
    this.emit = take;
  }

  /** Adds the value for a position. Each position is added once, and the first is 0. */
  add(position: number, value: T): void {
    this.buffered.set(position, value);
    for (;;) {
      const due = this.buffered.get(this.next);
      if (due === undefined) return;
      this.buffered.delete(this.next);
      this.emit(due, this.next);
      this.next++;
    }
  }
}
