import type { ChartSpec } from '../../scenario/types';

/** The unit in which a chart shows its values: shares as percentages. */
export function shownUnit(spec: ChartSpec): string {
  return isShare(spec) ? '%' : spec.unit;
}

/** Tells whether the values of a chart are shares of 1, which are shown as percentages. */
export function isShare({ unit, series }: ChartSpec): boolean {
  return (unit === '' || unit === '%') && series.every(({ stat }) => stat === 'share' || stat === 'ratio');
}
