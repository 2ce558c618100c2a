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
const WINDOW = { takes: 0.6, endsAt: 0.8, narrowEndsAt: 0.72 };
/** An axis of so few columns is narrow. */
const FEW_COLUMNS = 45;
/** The axis of a beat shows at least so much time, in columns of these widths. */
const CLOSEST_US = 4 * US_PER_S;
const CLOSE_COLUMNS_US = [100_000, ...COLUMNS_US];
const MOST_COLUMNS = 80;

/** An axis that is close to the window of a beat, and stands still while it plays; null once the playhead has left. */
export function axisAround(window: Range, usual: Axis, playheadUs: number): Axis | null {
  const room = Math.round((usual.toUs - usual.fromUs) / usual.columnUs);
  const wantedUs = Math.max(CLOSEST_US, (window.toUs - window.fromUs) / WINDOW.takes);
  const leastUs = Math.max(usual.columnUs / 2, wantedUs / Math.min(room, MOST_COLUMNS));
  const columnUs = CLOSE_COLUMNS_US.find((us) => us >= leastUs) ?? Math.ceil(leastUs / US_PER_S) * US_PER_S;
  const spanUs = Math.ceil(wantedUs / columnUs) * columnUs;
  const endsAt = room <= FEW_COLUMNS ? WINDOW.narrowEndsAt : WINDOW.endsAt;
  const fromUs = Math.max(0, Math.ceil((window.toUs - endsAt * spanUs) / columnUs) * columnUs);
  const fits = playheadUs >= fromUs && playheadUs <= fromUs + TURNS_AT * spanUs;
  return fits ? { fromUs, toUs: fromUs + spanUs, columnUs } : null;
}

/** Tells whether an axis from elsewhere has whole columns that are wide enough, and the playhead inside. */
export function canShow(
  { fromUs, toUs, columnUs }: Axis,
  { playheadUs, width }: Pick<AxisNeeds, 'playheadUs' | 'width'>,
): boolean {
  const isWhole =
    columnUs % Math.min(...CLOSE_COLUMNS_US) === 0 && fromUs % columnUs === 0 && toUs % columnUs === 0;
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
  const leastUs = Math.min(...CLOSE_COLUMNS_US);
  const columnUs = Math.ceil(spanUs / Math.max(1, width / LEAST_PIXELS) / leastUs) * leastUs;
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
