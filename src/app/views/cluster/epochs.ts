/**
 * Colours of terms, ballots and epochs. There are eight, the same in every lab, and the ninth term has the first
 * colour again.
 */

const COLOURS = 8;

/** The CSS variable for the colour of a term. Term 0, before the first election, has the colour of secondary text. */
export function epochToken(epoch: number): string {
  return epoch < 1 ? '--ink3' : `--r${((epoch - 1) % COLOURS) + 1}`;
}

/** The colour of a term as a CSS value. */
export function epochColour(epoch: number): string {
  return `var(${epochToken(epoch)})`;
}
