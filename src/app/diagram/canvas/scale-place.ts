/** Finds room for the buttons + and − at a group. */
import type { Diagram } from '../layout/types';
import { boxesOverlap, type Box } from './geometry';

const SIZE = { width: 56, height: 26 };
const GAP = 4;

/**
 * A box next to the group's cards that covers no card. Links arrive at the sides of cards, so the places below and above
 * come first. Where none is free, it lies in the lower right corner of the last card.
 * @returns null when no member is drawn
 */
export function placeScaleButtons(
  diagram: Diagram,
  members: readonly string[],
  corner: Box | null,
): Box | null {
  const isOfGroup = ({ nodes }: { nodes: readonly string[] }): boolean =>
    nodes.some((id) => members.includes(id));
  const last = diagram.cards.findLast(isOfGroup);
  if (!last) return null;
  const own = [...diagram.cards, ...diagram.frames].filter(isOfGroup);
  const left = Math.min(...own.map(({ x }) => x));
  const top = Math.min(...own.map(({ y }) => y));
  const right = Math.max(...own.map(({ x, width }) => x + width));
  const bottom = Math.max(...own.map(({ y, height }) => y + height));
  const { width, height } = SIZE;
  const obstacles = [...diagram.cards, ...(diagram.headings ?? []), ...(corner ? [corner] : [])];
  const isFree = (box: Box): boolean =>
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + width <= diagram.width &&
    box.y + height <= diagram.height &&
    !obstacles.some((obstacle) => boxesOverlap(obstacle, box));
  const places = [
    ...[bottom + GAP, top - GAP - height].flatMap((y) => [right - width, left].map((x) => ({ x, y }))),
    ...[right + GAP, left - GAP - width].flatMap((x) => [bottom - height, top].map((y) => ({ x, y }))),
    // A ring or a grid with a short last row leaves its corner free.
    { x: right - width - GAP, y: bottom - height - GAP },
  ];
  const onCard = { x: last.x + last.width - width - GAP, y: last.y + last.height - height - GAP, ...SIZE };
  return places.map((place) => ({ ...place, ...SIZE })).find(isFree) ?? onCard;
}
