/** The requests that a chart leads to, like exemplars in Grafana: one for each window that has any. */
import type { FollowQuery, Signals } from '../../protocol/messages';
import { formatLatency } from '../../scenario/text/signal-format';
import { pixelOf, type Range } from './time-axis';
import type { Box } from './labels';

export interface Exemplar extends Range {
  exemplar: Extract<FollowQuery, Range>['exemplar'];
  /** Its place on the y axis: a latency, or the top of a bar. */
  value: number;
  /** The highest of a chart is its peak: a latency, or a rate of errors. */
  rank: number;
}

export interface Exemplars {
  ofWindows: Exemplar[];
  /** The peak in view, which is always marked. */
  peak: Exemplar | undefined;
  /** That of the chart's button. It may have scrolled out, if it came after the latest fault. */
  worst: Exemplar | undefined;
}

export function slowestOf(
  { fromUs, toUs, maxMs, waitingMs }: Signals,
  isStuck: boolean,
): Exemplar | undefined {
  const isPending = isStuck && waitingMs > (maxMs || 0);
  const value = isPending ? waitingMs : maxMs;
  if (Number.isNaN(value)) return undefined;
  return { exemplar: isPending ? 'pending' : 'slowest', fromUs, toUs, value, rank: value };
}

export function failedOf({ fromUs, toUs, errors, throughput }: Signals): Exemplar | undefined {
  return errors > 0
    ? { exemplar: 'failed', fromUs, toUs, value: throughput + errors, rank: errors }
    : undefined;
}

export function exemplarsOf(
  { windows, scrolledOut }: { windows: readonly Signals[]; scrolledOut?: Signals },
  exemplarOf: (window: Signals) => Exemplar | undefined,
): Exemplars {
  const ofWindows = windows.flatMap((window) => exemplarOf(window) ?? []);
  const peak = ofWindows.toSorted((a, b) => b.rank - a.rank).at(0);
  const earlier = scrolledOut && exemplarOf(scrolledOut);
  return { ofWindows, peak, worst: earlier && earlier.rank > (peak?.rank ?? -1) ? earlier : peak };
}

export function exemplarAt(exemplars: Exemplars | undefined, us: number): Exemplar | undefined {
  return exemplars?.ofWindows.find(({ fromUs, toUs }) => fromUs <= us && us < toUs);
}

/** The centre of a diamond in pixels. @param top the maximum of the y axis, which the slowest request may exceed */
export function diamondAt(
  { fromUs, toUs, value }: Exemplar,
  plot: Box,
  range: Range,
  top: number,
): Pick<Box, 'x' | 'y'> {
  return {
    x: plot.x + Math.min(plot.width, Math.max(0, pixelOf(range, plot.width, (fromUs + toUs) / 2))),
    y: plot.y + plot.height * (1 - Math.min(1, value / top)),
  };
}

export function followLabel({ exemplar }: Exemplar): string {
  return exemplar === 'failed' ? 'Follow a failure' : 'Follow slowest';
}

/** The label with the latency, which the chart does not plot. */
export function followHint(one: Exemplar): string {
  return one.exemplar === 'failed' ? followLabel(one) : `${followLabel(one)}: ${formatLatency(one.value)}`;
}
