/** Rows of words in a picture file. */
import type { Point } from '../canvas/geometry';
import type { Palette } from '../canvas/palette';
import type { Pen } from './pen';

export interface Word {
  text: string;
  size: number;
  colour: string;
  isBold?: boolean;
}

/** Sets the font of a word. @returns its width */
function measure(pen: Pen, { text, size, isBold }: Word, { sans }: Palette): number {
  pen.font = `${isBold ? '650' : '450'} ${size}px ${sans}`;
  return pen.measureText(text).width;
}

export function widthOf(pen: Pen, words: readonly Word[], palette: Palette): number {
  return words.reduce((sum, word) => sum + measure(pen, word, palette), 0);
}

/** Writes words one after the other. @param at the middle of their left edge */
export function write(pen: Pen, words: readonly Word[], at: Point, palette: Palette): void {
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  let { x } = at;
  for (const word of words) {
    const width = measure(pen, word, palette);
    pen.fillStyle = word.colour;
    pen.fillText(word.text, x, at.y);
    x += width;
  }
}
