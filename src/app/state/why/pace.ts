/** Maps real time to simulated time during the replay of a request. Pure. */
import type { Replay } from '../../../protocol/messages';

/** The replay holds at each caption for `HOLD_MS`. All moves between captions share `MOVES_MS`. */
export const HOLD_MS = 2_000;
const MOVES_MS = 5_000;
/** With more departures and arrivals between two captions, time passes evenly. */
const MAX_WAYPOINTS = 8;

/** A followed request has any number of hops, and sentences of any length. */
const HOP = { moveMs: 1_000, holdMsPerWord: 180 };

export function holdMs({ captions, result }: Replay, index: number): number {
  return result ? HOP.holdMsPerWord * (captions[index]?.says.split(' ').length ?? 0) : HOLD_MS;
}

/** The caption at which playing stops. A followed request stops at its result, so that the next one can be sent then. */
export function nextStop({ captions, result }: Replay, from: number): number {
  return result && from < result.caption ? result.caption : captions.length - 1;
}

/** The real time from a caption to the next one. */
export function moveMs({ captions, result }: Replay, from: number): number {
  if (result) return HOP.moveMs;
  const advancesTime = captions.map(({ atUs }, i) => (captions[i + 1]?.atUs ?? atUs) > atUs);
  return advancesTime[from] ? MOVES_MS / Math.max(2, advancesTime.filter(Boolean).length) : 0;
}

/**
 * The simulated time at a fraction of the way from a caption to the next one. A 5 ms network hop gets as much real time
 * as a wait of a second, because otherwise nobody would see it.
 */
export function timeAt({ captions, legs }: Replay, from: number, fraction: number): number {
  const fromUs = captions[from]?.atUs ?? 0;
  const toUs = captions[from + 1]?.atUs ?? fromUs;
  const waypoints = [...new Set(legs.flatMap((leg) => [leg.fromUs, leg.toUs]))].filter(
    (us) => us > fromUs && us < toUs,
  );
  const knots = [fromUs, ...(waypoints.length > MAX_WAYPOINTS ? [] : waypoints.sort((a, b) => a - b)), toUs];
  const position = Math.min(1, fraction) * (knots.length - 1);
  const [a = toUs, b = toUs] = knots.slice(Math.floor(position));
  return Math.round(a + (b - a) * (position % 1));
}
