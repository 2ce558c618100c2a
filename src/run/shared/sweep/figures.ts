/**
 * The numbers by which a sweep compares runs: the standard signals, and one value for each line of the lab's charts.
 */
import type { SignalFigure } from '../../../scenario/lab/signal-figures';
import { isLevel, type ChartSeries, type ChartSpec } from '../../../scenario/lab/chart-spec';
import type { Signals } from '../../metrics/signals';
import type { RunSummary } from '../../metrics/view';

/** One number for a whole run, without the warm-up. */
export type SweepFigure = LineFigure | SignalFigure;

export interface LineFigure {
  /** Title of the chart it belongs to. */
  chart: string;
  unit: string;
  label: string;
  series: ChartSeries;
}

/** For a line that plots a gauge: the summary field that represents the whole run, and the suffix of its label. */
const WHOLE_RUN_STAT = {
  last: { field: 'last', words: ', at the end' },
  highest: { field: 'mean', words: ', mean' },
  lowest: { field: 'mean', words: ', mean' },
} as const;

/** The figures of some charts. Per-member lines are left out, because a group's members can differ between runs. */
export function figuresOf(charts: readonly ChartSpec[]): LineFigure[] {
  return charts.flatMap(({ title, unit, series }) =>
    series
      .filter(({ of }) => of === undefined)
      .map((one) => {
        const suffix = isLevel(one.stat) ? WHOLE_RUN_STAT[one.stat].words : '';
        return { chart: title, unit, label: one.label + suffix, series: one };
      }),
  );
}

/** The value of a figure in a run; NaN when there was nothing to measure. */
export function figureValue(
  figure: SweepFigure,
  { metrics }: Pick<RunSummary, 'metrics'>,
  signals?: Signals,
): number {
  if ('signal' in figure) return signals?.[figure.signal] ?? NaN;
  const { series } = figure;
  const { stat, over = '' } = series;
  const names = typeof series.metric === 'string' ? [series.metric] : series.metric;
  const sum = (of: readonly string[], field: string, fallback: number): number =>
    of.reduce((total, name) => total + fieldOf(metrics, name, field, fallback), 0);
  if (stat === 'ratio') {
    const all = sum([over], 'count', 0);
    return all > 0 ? sum(names, 'count', 0) / all : NaN;
  }
  // The summary leaves out counters that are 0 and histograms without samples. The former have the value 0, the
  // latter have none.
  const isCounter = stat === 'rate' || stat === 'count';
  return sum(names, isLevel(stat) ? WHOLE_RUN_STAT[stat].field : stat, isCounter ? 0 : NaN);
}

function fieldOf(metrics: RunSummary['metrics'], name: string, field: string, fallback: number): number {
  if (!Object.hasOwn(metrics, name)) return fallback;
  const values: Readonly<Record<string, number>> = { ...metrics[name] };
  return Object.hasOwn(values, field) ? values[field] : fallback;
}
