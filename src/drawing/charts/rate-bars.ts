/** Plots a running total as its growth per second, which shows when it grew and is zero again once it has stopped. */
import { sum } from '../../kernel/shared/numbers';
import { US_PER_S } from '../../kernel/shared/time';
import type { LessonChartData } from '../../protocol/messages';
import type { Ink } from '../pens/colours';
import type { Chart, Point, Series } from './chart';
import { anchorsOf, bars, pointsFromPairs } from './shapes';
import type { Range } from './time-axis';

export interface RateBars extends Pick<Chart, 'paleFromUs'> {
  series: Series[];
  /** The rate of each window, at its end. */
  points: Point[];
}

/** What the healthy system did before the total began. Without it, the fault would seem to be the cause of all. */
function earlierBars({ uncounted = [], sinceUs }: LessonChartData, windows: readonly Range[]): Series[] {
  const counts = pointsFromPairs(uncounted);
  const rateIn = ({ fromUs, toUs }: Range): number =>
    (sum(counts.filter(({ us }) => us > fromUs && us <= toUs).map(({ value }) => value)) * US_PER_S) /
    (toUs - fromUs);
  const earlier = windows.filter((window) => window.toUs <= sinceUs && rateIn(window) > 0);
  if (earlier.length === 0) return [];
  const points = bars(earlier, (window) => ({ base: 0, value: rateIn(window) }));
  const label = { text: 'before', anchors: anchorsOf(earlier, rateIn), isOptional: true };
  return [{ id: 'before', ink: 'ink3', points, fill: 'solid', label }];
}

/** The bar of the incomplete window has what was counted so far, so it only grows. */
export function rateBars(data: LessonChartData, windows: readonly Range[], atUs: number, ink: Ink): RateBars {
  const totals = pointsFromPairs(data.points);
  const totalAt = (us: number): number =>
    totals.findLast((point) => point.us <= us)?.value ?? data.startValue ?? 0;
  const rateIn = ({ fromUs, toUs }: Range): number =>
    ((totalAt(toUs) - totalAt(fromUs)) * US_PER_S) / (toUs - fromUs);
  const points = bars(windows, (window) => ({ base: 0, value: rateIn(window) }));
  const own: Series[] = points.length > 0 ? [{ id: 'rate', ink, points, fill: 'solid' }] : [];
  return {
    series: [...earlierBars(data, windows), ...own],
    points: windows.map((window) => ({ us: Math.min(window.toUs, atUs), value: rateIn(window) })),
    paleFromUs: windows.find(({ toUs }) => toUs > atUs)?.fromUs,
  };
}
