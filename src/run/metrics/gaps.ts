/** A trailing window still has old events for a while after they have stopped. Its line must not show them. */
import type { Metrics } from '../../kernel/metrics';
import { windowsBetween } from '../../kernel/readings';
import { valueAt } from '../../kernel/sparse';
import { US_PER_S } from '../../kernel/time';

/** A silence is no chance when it lasts so long, and so many events would have come at the rate before it. */
const SILENCE = { us: 200_000, events: 6 };
/** The rate is read over this time. It is longer than the trailing windows. */
const BACK_US = 6 * US_PER_S;

/** The time since which the counters stand still; null while their events come as usual. */
function silentSince(m: Metrics, counters: readonly number[], us: number, nowUs: number): number | null {
  const windows = windowsBetween(m, us - BACK_US, us, nowUs);
  const counts = windows.map((one) => counters.reduce((sum, index) => sum + valueAt(one.counters, index), 0));
  const [first, last] = [counts.findIndex((count) => count > 0), counts.findLastIndex((count) => count > 0)];
  if (last < 0) return null;
  const sinceUs = windows[last].toUs;
  const busyUs = Math.max(US_PER_S, sinceUs - windows[first].fromUs);
  const missed = (counts.reduce((a, b) => a + b) * (us - sinceUs)) / busyUs;
  return us - sinceUs >= SILENCE.us && missed >= SILENCE.events ? sinceUs : null;
}

/** Ends a line at its last event, until events come again. @param points pairs of seconds and values */
export function withGaps(
  points: Float64Array,
  m: Metrics,
  counters: readonly number[],
  nowUs: number,
): Float64Array {
  const gapped = points.slice();
  for (let i = 0; i < points.length; i += 2) {
    const sinceUs = silentSince(m, counters, Math.round(points[i] * US_PER_S), nowUs);
    if (sinceUs === null) continue;
    gapped[i + 1] = NaN;
    // The value before the gap holds until the last event.
    if (i > 0) gapped[i - 2] = Math.max(points[i - 2], sinceUs / US_PER_S);
  }
  return gapped;
}
