/** The stretch of time that the chart shows, and the width of its columns. */
import type { Range } from '../time-axis';

const US_PER_S = 1_000_000;
/** The stretch that a wide chart shows of a run at about the speed of real time. */
const SPAN_US = 24 * US_PER_S;
/** At this speed and below, the chart shows only this part of that stretch, so that an election can be seen in it. */
const SLOW_MOTION = 0.25;
/** Widths of a column. Each fits whole times into the span. */
const NARROWEST_US = 200_000;
const WIDEST_US = 500_000;
const COLUMNS_US = [NARROWEST_US, 300_000, WIDEST_US];
/** A column is to hold so many requests at least, and it keeps its width while it holds about as many. */
const LEAST_REQUESTS = 4;
const KEPT_REQUESTS = { least: 3, most: 9 };
/** A column is no narrower, in pixels: with less room the chart shows less time. */
const LEAST_PIXELS = 6;
/** A fast run passes through the chart in no less real time. */
const PASSES_IN_SEC = 6;
const GROWTH = [1, 2, 5, 10, 20, 50, 100, 200, 500];
/** The axis moves on when the playhead is so far, which leaves room for the key, and then the playhead stands here. */
const TURNS_AT = 0.89;
const STANDS_AT = 0.75;
const STRIDES = 8;
const MOST_POINTS = 120;

/** A stretch of whole columns. */
export interface Axis extends Range {
  columnUs: number;
}

export interface AxisNeeds {
  playheadUs: number;
  headUs: number;
  /** Pixels. */
  width: number;
  /** Simulated seconds a real second. */
  speed: number;
  /** Requests a second; null while nobody knows. */
  perSec: number | null;
}

/** The axis for a moment. The one before stays while it fits: it stands still, and then moves on by a stride. */
export function axisFor(needs: AxisNeeds, before: Axis | null): Axis {
  const { playheadUs, headUs, width, speed, perSec } = needs;
  const grown = GROWTH.find((times) => times * SPAN_US >= speed * PASSES_IN_SEC * US_PER_S) ?? 500;
  const isSlow = speed <= SLOW_MOTION;
  const plainUs = isSlow ? NARROWEST_US : columnFor(perSec, before === null ? null : before.columnUs / grown);
  const columns = Math.max(
    1,
    Math.min((isSlow ? SPAN_US * SLOW_MOTION : SPAN_US) / plainUs, Math.floor(width / LEAST_PIXELS)),
  );
  const columnUs = plainUs * grown;
  const spanUs = columns * columnUs;
  const fits =
    before?.columnUs === columnUs &&
    before.toUs - before.fromUs === spanUs &&
    playheadUs >= before.fromUs &&
    playheadUs <= before.fromUs + TURNS_AT * spanUs;
  if (fits) return before;
  if (playheadUs <= TURNS_AT * spanUs) return { fromUs: 0, toUs: spanUs, columnUs };
  const isBack = headUs - playheadUs > (1 - STANDS_AT) * spanUs;
  const strideUs = Math.ceil(columns / STRIDES) * columnUs;
  const wantedUs = playheadUs - (isBack ? 0.5 : STANDS_AT) * spanUs;
  const fromUs = Math.max(0, Math.floor(wantedUs / strideUs) * strideUs);
  return { fromUs, toUs: fromUs + spanUs, columnUs };
}

/** The window of a beat takes at most this share of the axis, and ends at most here, before the name of its ghost. */
const WINDOW = { takes: 0.64, endsAt: 0.8, narrowEndsAt: 0.72 };
/** An axis with room for so few columns is narrow. */
const FEW_COLUMNS = 60;
/** The axis of a beat shows at least so much time. */
const CLOSEST_US = 4 * US_PER_S;
/** Every column is a multiple of the windows in which the worker counts. */
const FINEST_US = 100_000;
const MOST_COLUMNS = 72;

/**
 * An axis that is close to the window of a beat, and stands still while it plays; null once the playhead has left. It
 * does not depend on the run, so all steps of a lab have the same.
 */
