/** The data and helpers that the plots and the table of a sweep share. */
import { titleOf, valueWords } from '../comparison/knob-differences';
import type { Point, Sweep } from './sweeps';
import { useLab } from '../../state/run/store';

/** A sweep, with the statistics and the format of the metric that is plotted. */
export interface SweepView {
  sweep: Sweep;
  points: readonly Point[];
  /** The name and unit of the figure. */
  title: string;
  unit: string;
  /** The factor for displayed values. */
  factor: number;
}

/** The knobs of a point in words. */
export function pointWords({ plan }: Sweep, { values }: Point): string {
  const state = useLab.getState();
  return plan.axes
    .map(({ target }, i) => `${titleOf(state, target)} ${valueWords(state, target, values[i] ?? '')}`)
    .join(', ');
}

/** The range of the value axis. It covers the 5th to 95th percentile of every point. */
export function extentOf({ points, factor }: SweepView) {
  const made = points.map(({ spread }) => spread).filter(({ count }) => count > 0);
  const reach = made.length > 0 ? made.flatMap(({ p5, p95 }) => [p5 * factor, p95 * factor]) : [0, 1];
  return { min: Math.min(...reach), max: Math.max(...reach), top: 0, log: false };
}
