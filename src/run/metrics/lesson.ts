/**
 * Computes the time series of the lesson chart, which plots the figure that a lab is about: a running total, a gauge,
 * or a statistic of a histogram.
 */
import type { Model } from '../../kernel/model';
import { isSentRequest } from '../../kernel/shared/sent-request';
import { valueAt } from '../../kernel/metrics/sparse';
import { US_PER_S } from '../../kernel/shared/time';
import type { Counted } from '../../scenario/lab/lesson';
import { victimOf, type SignalScope } from '../../scenario/lab/signals';
import { totalsSince, type ReplayableRun } from './exact-count';
import { isHistogram, measure } from './measure';
import { DERIVED_METRICS, requireMetrics, lookUpMetric } from './metrics-of';
import { signalSourcesOf } from './scope';
import { countIn, endCounters, ERROR_REASONS, storedWindows, type Span } from './signals';

export interface LessonChartRequest {
  /** Null for failed requests. `factor` scales a quotient. */
  figure: (Pick<Counted, 'metric' | 'stat' | 'per'> & { factor?: number }) | null;
  /** The time at which the lesson step was started. Without it, the figure counts from the first input. */
  pressUs?: number;
  /** A pattern of counters that show when the step's fault takes effect, where that is later than its input. */
  acts?: string;
}

export interface LessonChartData {
  /** The time from which the figure counts. */
  sinceUs: number;
  /** Pairs of microseconds and values. */
  points: number[];
  /** The value at the playhead. */
  value: number;
  /** Only for a running total: its value at the start of the range. */
  startValue?: number;
  /** Only for a running total: pairs of a window's end and its count, for the part of the range before `sinceUs`. */
  uncounted?: number[];
}

const MAX_HISTOGRAM_POINTS = 40;

/** The time of the first input that is not muted; Infinity when there is none. */
export function firstInputUs({ branch }: ReplayableRun): number {
  return branch.inputs
    .filter((input) => !input.muted && !isSentRequest(input))
    .reduce((first, { atUs }) => Math.min(first, atUs), Infinity);
}

/**
 * For each counter that matches a pattern: its node, and the start of the first window since `sinceUs` with a count.
 */
export function firstCountTimes(
  run: ReplayableRun,
  pattern: string,
  sinceUs: number,
): { node: string; us: number }[] {
  const windows = storedWindows(run, sinceUs);
  return requireMetrics(run.model, pattern).flatMap((name) => {
    const first = windows.find(({ counters }) => valueAt(counters, lookUpMetric(run.model, name).index) > 0);
    return first ? { node: name.split('.')[0], us: Math.max(sinceUs, first.fromUs) } : [];
  });
}

export function lessonChartData(
  run: ReplayableRun,
  scope: SignalScope,
  request: LessonChartRequest,
  range: Span,
): LessonChartData {
  const { model, playheadUs } = run;
  const firstUs = firstInputUs(run);
  // An action becomes an input one microsecond after the playhead.
  const sinceUs =
    request.pressUs === undefined ? (firstUs <= playheadUs + 1 ? firstUs : 0) : request.pressUs + 1;
  const { metric = 'errorsPerSec', stat = 'count', per, factor = 1 } = request.figure ?? {};
  if (per !== undefined) {
    const totalOf = (pattern: string): LessonChartData =>
      runningTotal(run, countersOf(model, pattern), sinceUs, range);
    return quotientOf(totalOf(metric), totalOf(per), factor);
  }
  if (metric === 'errorsPerSec' || victimOf(metric) !== '')
    return runningTotal(run, endCounters(signalSourcesOf(model, scope), ERROR_REASONS), sinceUs, range);
  if (stat === 'count' || stat === 'broken')
    return runningTotal(run, countersOf(model, metric), sinceUs, range);
  const names = requireMetrics(model, metric);
  if (!isHistogram(run, names)) return { sinceUs, ...gaugeSeries(run, names, range) };
  const stepUs = US_PER_S * Math.ceil((range.toUs - range.fromUs) / US_PER_S / MAX_HISTOGRAM_POINTS);
  const at = (us: number): number => measure(run, stat, names, us <= sinceUs ? us - stepUs : sinceUs, us);
  const endUs = Math.min(range.toUs, playheadUs);
  const points: number[] = [];
  for (let us = Math.ceil(range.fromUs / stepUs) * stepUs; us < endUs; us += stepUs) points.push(us, at(us));
  return { sinceUs, points: [...points, endUs, at(endUs)], value: at(playheadUs) };
}

/**
 * Only an event closes a window, so in an idle system the last one reaches up to the playhead. Its change happened before
 * it was due to close, and the curve is flat from then on.
 */
export function flatWhileIdle<P extends { us: number }>({ sim }: ReplayableRun, points: P[]): P[] {
  const { closesAtUs } = sim.world.metrics;
  const last = points[points.length - 1];
  const isIdle = last.us > closesAtUs && (points.at(-2)?.us ?? 0) < closesAtUs;
  return isIdle ? points.toSpliced(-1, 0, { ...last, us: closesAtUs }) : points;
}

export function runningTotal(
  run: ReplayableRun,
  counters: number[],
  sinceUs: number,
  range: Span,
): LessonChartData {
  const totals = flatWhileIdle(run, [{ us: sinceUs, total: 0 }, ...totalsSince(run, counters, sinceUs)]);
  const inRange = totals.filter(({ us }) => us >= range.fromUs && us <= range.toUs);
  return {
    sinceUs,
    points: inRange.flatMap(({ us, total }) => [us, total]),
    value: totals[totals.length - 1].total,
    startValue: totals.findLast(({ us }) => us <= range.fromUs)?.total ?? 0,
    uncounted: (range.fromUs < sinceUs ? storedWindows(run, range.fromUs) : [])
      .filter(({ toUs }) => toUs <= sinceUs)
      .flatMap((window) => [window.toUs, countIn([window], counters)]),
  };
}

/** The indices of the counters that match a pattern, with the errors of all clients for `errorsPerSec`. */
function countersOf(model: Model, pattern: string): number[] {
  return requireMetrics(model, pattern)
    .flatMap((name) => (name === 'errorsPerSec' ? DERIVED_METRICS[name].plus : name))
    .map((name) => lookUpMetric(model, name).index);
}

/** Both totals have their points at the same times. Before the divisor has counted, there is no value. */
function quotientOf(total: LessonChartData, divisor: LessonChartData, factor: number): LessonChartData {
  const divide = (a: number, b: number): number => (b > 0 ? (factor * a) / b : NaN);
  return {
    sinceUs: total.sinceUs,
    points: total.points.map((one, i) => (i % 2 === 0 ? one : divide(one, divisor.points[i]))),
    value: divide(total.value, divisor.value),
  };
}

/** The time series of the sum of some gauges. */
function gaugeSeries(run: ReplayableRun, names: string[], range: Span): Omit<LessonChartData, 'sinceUs'> {
  const indices = names.map((name) => lookUpMetric(run.model, name).index);
  const points = storedWindows(run, range.fromUs - 1).map(({ toUs, ends }) => ({
    us: toUs,
    level: indices.reduce((sum, i) => sum + valueAt(ends, i), 0),
  }));
  return {
    points: flatWhileIdle(run, points).flatMap(({ us, level }) => (us <= range.toUs ? [us, level] : [])),
    value: points[points.length - 1].level,
  };
}