export function axisAround(
  window: Range,
  { playheadUs, width }: Pick<AxisNeeds, 'playheadUs' | 'width'>,
): Axis | null {
  const room = Math.max(1, Math.floor(width / LEAST_PIXELS));
  const wantedUs = Math.max(CLOSEST_US, (window.toUs - window.fromUs) / WINDOW.takes);
  const leastUs = wantedUs / Math.min(room, MOST_COLUMNS);
  const columnUs = Math.max(NARROWEST_US, Math.ceil(leastUs / FINEST_US) * FINEST_US);
  const spanUs = Math.ceil(wantedUs / columnUs) * columnUs;
  const endsAt = room <= FEW_COLUMNS ? WINDOW.narrowEndsAt : WINDOW.endsAt;
  const fromUs = Math.max(0, Math.ceil((window.toUs - endsAt * spanUs) / columnUs) * columnUs);
  const fits = playheadUs >= fromUs && playheadUs <= fromUs + TURNS_AT * spanUs;
  return fits ? { fromUs, toUs: fromUs + spanUs, columnUs } : null;
}

/** Steps are milliseconds apart. Their axis shows so much time, and moves on by a stride. */
const STEPPING = { spanUs: 800_000, strideUs: 200_000, behindUs: 400_000 };

/** The axis while somebody steps through a run. */
export function steppingAxis(playheadUs: number): Axis {
  const { spanUs, strideUs, behindUs } = STEPPING;
  const fromUs = Math.max(0, Math.floor((playheadUs - behindUs) / strideUs) * strideUs);
  return { fromUs, toUs: fromUs + spanUs, columnUs: FINEST_US };
}

/** The time between two points of a row or a band. It is finer than the columns. */
export function pointUsOf({ fromUs, toUs }: Range): number {
  return Math.max(1, Math.round((toUs - fromUs) / MOST_POINTS / FINEST_US)) * FINEST_US;
}

/** Tells whether an axis from elsewhere has whole columns that are wide enough, and the playhead inside. */
export function canShow(
  { fromUs, toUs, columnUs }: Axis,
  { playheadUs, width }: Pick<AxisNeeds, 'playheadUs' | 'width'>,
): boolean {
  const isWhole = columnUs % FINEST_US === 0 && fromUs % columnUs === 0 && toUs % columnUs === 0;
  const hasRoom = (toUs - fromUs) / columnUs <= width / LEAST_PIXELS;
  return isWhole && hasRoom && fromUs <= playheadUs && playheadUs < toUs;
}

/** An axis from the start of the run, so that a cause and its late effect are seen together. */
export function wholeAxis(playheadUs: number): Axis {
  const times = Math.max(1, Math.ceil(playheadUs / TURNS_AT / SPAN_US));
  return { fromUs: 0, toUs: times * SPAN_US, columnUs: times * NARROWEST_US };
}

/** An axis that ends soon after a time. It doubles when the run goes past its end. */
export function fittedAxis(untilUs: number, { headUs, width }: Pick<AxisNeeds, 'headUs' | 'width'>): Axis {
  let spanUs = Math.max(US_PER_S, untilUs * 1.04);
  while (spanUs < headUs) spanUs *= 2;
  const columnUs = Math.ceil(spanUs / Math.max(1, width / LEAST_PIXELS) / FINEST_US) * FINEST_US;
  return { fromUs: 0, toUs: Math.ceil(spanUs / columnUs) * columnUs, columnUs };
}

function columnFor(perSec: number | null, beforeUs: number | null): number {
  const held = (us: number): number => ((perSec ?? 0) * us) / US_PER_S;
  const known = COLUMNS_US.find((us) => us === beforeUs);
  const keeps =
    known !== undefined && held(known) >= KEPT_REQUESTS.least && held(known) <= KEPT_REQUESTS.most;
  if (perSec === null || keeps) return known ?? NARROWEST_US;
  return COLUMNS_US.find((us) => held(us) >= LEAST_REQUESTS) ?? WIDEST_US;
}
