/** Validates the time range of a film, and computes the simulated time of each frame. Pure. */
import { US_PER_S } from '../../../kernel/shared/time';
import type { Checked } from '../../../patterns/reading/checked';
import { durationOf, spanAt, speedOf, type PaceSpan } from '../../state/lesson/pace';

export const FILM_SIZE = { width: 960, height: 540 };
export const FRAME_MS = 50;
const MAX_LENGTH_SEC = 60;

export interface FilmRange {
  fromSec: number;
  toSec: number;
  /** Simulated seconds in a second of the film. */
  speed: number;
  /** The pace of a lesson step, which replaces the speed within that step. */
  pace?: readonly PaceSpan[];
  /** How long a film that ends with the step shows its outcome. */
  outcomeMs?: number;
}

/** The spans of the range: those of the step, and the time before and after it. */
function spansOf({ fromSec, toSec, speed, pace = [] }: FilmRange): PaceSpan[] {
  const [startUs, endUs] = [fromSec * US_PER_S, toSec * US_PER_S];
  const inner = pace.flatMap(({ fromUs, toUs }) => [fromUs, toUs]).filter((us) => us > startUs && us < endUs);
  const borders = [...new Set([startUs, ...inner, endUs])];
  return borders.slice(1).map((toUs, i) => {
    const fromUs = borders[i] ?? 0;
    const span = spanAt(pace, fromUs);
    return { fromUs, toUs, ms: (toUs - fromUs) / 1000 / (span ? speedOf(span) : speed), tells: 'step' };
  });
}

function timeAt(spans: readonly PaceSpan[], filmMs: number): number {
  let leftMs = filmMs;
  for (const { fromUs, toUs, ms } of spans) {
    if (leftMs < ms) return fromUs + ((toUs - fromUs) * leftMs) / ms;
    leftMs -= ms;
  }
  return spans.at(-1)?.toUs ?? 0;
}

/**
 * The simulated times of the frames.
 * @param endSec how far the run has been simulated
 */
export function frameTimesOf(range: FilmRange, endSec: number): Checked<number[]> {
  const { fromSec, toSec, speed, pace, outcomeMs = 0 } = range;
  const invalid = (problem: string): Checked<never> => ({ ok: false, problem });
  if (!(fromSec >= 0)) return invalid('“From” must be a number of seconds, 0 or more.');
  if (!(toSec > fromSec)) return invalid('“To” must be a number of seconds after “From”.');
  if (toSec > endSec) return invalid(`“To” must be at most ${endSec}: let the run go on for more.`);
  if (!(speed >= 0.001 && speed <= 100)) return invalid('“Speed” must be a number from 0.001 to 100.');
  const spans = spansOf(range);
  const playMs = durationOf(spans);
  if (playMs > 1000 * MAX_LENGTH_SEC)
    return invalid(
      `A video lasts at most ${MAX_LENGTH_SEC} s: choose a shorter time range or a higher speed.`,
    );
  const steps = Math.max(1, Math.round(playMs / FRAME_MS));
  const endsAtOutcome = Math.round(toSec * US_PER_S) === pace?.at(-1)?.toUs;
  const stills = endsAtOutcome ? Math.round(outcomeMs / FRAME_MS) : 0;
  const timeOf = (_: unknown, i: number): number => Math.round(timeAt(spans, (playMs * i) / steps));
  return { ok: true, value: Array.from({ length: steps + 1 + stills }, timeOf) };
}
