/**
 * Chooses the top of each y axis. A chart is built with the axis that fits its data. While a run plays, refitting would
 * make a rising curve drop back again and again, so an axis is kept from row to row.
 */
import { PLAIN_GRID } from '../../scenario/lab/signals';
import type { Range } from './time-axis';
import type { Chart, Frame, Point, Series } from './chart';

const ROUND_MULTIPLES = [1, 1.5, 2, 3, 4, 5, 6, 8, 10];
/** Leaves room for a label above the highest value. */
const HEADROOM = 1.1;
const MIN_GROWTH = 3;
/** While playing, an axis shrinks after the data have used less than `share` of it for this long. */
const SHRINK = { share: 0.2, afterMs: 5_000, headroom: 1.5 };
/** After a jump or a zoom, a chart keeps its axis if the data use this share of it. */
const MIN_KEPT_SHARE = 0.5;

function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  const multiple = ROUND_MULTIPLES.find((one) => one * power >= value * (1 - 1e-9)) ?? 10;
  return Number((multiple * power).toPrecision(2));
}

function peakOf(series: readonly Series[], { fromUs, toUs }: Range): number {
  let peak = 0;
  for (const { points } of series)
    for (const { us, value } of points) if (value > peak && us >= fromUs && us <= toUs) peak = value;
  return peak;
}

/** The highest value of the series in a time range, and a round top that covers it and is at least `minimum`. */
export function fitAxis(
  series: readonly Series[],
  range: Range,
  minimum: number,
): { peak: number; top: number } {
  const peak = peakOf(series, range);
  return { peak, top: peak * HEADROOM <= minimum ? minimum : roundUp(peak * HEADROOM) };
}

/** A series that runs along the top of the axis wherever it is higher. Its label then says so. */
export function cutOff(series: Series, top: number): Series {
  const uncut = series.uncut ?? series;
  const cut = (points: readonly Point[]): Point[] =>
    points.map((point) => (point.value > top ? { ...point, value: top } : point));
  const note = uncut.points.some(({ value }) => value > top) ? ', off scale' : '';
  const label = uncut.label && {
    ...uncut.label,
    text: uncut.label.text + note,
    anchors: cut(uncut.label.anchors),
  };
  return { ...uncut, uncut, points: cut(uncut.points), label };
}

export function withTop(chart: Chart, top: number): Chart {
  return { ...chart, top, series: chart.series.map((one) => (one.uncut ? cutOff(one, top) : one)) };
}

/** The axes that are known in advance, such as those of a lesson step. With another title, a chart has another axis. */
export type FixedAxes = readonly Pick<Chart, 'id' | 'title' | 'top'>[];

/**
 * The chart with a fixed axis. The incomplete window can exceed the values that it ends with, so it is cut off at the
 * top. Returns null if the axis is unknown, or too low for complete data.
 */
export function withFixedAxis(chart: Chart, frame: Frame, fixed: FixedAxes): Chart | null {
  const tops = fixed.flatMap(({ id, title, top }) => (id === chart.id && title === chart.title ? top : []));
  if (tops.length === 0 || chart.peak === undefined) return null;
  const top = Math.max(...tops);
  if (chart.peak <= top) return withTop(chart, top);
  const toUs = Math.min(frame.range.toUs, (chart.paleFromUs ?? frame.playheadUs - PLAIN_GRID.windowUs) - 1);
  if (peakOf(chart.series, { ...frame.range, toUs }) > top) return null;
  const series = chart.series.map((one) => ({
    ...one,
    points: one.points.map((point) => (point.value > top ? { ...point, value: top } : point)),
  }));
  return { ...chart, top, series };
}

export interface ShownAxis {
  chart: Chart;
  frame: Frame;
  /** The real time since which the data have used little of the axis. */
  lowSinceMs?: number;
}

function isSeekOrZoom(before: Frame, now: Frame): boolean {
  const lengthOf = ({ range }: Frame): number => range.toUs - range.fromUs;
  return now.playheadUs < before.playheadUs || lengthOf(now) < lengthOf(before);
}

/** @param nowMs the real time */
export function nextAxis(
  { title, peak, top: fitted }: Chart,
  frame: Frame,
  shown: ShownAxis | undefined,
  nowMs: number,
): { top: number; lowSinceMs?: number } {
  if (peak === undefined || shown?.chart.title !== title) return { top: fitted };
  const { top } = shown.chart;
  if (isSeekOrZoom(shown.frame, frame))
    return { top: peak <= top && peak >= MIN_KEPT_SHARE * top ? top : fitted };
  if (peak > top) return { top: Math.max(fitted, roundUp(MIN_GROWTH * top)) };
  if (peak >= SHRINK.share * top || MIN_GROWTH * fitted > top) return { top };
  const lowSinceMs = shown.lowSinceMs ?? nowMs;
  if (nowMs - lowSinceMs < SHRINK.afterMs) return { top, lowSinceMs };
  return { top: SHRINK.headroom * peak > fitted ? roundUp(SHRINK.headroom * peak) : fitted };
}
