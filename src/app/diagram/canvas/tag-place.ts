/** Positions the tag that names a lesson step's fault: on an edge of its card, clear of links and other cards. */
import { widthOf } from '../../../ui/text-width';
import type { Picture } from '../layout/types';
import { curvePoint, touch, type Box, type Curve } from './geometry';

const HEIGHT = 17;
const PADDING = 9;
/** How far the tag overlaps its card's margin. */
const INSIDE = 5;
const CORNER = 14;
/** The clearance around a link, since message dots travel beside it. */
const WIRE = 8;
const PIECES = 16;

function boxesAlong(curve: Curve): Box[] {
  return Array.from({ length: PIECES }, (_, i) => {
    const [a, b] = [curvePoint(curve, i / PIECES), curvePoint(curve, (i + 1) / PIECES)];
    const [x, y] = [Math.min(a.x, b.x) - WIRE, Math.min(a.y, b.y) - WIRE];
    return { x, y, width: Math.abs(a.x - b.x) + 2 * WIRE, height: Math.abs(a.y - b.y) + 2 * WIRE };
  });
}

/** @returns the tag's box relative to the card; null when every position would cover something or be clipped */
export function placeTag(
  { cards, lines, headings = [], width: room, height }: Omit<Picture, 'frames' | 'ways' | 'pans'>,
  id: string,
  words: string,
): Box | null {
  const card = cards.find((one) => one.id === id);
  if (!card) return null;
  const width = Math.ceil(widthOf(words, { isBold: true })) + 2 * PADDING;
  const wires = lines.flatMap(({ curves }) => curves.flatMap(boxesAlong));
  const taken = [...cards.filter((one) => one !== card), ...headings, ...wires];
  const spare = card.width - width;
  const lefts = spare > 2 * CORNER ? [spare / 2, spare - CORNER, CORNER] : [spare / 2];
  const place = [INSIDE - HEIGHT, card.height - INSIDE]
    .flatMap((top) =>
      lefts.map((left) => {
        const x = Math.max(0, Math.min(room - width, card.x + left));
        return { x, y: card.y + top, width, height: HEIGHT };
      }),
    )
    .filter(({ y }) => y >= 0 && y + HEIGHT <= height)
    .find((one) => !taken.some((other) => touch(one, other)));
  return place ? { ...place, x: place.x - card.x, y: place.y - card.y } : null;
}
