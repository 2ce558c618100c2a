/** Test helper that lists a drawing's flaws: overlaps, marks out of bounds, tiny or invalid text, duplicate keys. */
import type { Box, Point, Size } from '../../geometry';
import { ORIGIN, type Mark } from '../marks';
import { USUAL_SIZE } from '../../text/text-width';
import { boxOf } from '../text';

/** The tolerance in pixels, for rounding and for the blank space above and below lower-case letters. */
const TOLERANCE = 1.5;
const MIN_FONT_SIZE = 12;

const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > TOLERANCE &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > TOLERANCE;

export function flawsOfMarks(marks: readonly Mark[], { width, height }: Size): string[] {
  const flaws = new Set<string>();
  const textBoxes: (Box & { text: string })[] = [];
  const isInBounds = (x: number, y: number): boolean =>
    x >= -TOLERANCE && y >= -TOLERANCE && x <= width + TOLERANCE && y <= height + TOLERANCE;
  const visit = (siblings: readonly Mark[], at: Point, name: string): void => {
    const keys = siblings.flatMap((mark) => (mark.is === 'group' ? [String(mark.key)] : []));
    if (new Set(keys).size < keys.length) flaws.add(`two groups in ${name} have one key`);
    for (const mark of siblings) {
      if (mark.is === 'group')
        visit(mark.marks, { x: at.x + mark.x, y: at.y + mark.y }, name || String(mark.key));
      else if (mark.is === 'text') {
        const box = { ...boxOf({ ...mark, x: at.x + mark.x, y: at.y + mark.y }), text: mark.text };
        if (/NaN|undefined|null|Infinity|\[object/.test(mark.text)) flaws.add(`“${mark.text}” is no word`);
        if ((mark.size ?? USUAL_SIZE) < MIN_FONT_SIZE) flaws.add(`“${mark.text}” is too small`);
        if (!isInBounds(box.x, box.y) || !isInBounds(box.x + box.width, box.y + box.height))
          flaws.add(`“${mark.text}” stands outside`);
        for (const other of textBoxes)
          if (overlap(box, other)) flaws.add(`“${mark.text}” covers “${other.text}”`);
        textBoxes.push(box);
      } else {
        const numbers = mark.is === 'dots' ? mark.places : mark.legs.flat();
        if (numbers.some((x, i) => i % 2 === 0 && !isInBounds(at.x + x, at.y + numbers[i + 1])))
          flaws.add(`a shape of ${name} stands outside`);
      }
    }
  };
  visit(marks, ORIGIN, '');
  return [...flaws];
}
