/**
 * Colours of terms, ballots and epochs. There are eight, the same in every lab, and the ninth term has the first
 * colour again.
 */
import type { Ink } from './colours';

const COLOURS = 8;

/** The colour of a term. Term 0, before the first election, has the colour of secondary text. */
export function epochInk(epoch: number): Ink {
  return epoch < 1 ? 'ink3' : (`r${((epoch - 1) % COLOURS) + 1}` as Ink);
}

/** The CSS variable for that colour. */
export function epochToken(epoch: number): string {
  return `--${epochInk(epoch)}`;
}

/** The colour of a term as a CSS value. */
export function epochColour(epoch: number): string {
  return `var(${epochToken(epoch)})`;
}
