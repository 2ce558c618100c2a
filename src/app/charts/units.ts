import type { SweepFigure } from '../../run/sweep/figures';
import type { ChartSpec } from '../../scenario/types';

/** The unit in which a chart shows its values: shares as percentages. */
export function shownUnit(spec: ChartSpec): string {
  return isShare(spec) ? '%' : spec.unit;
}

/** The same for a figure of the whole run, and the factor that leads to it. */
export function unitOfFigure(
  figure: SweepFigure,
  charts: readonly ChartSpec[],
): { unit: string; factor: number } {
  const chart = 'series' in figure ? charts.find(({ title }) => title === figure.chart) : undefined;
  const isPercent = chart ? isShare(chart) : 'signal' in figure && figure.unit === '';
  return isPercent ? { unit: '%', factor: 100 } : { unit: figure.unit, factor: 1 };
}

/** Tells whether the values of a chart are shares of 1, which are shown as percentages. */
export function isShare({ unit, series }: ChartSpec): boolean {
  return (unit === '' || unit === '%') && series.every(({ stat }) => stat === 'share' || stat === 'ratio');
}
