/** Validates the time range of a film, and computes the simulated time of each frame. Pure. */
import { US_PER_S } from '../../../kernel/time';
import type { Checked } from '../../../patterns/reading/checked';

export const FILM = { width: 960, height: 540 };
export const FRAME_MS = 50;
const LONGEST_SEC = 60;

export interface Stretch {
  fromSec: number;
  toSec: number;
  /** Simulated seconds in a second of the film. */
  speed: number;
}

/**
 * The simulated times of the frames.
 * @param endSec how far the run has been simulated
 */
export function timesOf({ fromSec, toSec, speed }: Stretch, endSec: number): Checked<number[]> {
  const wrong = (problem: string): Checked<never> => ({ ok: false, problem });
  if (!(fromSec >= 0)) return wrong('“From” must be a number of seconds, 0 or more.');
  if (!(toSec > fromSec)) return wrong('“To” must be a number of seconds after “From”.');
  if (toSec > endSec) return wrong(`“To” must be at most ${endSec}: let the run go on for more.`);
  if (!(speed >= 0.001 && speed <= 100)) return wrong('“Speed” must be a number from 0.001 to 100.');
  const lastsSec = (toSec - fromSec) / speed;
  if (lastsSec > LONGEST_SEC)
    return wrong(`A film lasts at most ${LONGEST_SEC} s: choose a shorter stretch or a higher speed.`);
  const steps = Math.max(1, Math.round((lastsSec * 1000) / FRAME_MS));
  const timeOf = (_: unknown, i: number): number =>
    Math.round((fromSec + ((toSec - fromSec) * i) / steps) * US_PER_S);
  return { ok: true, value: Array.from({ length: steps + 1 }, timeOf) };
}
