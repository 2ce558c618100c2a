/** The width of a text in pixels, without a browser. It is never less than a browser measures. */

/** A space at which no line breaks. */
export const NO_BREAK = '\u00a0';

/** Letters of Inter at weight 650 with tabular figures, by their width in hundredths of the size, rounded up. */
const LETTERS: readonly (readonly [number, string])[] = [
  [27, `${NO_BREAK} ,.:;ijl`],
  [36, "I!·’'`t"],
  [42, '/\\|()[]fr{}'],
  [57, '_^–"“”‹?Lsz'],
  [60, 'FJacekvxy'],
  [63, 'Ebdghnopqu'],
  [66, '#$*+-0123456789<=>PRSZ~×−'],
  [78, '&BT€KACDGHUVXYNOQ'],
  [93, 'wMm'],
  [109, '◆⇧'],
  [135, '↔'],
];
const WIDTHS = new Map(
  LETTERS.flatMap(([width, letters]) => letters.split('').map((one) => [one, width] as const)),
);
/** For all other letters. */
const OTHER = 105;
/** Every letter of the monospaced font has this share of the size. */
const MONO = 0.6;
const NOT_BOLD = 0.97;
export const USUAL_SIZE = 13;

interface Font {
  size?: number;
  isBold?: boolean;
  isMono?: boolean;
}

export function widthOf(words: string, { size = USUAL_SIZE, isBold, isMono }: Font = {}): number {
  if (isMono) return words.length * size * MONO;
  let width = 0;
  for (const letter of words) width += WIDTHS.get(letter) ?? OTHER;
  return (width * size * (isBold ? 1 : NOT_BOLD)) / 100;
}
