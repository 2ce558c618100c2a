/** The data and helpers that the plots and the table of a sweep share. */
import { knobTitle, formatKnobValue } from '../comparison/knob-differences';
import type { SweepPoint, Sweep } from './sweeps';
import { useLab } from '../../state/run/store';

/** A sweep, with the statistics and the format of the metric that is plotted. */
export interface SweepView {
  sweep: Sweep;
  points: readonly SweepPoint[];
  /** The name and unit of the figure. */
  title: string;
  unit: string;
  /** The factor for displayed values. */
  factor: number;
}

/** The knobs of a point in words. */
export function describePoint({ plan }: Sweep, { values }: SweepPoint): string {
  const state = useLab.getState();
  return plan.axes
    .map(({ target }, i) => `${knobTitle(state, target)} ${formatKnobValue(state, target, values[i] ?? '')}`)
    .join(', ');
}

/** The range of the value axis. It covers the 5th to 95th percentile of every point. */
export function extentOf({ points, factor }: SweepView) {
  const withResults = points.map(({ spread }) => spread).filter(({ count }) => count > 0);
  const bounds =
    withResults.length > 0 ? withResults.flatMap(({ p5, p95 }) => [p5 * factor, p95 * factor]) : [0, 1];
  return { min: Math.min(...bounds), max: Math.max(...bounds), top: 0, log: false };
}
