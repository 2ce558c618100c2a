/**
 * The time range that the charts show, and the distance between their points. Times are microseconds of simulated
 * time.
 */
import { stepOf, type Range } from '../time-axis';

const US_PER_S = 1_000_000;
/** The time range without a zoom, as soon as the run is this long. */
const LIVE_US = 60 * US_PER_S;
/** The ends of the time axis at the start of a run. The axis grows in steps and not continuously. */
const FIRST_ENDS_US = [20, 30, 45, 60].map((sec) => sec * US_PER_S);
const LEAST_END_US = 20 * US_PER_S;
/** The steps in which the axis moves later. Between two steps it does not move, and it is the same in all charts. */
const STRIDES_US = [1, 2, 5, 10, 20].map((sec) => sec * US_PER_S);
const LONGEST_STRIDE_US = 20 * US_PER_S;
/** The minimum real time between two steps of the axis. */
const STRIDE_EVERY_SEC = 1.5;
/** The shortest time range of a zoom: percentiles have only one point per second. */
const CLOSEST_US = US_PER_S;

/**
 * The last minute of the run; at the start, the range begins at 0. If the playhead is more than half a minute behind
 * the end, the range moves back with it, so that the past of the playhead stays visible.
 * @param speed simulated seconds per real second. At a higher speed, the range moves in larger steps
 */
export function liveRange(playheadUs: number, headUs: number, speed: number): Range {
  const endUs = Math.min(headUs, Math.max(LIVE_US, playheadUs + LIVE_US / 2));
  const first = FIRST_ENDS_US.find((us) => us >= endUs);
  if (first !== undefined) return { fromUs: 0, toUs: first };
  const wanted = speed * STRIDE_EVERY_SEC * US_PER_S;
  const stride = STRIDES_US.find((us) => us >= wanted) ?? LONGEST_STRIDE_US;
  const toUs = Math.ceil(endUs / stride) * stride;
  return { fromUs: toUs - LIVE_US, toUs };
}

/** The range between two times in any order. It lies inside the run and has at least the shortest length. */
export function rangeBetween(aUs: number, bUs: number, headUs: number): Range {
  const [low, high] = aUs < bUs ? [aUs, bUs] : [bUs, aUs];
  const width = Math.max(CLOSEST_US, high - low);
  return within((low + high - width) / 2, width, headUs);
}

/** A range that is longer or shorter by a factor, while one time keeps its position. */
export function zoomBy(range: Range, aboutUs: number, factor: number, headUs: number): Range {
  const width = range.toUs - range.fromUs;
  const wanted = Math.max(CLOSEST_US, width * factor);
  const share = (aboutUs - range.fromUs) / width;
  return within(aboutUs - share * wanted, wanted, headUs);
}

function within(fromUs: number, widthUs: number, headUs: number): Range {
  const endUs = Math.max(headUs, LEAST_END_US);
  const width = Math.min(widthUs, endUs);
  const from = Math.round(Math.min(Math.max(0, fromUs), endUs - width));
  return { fromUs: from, toUs: Math.round(from + width) };
}

/** The time in a range that is nearest to a given time. */
export function clampTo(range: Range, us: number): number {
  return Math.min(range.toUs, Math.max(range.fromUs, us));
}

export function sameRange(a: Range, b: Range): boolean {
  return a.fromUs === b.fromUs && a.toUs === b.toUs;
}

/** Points for a whole run are kept only for its last part, up to this number. */
const MOST_POINTS = 600;

/** The step of a range, and all steps that may be used without a zoom for a run of this length. */
export function likelySteps(range: Range, headUs: number): number[] {
  const short = headUs > 45 * US_PER_S ? [] : [stepOf({ fromUs: 0, toUs: LEAST_END_US })];
  return [...new Set([...short, stepOf({ fromUs: 0, toUs: LIVE_US }), stepOf(range)])];
}

/** The range to request for points with this step: the whole run or its last part. */
export function askForSteps(stepUs: number, headUs: number): Range & { stepUs: number } {
  return { fromUs: Math.max(0, headUs - MOST_POINTS * stepUs), toUs: headUs, stepUs };
}
