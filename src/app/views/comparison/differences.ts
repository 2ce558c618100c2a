/** Compares the figures (summary statistics) of the current run with those of the pinned baseline run. */
import type { RunDescription, RunSummary, Signals } from '../../../protocol/messages';
import { figureValue, figuresOf, type SweepFigure } from '../../../run/shared/sweep/figures';
import type { SampleStatistics } from '../../../run/shared/sweep/statistics';
import type { SignalFigure } from '../../../scenario/lab/signal-figures';
import type { ChartSpec } from '../../../scenario/lab/chart-spec';
import { unitOfFigure } from '../../../drawing/charts/units';
import { formatReading } from '../../../drawing/charts/ticks';

/** The direction in which a figure improves. */
type BetterDirection = RunDescription['metrics'][number]['better'];

/** One figure of both runs. */
export interface ComparisonRow {
  /** The metric and statistic that the row compares. */
  figure: SweepFigure;
  /** The index among all figures. */
  index: number;
  unit: string;
  /** The factor for displayed values: shares are shown as percentages. */
  factor: number;
  better: BetterDirection;
  /** The value in the current run. */
  here: number;
  /** The value in the pinned run; NaN when no run is pinned. */
  there: number;
}

/** The measurements of a run up to its playhead. */
export interface RunMeasurements extends RunSummary {
  signals?: Signals;
}

/** A row for each signal, and for each figure of the charts. */
export function comparisonRows(
  signals: readonly SignalFigure[],
  charts: readonly ChartSpec[],
  metrics: readonly RunDescription['metrics'][number][],
  current: RunMeasurements,
  baseline: RunMeasurements | null,
): ComparisonRow[] {
  const directionByMetric = new Map(metrics.map(({ name, better }) => [name, better]));
  const betterDirectionOf = (figure: SweepFigure): BetterDirection =>
    'signal' in figure
      ? figure.better
      : (directionByMetric.get([figure.series.metric].flat()[0] ?? '') ?? 'neither');
  return [...signals, ...figuresOf(charts)].map((figure, index) => ({
    figure,
    index,
    ...unitOfFigure(figure, charts),
    better: betterDirectionOf(figure),
    here: figureValue(figure, current, current.signals),
    there: baseline ? figureValue(figure, baseline, baseline.signals) : NaN,
  }));
}

/** The change of a figure in words, and whether it is an improvement. */
export interface Change {
  /** The formatted change, such as `+12 ms, +8 %`. */
  words: string;
  /** Null when neither direction is better, or when nothing has changed. */
  verdict: 'better' | 'worse' | null;
}

/** A change by less than this share counts as no change. */
const EPSILON = 1e-9;

/** The change of a figure from the pinned run to the run on screen. */
export function changeOf({ here: current, there: baseline, better, factor, unit }: ComparisonRow): Change {
  const change = current - baseline;
  if (Number.isNaN(change)) return { words: '–', verdict: null };
  if (Math.abs(change) <= EPSILON * Math.max(Math.abs(current), Math.abs(baseline)))
    return { words: 'same', verdict: null };
  return {
    words: formatSigned(change * factor, unit) + formatRatio(current, baseline),
    verdict: verdictOf(change, better),
  };
}

function verdictOf(change: number, better: BetterDirection): Change['verdict'] {
  if (better === 'neither' || change === 0) return null;
  return change > 0 === (better === 'more') ? 'better' : 'worse';
}

/** The change as a factor or a percentage; empty where this is not meaningful. */
function formatRatio(current: number, baseline: number): string {
  if (!(baseline > 0) || current < 0) return '';
  const ratio = current / baseline;
  if (ratio >= 2) return `, ×${formatReading(ratio, '')}`;
  const percent = Math.round((ratio - 1) * 1000) / 10;
  return percent === 0 ? '' : `, ${formatSigned(percent, '%')}`;
}

function formatSigned(value: number, unit: string): string {
  return `${value > 0 ? '+' : '−'}${formatReading(Math.abs(value), unit)}`;
}

/** Whether a change, measured over many seeds, exceeds its margin of error, and in which direction. */
export function evidenceOf(
  { mean, margin, count }: SampleStatistics,
  { better, factor, unit }: ComparisonRow,
): Change & { evidence: string } {
  if (count < 2) return { words: '–', verdict: null, evidence: 'too few seeds' };
  if (mean === 0 && margin === 0) return { words: '0', verdict: null, evidence: 'the same in all seeds' };
  const verdict = verdictOf(mean, better);
  const words = `${formatSigned(mean * factor, unit)} ±${formatReading(margin * factor, unit)}`;
  if (Math.abs(mean) <= margin) return { words, verdict: null, evidence: 'may be noise' };
  return { words, verdict, evidence: verdict ? `clearly ${verdict}` : 'clear change' };
}
