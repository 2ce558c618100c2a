/** Repeats the current run and the pinned run with many seeds, and computes the spread of their figures and lines. */
import { create } from 'zustand';
import type { ChartData, ChartRange, RunDescription, SweptRun } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import { sampleStatistics, type SampleStatistics } from '../../../run/shared/sweep/statistics';
import { rangeRequestFor, windowLengthsFor } from '../../../drawing/charts/ranges';
import type { SpreadBand } from '../../../drawing/charts/lab-chart';
import { availableSignals } from '../../charts/live/signal-figures';
import { showSpreads, useChartView } from '../../charts/live/view';
import { runSweeps, cancelSweeps, valuesOf, type SweepJob } from '../../state/run/sweeps';
import { NONE, useLab, type LabState } from '../../state/run/store';
import { sweepPlanFor } from './plan';

/** The results of many seeds. Figures are in the order of `comparisonRows`. */
export interface ManySeeds {
  /** The run from which the results come. They do not apply to any other run. */
  of: RunDescription | null;
  /** The inputs of that run, only for comparing by identity. */
  inputs: unknown;
  seeds: number;
  untilUs: number;
  /** The spread of each figure in the current run. */
  here: readonly SampleStatistics[];
  /** The same for the pinned baseline run; empty without one. */
  there: readonly SampleStatistics[];
  /** The difference between the pinned run and the current run, computed for each seed. */
  change: readonly SampleStatistics[];
}

interface ManySeedsState {
  /** The number of finished runs and of all runs; null while no runs are in progress. */
  progress: { done: number; total: number } | null;
  manySeeds: ManySeeds | null;
}

export const useManySeeds = create<ManySeedsState>(() => ({ progress: null, manySeeds: null }));

/** Tells whether the results belong to the current run with its current inputs. */
export function isOfThisRun(manySeeds: ManySeeds, { opened, log }: LabState): boolean {
  return manySeeds.of === opened && manySeeds.inputs === (log && currentBranch(log).inputs);
}

/** Repeats the current run with this number of seeds, up to its present length. */
export async function runManySeeds(seeds: number): Promise<void> {
  const state = useLab.getState();
  const { spec, log, opened, headUs, baseline, lab } = state;
  if (!spec || !log || !lab) return;
  const charts = lab.charts;
  const { scope, figures } = availableSignals();
  const steps = windowLengthsFor(useChartView.getState().zoom);
  const runs = { here: new Samples(seeds), there: new Samples(seeds) };
  const total = seeds * (baseline ? 2 : 1);
  let done = 0;
  const job = (samples: Samples, runSpec: typeof spec, ranges: readonly ChartRange[]): SweepJob => ({
    plan: { ...sweepPlanFor(runSpec, [], [1, seeds], headUs), scope },
    charts,
    lines: ranges,
    take: (result, runIndex) => {
      samples.record({ ...result, figures: valuesOf(figures, result) }, runIndex);
      useManySeeds.setState({ progress: { done: ++done, total } });
    },
  });
  useManySeeds.setState({ progress: { done, total }, manySeeds: null });
  const isComplete = await runSweeps([
    job(
      runs.here,
      { ...spec, log },
      steps.map((stepUs) => rangeRequestFor(stepUs, headUs)),
    ),
    ...(baseline ? [job(runs.there, baseline.spec, NONE)] : []),
  ]);
  const inputs = currentBranch(log).inputs;
  if (isComplete) showSpreads({ of: opened, inputs, steps: await runs.here.bands(steps) });
  useManySeeds.setState({
    progress: null,
    manySeeds: isComplete
      ? {
          of: opened,
          inputs,
          seeds,
          untilUs: headUs,
          here: runs.here.spreads(),
          there: runs.there.spreads(),
          change: baseline ? runs.here.changesFrom(runs.there) : NONE,
        }
      : null,
  });
}

/** Cancels the runs. */
export function stopManySeeds(): void {
  cancelSweeps();
  useManySeeds.setState({ progress: null });
}

/** The results of each seed. */
class Samples {
  private readonly runs: (SweptRun | null)[];

  constructor(seeds: number) {
    this.runs = Array.from({ length: seeds }, () => null);
  }

  record(result: SweptRun, runIndex: number): void {
    this.runs[runIndex] = result;
  }

  private get finished(): SweptRun[] {
    return this.runs.filter((run) => run !== null);
  }

  spreads(): SampleStatistics[] {
    const [first] = this.finished;
    return (first?.figures ?? []).map((_, i) =>
      sampleStatistics(this.finished.map(({ figures }) => figures[i] ?? NaN)),
    );
  }

  /** The changes for each seed, so that effects that both runs have in common cancel out. */
  changesFrom(other: Samples): SampleStatistics[] {
    const [first] = this.finished;
    return (first?.figures ?? []).map((_, i) =>
      sampleStatistics(
        this.runs.map((run, seed) => (run?.figures[i] ?? NaN) - (other.runs[seed]?.figures[i] ?? NaN)),
      ),
    );
  }

  /** The p5 to p95 bands of all charts, for each time step. Yields after each chart, to keep the page responsive. */
  async bands(steps: readonly number[]): Promise<Map<number, Record<string, SpreadBand[]>>> {
    const bands = new Map<number, Record<string, SpreadBand[]>>();
    for (const [step, stepUs] of steps.entries()) {
      const bandsByChart: Record<string, SpreadBand[]> = {};
      for (const [chart, { id }] of (this.finished[0]?.lines[step] ?? []).entries()) {
        bandsByChart[id] = bandsOf(this.finished.flatMap(({ lines }) => lines[step]?.[chart] ?? []));
        await new Promise((resolve) => setTimeout(resolve));
      }
      bands.set(stepUs, bandsByChart);
    }
    return bands;
  }
}

/** The bands of one chart's lines. All runs have points at the same times. */
function bandsOf(runs: readonly ChartData[]): SpreadBand[] {
  return (runs[0]?.lines ?? []).map(({ label, points }, line) => ({
    label,
    points: Array.from({ length: points.length / 2 }, (_, i) => {
      const values = runs.map((run) => run.lines[line]?.points[2 * i + 1] ?? NaN);
      const { p5, p95 } = sampleStatistics(values);
      return [points[2 * i] ?? 0, p5, p95] as const;
    }),
  }));
}
