/** The time range that the charts show. Times are microseconds of simulated time. */
import { gridAt, PLAIN_GRID, windowStart } from '../../scenario/lab/signals';
import { stepOf, type Range } from './time-axis';
import { stepAt, type Subject } from './subject';

const US_PER_S = 1_000_000;
const FREE_PLAY_US = 15 * US_PER_S;
/** The shorter range, used at the start of a run and while the user steps through events. */
const SHORT_US = 4 * US_PER_S;
/** How much time before a lesson step's action is shown. Halved for a step that is no longer than this. */
const LEAD_US = 2 * US_PER_S;
const FORECAST = { pastUs: 10 * US_PER_S, aheadUs: 20 * US_PER_S };
const MIN_END_US = 20 * US_PER_S;
const MIN_RANGE_US = US_PER_S;

/**
 * The default range. During a lesson step it runs from just before the action to the outcome. Otherwise it covers the
 * most recent seconds, up to the end of the current window.
 */
export function rangeAt(subject: Subject, playheadUs: number, isStepping = false): Range {
  const step = stepAt(subject, playheadUs);
  const grid = gridAt(step?.grid, playheadUs);
  const endUs = windowStart(grid, playheadUs - 1) + grid.windowUs;
  if (step) {
    const { toldUs, now } = step.staged;
    const fromUs = Math.max(0, grid.originUs - (toldUs - now.atUs <= LEAD_US ? LEAD_US / 2 : LEAD_US));
    if (playheadUs >= fromUs) return { fromUs, toUs: playheadUs <= toldUs ? toldUs : endUs };
  }
  const toUs = Math.max(SHORT_US, endUs);
  return { fromUs: Math.max(0, toUs - (isStepping ? SHORT_US : FREE_PLAY_US)), toUs };
}

/** The range itself if it contains a period. Otherwise one around the period, as long as the range if that is enough. */
export function rangeContaining(range: Range, period: Range): Range {
  if (period.fromUs >= range.fromUs && period.toUs <= range.toUs) return range;
  const width = Math.max(range.toUs - range.fromUs, period.toUs - period.fromUs + 2 * US_PER_S);
  const fromUs = Math.max(0, windowStart(PLAIN_GRID, (period.fromUs + period.toUs - width) / 2));
  return { fromUs, toUs: fromUs + Math.ceil(width / US_PER_S) * US_PER_S };
}

export function forecastRange(playheadUs: number): Range {
  const nowUs = windowStart(PLAIN_GRID, playheadUs - 1) + PLAIN_GRID.windowUs;
  return { fromUs: Math.max(0, nowUs - FORECAST.pastUs), toUs: nowUs + FORECAST.aheadUs };
}

/** The range between two times in any order. It lies inside the run and has at least the shortest length. */
export function rangeBetween(aUs: number, bUs: number, headUs: number): Range {
  const [low, high] = aUs < bUs ? [aUs, bUs] : [bUs, aUs];
  const width = Math.max(MIN_RANGE_US, high - low);
  return fitIntoRun((low + high - width) / 2, width, headUs);
}

/** A range that is longer or shorter by a factor, while one time keeps its position. */
export function zoomBy(range: Range, centreUs: number, factor: number, headUs: number): Range {
  const width = range.toUs - range.fromUs;
  const zoomedWidth = Math.max(MIN_RANGE_US, width * factor);
  const fraction = (centreUs - range.fromUs) / width;
  return fitIntoRun(centreUs - fraction * zoomedWidth, zoomedWidth, headUs);
}

function fitIntoRun(fromUs: number, widthUs: number, headUs: number): Range {
  const endUs = Math.max(headUs, MIN_END_US);
  const width = Math.min(widthUs, endUs);
  const from = Math.round(Math.min(Math.max(0, fromUs), endUs - width));
  return { fromUs: from, toUs: Math.round(from + width) };
}

/** The time in a range that is nearest to a given time. */
export function clampTo(range: Range, us: number): number {
  return Math.min(range.toUs, Math.max(range.fromUs, us));
}

/** The maximum number of points to request. For a longer run, only its last part is covered. */
const MAX_POINTS = 600;

/** The window lengths that the charts may need: the default, and that of the zoom. */
export function windowLengthsFor(zoom: Range | null): number[] {
  return [...new Set([PLAIN_GRID.windowUs, ...(zoom ? [stepOf(zoom)] : [])])];
}

/** The range to request for this window length: the whole run, or its last part. */
export function rangeRequestFor(stepUs: number, headUs: number): Range & { stepUs: number } {
  return { fromUs: Math.max(0, headUs - MAX_POINTS * stepUs), toUs: headUs, stepUs };
}
