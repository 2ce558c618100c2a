/**
 * The store and operations of parameter sweeps: one or two knobs (settings) take several values, and every combination,
 * or *point*, runs in the background with the same seeds. A *figure* is one metric of a run, as a number.
 */
import { create } from 'zustand';
import type { NumberSpec, ParamSpec, ParamValue, RunSpec, SweepPlan } from '../../../protocol/messages';
import { createLog } from '../../../run/shared/log';
import { figuresOf, type SweepFigure } from '../../../run/shared/sweep/figures';
import { sampleStatistics, type SampleStatistics } from '../../../run/shared/sweep/statistics';
import { pointCount, runAt, runCount, seedCount, variedKnobsAt } from '../../../run/shared/sweep/sweep-plan';
import { parseAxis, type Axis } from '../../../scenario/text/axis';
import { typedValue } from '../../../scenario/text/typed';
import { knobSpec } from '../../state/run/knob-spec';
import { availableSignals } from '../../charts/live/signal-figures';
import { controller } from '../../state/run/controller';
import { runSweeps, cancelSweeps, valuesOf } from '../../state/run/sweeps';
import { notify, useLab } from '../../state/run/store';
import { sweepPlanFor } from '../comparison/plan';

/** The settings of the sweep form. */
export interface SweepSettings {
  axes: readonly Axis[];
  seeds: number;
  untilSec: number;
}

/** A finished sweep, or one in progress. */
export interface Sweep {
  labId: string;
  spec: RunSpec;
  plan: SweepPlan;
  /** The metrics that are measured in each run. */
  figures: readonly SweepFigure[];
  /** The figures of each run, in the order of the plan; null for runs that are not finished. */
  results: readonly (readonly number[] | null)[];
  /** The number of finished runs. */
  done: number;
}

interface SweepState {
  sweep: Sweep | null;
  running: boolean;
}

export const useSweep = create<SweepState>(() => ({ sweep: null, running: false }));

const US_PER_S = 1_000_000;
/** How many values the form suggests for a numeric knob. */
const SUGGESTED_VALUE_COUNT = 5;
/** The page shows finished runs this often, in real milliseconds. */
const PUBLISH_EVERY_MS = 250;
/** Larger sweeps need the command line. */
const MAX_RUNS = 20_000;

/** The values that the form suggests for a knob: a list, with ranges. */
export function suggestedValues(spec: ParamSpec): string {
  if (spec.type === 'choice') return spec.options.map(({ value }) => value).join(',');
  if (spec.type === 'switch') return 'false,true';
  return spec.type === 'number' ? spreadValues(spec).join(',') : '';
}

/** Values across the whole range of a numeric knob: evenly spaced, or geometrically if its scale is logarithmic. */
function spreadValues({ min, max, integer, logScale }: NumberSpec): number[] {
  const low = logScale === true && min <= 0 ? Math.max(max / 1000, integer ? 1 : 0.01) : min;
  const at = (share: number): number =>
    logScale === true ? low * (max / low) ** share : low + share * (max - low);
  const values = Array.from({ length: SUGGESTED_VALUE_COUNT }, (_, i) => {
    const value = at(i / (SUGGESTED_VALUE_COUNT - 1));
    const digits = Number(value.toPrecision(2));
    return Math.min(max, Math.max(min, integer ? Math.round(digits) : digits));
  });
  return [...new Set(values)];
}

/**
 * Reads the values that the user has typed for a knob.
 * @returns the axis, or one sentence about the error
 */
export function parseAxisField(target: string, values: string): { axis: Axis } | { problem: string } {
  const spec = knobSpec(useLab.getState(), { target });
  const parsed = parseAxis(`${target}=${values}`, spec && ((_, word) => typedValue(spec, word)));
  return parsed.ok ? { axis: parsed.value } : { problem: parsed.problem };
}

/** The reason why a sweep of this size is not possible, in one sentence; null when it is. */
export function sizeErrorOf({ axes, seeds, untilSec }: SweepSettings): string | null {
  const runs = axes.reduce((count, { values }) => count * values.length, seeds);
  if (!Number.isInteger(seeds) || seeds < 1)
    return 'A point needs at least one seed: give a whole number from 1.';
  if (!(untilSec > 0)) return 'Each run must last longer than 0 seconds.';
  if (runs > MAX_RUNS) {
    return `The sweep has ${runs} runs, but the page makes at most ${MAX_RUNS}: use fewer values or seeds, or the command line.`;
  }
  return null;
}

