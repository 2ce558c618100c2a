/** Chooses the display unit of charts and sweep results. */
import type { SweepFigure } from '../../run/shared/sweep/figures';
import type { ChartSpec } from '../../scenario/lab/chart-spec';

/** The display unit of a chart. Fractions are shown as percentages. */
export function displayUnit(spec: ChartSpec): string {
  return isFractionChart(spec) ? '%' : spec.unit;
}

/** The display unit of a whole-run metric, and the factor that converts its values to that unit. */
export function unitOfFigure(
  figure: SweepFigure,
  charts: readonly ChartSpec[],
): { unit: string; factor: number } {
  const chart = 'series' in figure ? charts.find(({ title }) => title === figure.chart) : undefined;
  const isPercent = chart ? isFractionChart(chart) : 'signal' in figure && figure.unit === '';
  return isPercent ? { unit: '%', factor: 100 } : { unit: figure.unit, factor: 1 };
}

/** Tells whether the values of a chart are shares of 1, which are shown as percentages. */
export function isFractionChart({ unit, series }: ChartSpec): boolean {
  return (unit === '' || unit === '%') && series.every(({ stat }) => stat === 'share' || stat === 'ratio');
}
