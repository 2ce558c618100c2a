/** Validates the time range of a film, and computes the simulated time of each frame. Pure. */
import { US_PER_S } from '../../../kernel/time';
import type { Checked } from '../../../patterns/reading/checked';

export const FILM_SIZE = { width: 960, height: 540 };
export const FRAME_MS = 50;
const MAX_LENGTH_SEC = 60;

export interface FilmRange {
  fromSec: number;
  toSec: number;
  /** Simulated seconds in a second of the film. */
  speed: number;
}

/**
 * The simulated times of the frames.
 * @param endSec how far the run has been simulated
 */
export function frameTimesOf({ fromSec, toSec, speed }: FilmRange, endSec: number): Checked<number[]> {
  const invalid = (problem: string): Checked<never> => ({ ok: false, problem });
  if (!(fromSec >= 0)) return invalid('“From” must be a number of seconds, 0 or more.');
  if (!(toSec > fromSec)) return invalid('“To” must be a number of seconds after “From”.');
  if (toSec > endSec) return invalid(`“To” must be at most ${endSec}: let the run go on for more.`);
  if (!(speed >= 0.001 && speed <= 100)) return invalid('“Speed” must be a number from 0.001 to 100.');
  const lengthSec = (toSec - fromSec) / speed;
  if (lengthSec > MAX_LENGTH_SEC)
    return invalid(
      `A video lasts at most ${MAX_LENGTH_SEC} s: choose a shorter time range or a higher speed.`,
    );
  const steps = Math.max(1, Math.round((lengthSec * 1000) / FRAME_MS));
  const timeOf = (_: unknown, i: number): number =>
    Math.round((fromSec + ((toSec - fromSec) * i) / steps) * US_PER_S);
  return { ok: true, value: Array.from({ length: steps + 1 }, timeOf) };
}
