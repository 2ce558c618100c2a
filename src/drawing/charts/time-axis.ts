/** The time axis of all charts. Times are microseconds of simulated time. */

export interface Range {
  fromUs: number;
  toUs: number;
}

const US_PER_S = 1_000_000;
/** The available window lengths. A chart shows at most about `POINTS` windows. Matches the worker's `windowsOf`. */
const STEPS_US = [1, 2, 5, 10, 20, 60, 120, 600].map((sec) => sec * US_PER_S);
const POINTS = 60;

/** The time that one point of a range covers. */
export function stepOf({ fromUs, toUs }: Range): number {
  return STEPS_US.find((us) => us * POINTS >= toUs - fromUs) ?? 3_600 * US_PER_S;
}

/** A time on an axis or in a title, cut to the tenth of a second in which it lies. */
export function formatTime(us: number): string {
  return `${Math.floor(us / 100_000) / 10} s`;
}

/** The end of the timeline, in at most seven characters. */
export function formatRangeEnd(us: number): string {
  if (us < 1_000_000_000) return formatTime(us);
  const minutes = us / 60_000_000;
  if (minutes < 99.5) return `${Math.round(minutes)} min`;
  return `${Number((minutes / 60).toFixed(minutes < 600 ? 1 : 0))} h`;
}

/** The place of a time, in pixels from the beginning of the axis. */
export function pixelOf({ fromUs, toUs }: Range, width: number, us: number): number {
  return ((us - fromUs) * width) / (toUs - fromUs);
}

/** The time at a distance in pixels from the beginning of the axis. */
export function timeAt({ fromUs, toUs }: Range, width: number, x: number): number {
  return fromUs + (x / width) * (toUs - fromUs);
}
