/** Maps real time to simulated time during the replay of a request. Pure. */
import type { Replay } from '../../../protocol/messages';

/** The replay holds at each caption for `HOLD_MS`. All moves between captions share `MOVES_MS`. */
export const HOLD_MS = 2_000;
const MOVES_MS = 5_000;
/** With more departures and arrivals between two captions, time passes evenly. */
const MOST_TURNS = 8;

/** The real time from a caption to the next one. */
export function moveMs({ captions }: Replay, from: number): number {
  const moves = captions.map(({ atUs }, i) => (captions[i + 1]?.atUs ?? atUs) > atUs);
  return moves[from] ? MOVES_MS / Math.max(2, moves.filter(Boolean).length) : 0;
}

/**
 * The simulated time at a fraction of the way from a caption to the next one. A 5 ms network hop gets as much real time
 * as a wait of a second, because otherwise nobody would see it.
 */
export function timeAt({ captions, legs }: Replay, from: number, share: number): number {
  const fromUs = captions[from]?.atUs ?? 0;
  const toUs = captions[from + 1]?.atUs ?? fromUs;
  const turns = [...new Set(legs.flatMap((leg) => [leg.fromUs, leg.toUs]))].filter(
    (us) => us > fromUs && us < toUs,
  );
  const knots = [fromUs, ...(turns.length > MOST_TURNS ? [] : turns.sort((a, b) => a - b)), toUs];
  const place = Math.min(1, share) * (knots.length - 1);
  const [a = toUs, b = toUs] = knots.slice(Math.floor(place));
  return Math.round(a + (b - a) * (place % 1));
}