/** Starts a sweep of the current run. The varied settings hold throughout each of its runs. */
export async function startSweep(settings: SweepSettings): Promise<void> {
  const { spec, log, lab, labId } = useLab.getState();
  if (!spec || !log || !lab) return;
  const currentSpec = { ...spec, log };
  const { scope, figures: signals } = availableSignals();
  const plan = {
    ...sweepPlanFor(
      currentSpec,
      settings.axes,
      [1, settings.seeds],
      Math.round(settings.untilSec * US_PER_S),
    ),
    scope,
  };
  const results: (readonly number[] | null)[] = Array.from({ length: runCount(plan) }, () => null);
  const sweep: Sweep = {
    labId,
    spec: currentSpec,
    plan,
    figures: [...signals, ...figuresOf(lab.charts)],
    results: [],
    done: 0,
  };
  let done = 0;
  let publishedAtMs = -Infinity;
  const publish = (): void => {
    publishedAtMs = performance.now();
    useSweep.setState({ sweep: { ...sweep, results: [...results], done } });
  };
  useSweep.setState({ running: true });
  publish();
  await runSweeps([
    {
      plan,
      charts: lab.charts,
      lines: [],
      take: (result, runIndex) => {
        results[runIndex] = valuesOf(signals, result);
        done++;
        if (performance.now() - publishedAtMs > PUBLISH_EVERY_MS) publish();
      },
    },
  ]);
  // Meanwhile the user has opened another lab or started another sweep.
  if (useSweep.getState().sweep?.plan !== plan) return;
  publish();
  useSweep.setState({ running: false });
}

export function stopSweep(): void {
  cancelSweeps();
  useSweep.setState({ running: false });
}

/** A point of a sweep: its knobs, and the spread of a figure over the seeds made so far. */
export interface SweepPoint {
  number: number;
  values: readonly ParamValue[];
  spread: SampleStatistics;
}

/** The figure that is shown first: p99, since the median hides a fault that slows only some requests. */
export function defaultFigure({ figures }: Pick<Sweep, 'figures'>): number {
  return Math.max(
    0,
    figures.findIndex((figure) => 'signal' in figure && figure.signal === 'p99Ms'),
  );
}

/**
 * All points of a sweep with the spread of one figure. The options of a single choice are sorted by it: from the lowest,
 * unless more is better.
 */
export function pointsOf(
  { plan, results, figures }: Pick<Sweep, 'plan' | 'results' | 'figures'>,
  figure: number,
): SweepPoint[] {
  const seeds = seedCount(plan);
  const points = Array.from({ length: pointCount(plan) }, (_, number) => {
    const runs = results.slice(number * seeds, (number + 1) * seeds);
    const varied = variedKnobsAt(plan, number);
    return {
      number,
      values: plan.axes.map(({ target }) => varied[target] ?? ''),
      spread: sampleStatistics(runs.flatMap((values) => (values ? [values[figure] ?? NaN] : []))),
    };
  });
  if (plan.axes.length > 1 || typeof points[0]?.values[0] === 'number') return points;
  const shown = figures[figure];
  const sign = shown && 'better' in shown && shown.better === 'more' ? -1 : 1;
  const rankOf = ({ spread }: SweepPoint): number =>
    spread.count > 0 ? sign * spread.mean : Number.MAX_VALUE;
  return points.sort((a, b) => rankOf(a) - rankOf(b));
}

/** Opens the first run of a point from its start. Undo returns to the previous run. */
export async function openPoint({ spec, plan, labId }: Sweep, point: number): Promise<void> {
  if (useLab.getState().labId !== labId) return;
  const { seed } = runAt(plan, point * seedCount(plan));
  const varied = variedKnobsAt(plan, point);
  const knobs = { ...plan.knobs, ...varied };
  const knobsText = Object.entries(varied)
    .map(([target, value]) => `${target} ${String(value)}`)
    .join(', ');
  const start = { spec: { ...spec, knobs, seed, log: createLog(plan.inputs) } };
  if (!(await controller.openUndoable(`open ${knobsText}`, start))) return;
  notify(`Opened: ${knobsText}, seed ${seed}. Undo takes you back.`, 'calm', undefined, 'sweep');
}

/** The rows of the sweep for a CSV file: one row per run, one column per knob and figure. */
export function sweepRows({ plan, figures, results }: Sweep): string[][] {
  const names = figures.map(
    ({ chart, label, unit }) => `${chart}: ${label}${unit === '' ? '' : ` (${unit})`}`,
  );
  const head = [...plan.axes.map(({ target }) => target), 'seed', ...names];
  const rows = results.flatMap((values, run) => {
    if (!values) return [];
    const { point, seed } = runAt(plan, run);
    const varied = variedKnobsAt(plan, point);
    return [
      [
        ...plan.axes.map(({ target }) => String(varied[target] ?? '')),
        String(seed),
        ...values.map((value) => (Number.isFinite(value) ? String(value) : 'unknown')),
      ],
    ];
  });
  return [head, ...rows];
}

export function forgetSweep(): void {
  useSweep.setState({ sweep: null });
}
