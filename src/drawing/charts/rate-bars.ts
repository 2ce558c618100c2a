/** Plots a running total as its growth per second, which shows when it grew and is zero again once it has stopped. */
import { US_PER_S } from '../../kernel/shared/time';
import type { LessonChartData } from '../../protocol/messages';
import type { Ink } from '../pens/colours';
import type { Chart, Point, Series } from './chart';
import { bars, pointsFromPairs } from './shapes';
import type { Range } from './time-axis';

export interface RateBars extends Pick<Chart, 'paleFromUs'> {
  series: Series[];
  /** The rate of each window, at its end. */
  points: Point[];
}

/** The bar of the incomplete window has what was counted so far, so it only grows. */
export function rateBars(data: LessonChartData, windows: readonly Range[], atUs: number, ink: Ink): RateBars {
  const totals = pointsFromPairs(data.points);
  const totalAt = (us: number): number =>
    totals.findLast((point) => point.us <= us)?.value ?? data.startValue ?? 0;
  const rateIn = ({ fromUs, toUs }: Range): number =>
    ((totalAt(toUs) - totalAt(fromUs)) * US_PER_S) / (toUs - fromUs);
  const points = bars(windows, (window) => ({ base: 0, value: rateIn(window) }));
  return {
    series: points.length > 0 ? [{ id: 'rate', ink, points, fill: 'solid' }] : [],
    points: windows.map((window) => ({ us: Math.min(window.toUs, atUs), value: rateIn(window) })),
    paleFromUs: windows.find(({ toUs }) => toUs > atUs)?.fromUs,
  };
}
