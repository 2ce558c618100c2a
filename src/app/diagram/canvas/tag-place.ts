/** Positions the tag that names a lesson step's fault: on an edge of its card, clear of links and other cards. */
import { widthOf } from '../../../drawing/text/text-width';
import type { Diagram } from '../../../drawing/layout/types';
import { curvePoint, boxesOverlap, type Box, type Curve } from '../../../drawing/geometry';

const HEIGHT = 17;
const PADDING = 9;
/** How far the tag overlaps its card's margin. */
const CARD_OVERLAP = 5;
const CORNER_CLEARANCE = 14;
/** The clearance around a link, since message dots travel beside it. */
const LINK_CLEARANCE = 8;
const SEGMENTS = 16;

/** Boxes that cover a link, with its clearance. */
export function boxesAlong(curve: Curve): Box[] {
  return Array.from({ length: SEGMENTS }, (_, i) => {
    const [a, b] = [curvePoint(curve, i / SEGMENTS), curvePoint(curve, (i + 1) / SEGMENTS)];
    const [x, y] = [Math.min(a.x, b.x) - LINK_CLEARANCE, Math.min(a.y, b.y) - LINK_CLEARANCE];
    return {
      x,
      y,
      width: Math.abs(a.x - b.x) + 2 * LINK_CLEARANCE,
      height: Math.abs(a.y - b.y) + 2 * LINK_CLEARANCE,
    };
  });
}

/** @returns the tag's box relative to the card; null when every position would cover something or be clipped */
export function placeTag(
  { cards, lines, headings = [], width: diagramWidth, height }: Omit<Diagram, 'frames' | 'ways' | 'pans'>,
  id: string,
  label: string,
): Box | null {
  const card = cards.find((one) => one.id === id);
  if (!card) return null;
  const width = Math.ceil(widthOf(label, { isBold: true })) + 2 * PADDING;
  const linkBoxes = lines.flatMap(({ curves }) => curves.flatMap(boxesAlong));
  const obstacles = [...cards.filter((one) => one !== card), ...headings, ...linkBoxes];
  const spareWidth = card.width - width;
  const lefts =
    spareWidth > 2 * CORNER_CLEARANCE
      ? [spareWidth / 2, spareWidth - CORNER_CLEARANCE, CORNER_CLEARANCE]
      : [spareWidth / 2];
  const tagBox = [CARD_OVERLAP - HEIGHT, card.height - CARD_OVERLAP]
    .flatMap((top) =>
      lefts.map((left) => {
        const x = Math.max(0, Math.min(diagramWidth - width, card.x + left));
        return { x, y: card.y + top, width, height: HEIGHT };
      }),
    )
    .filter(({ y }) => y >= 0 && y + HEIGHT <= height)
    .find((one) => !obstacles.some((other) => boxesOverlap(one, other)));
  return tagBox ? { ...tagBox, x: tagBox.x - card.x, y: tagBox.y - card.y } : null;
}
