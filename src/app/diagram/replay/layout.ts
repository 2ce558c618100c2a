/** Positions the captions of a *Why?* replay on the diagram. Pure. */
import type { Caption } from '../../../protocol/messages';
import { boxesOverlap, type Box, type Point, type Size } from '../../../drawing/geometry';
import { centreOf, placeCard } from '../canvas/place-card';

export const CAPTION_PX = 264;

/** The node that a caption is anchored to, and those that its text names in braces. */
export function nodesNamedBy({ says, node }: Caption): string[] {
  return [node, ...says.split(/[{}]/).filter((_, i) => i % 2 === 1)];
}

/** The space between two cards that face each other. */
export function gapBetween(a: Box | undefined, b: Box | undefined): Box | null {
  if (!a || !b) return null;
  const start = { x: Math.max(a.x, b.x), y: Math.max(a.y, b.y) };
  const width = Math.min(a.x + a.width, b.x + b.width) - start.x;
  const height = Math.min(a.y + a.height, b.y + b.height) - start.y;
  if (width < 0 && height > 0) return { x: start.x + width, y: start.y, width: -width, height };
  return height < 0 && width > 0 ? { x: start.x, y: start.y + height, width, height: -height } : null;
}

interface CaptionSpace {
  room: Size;
  boxes: ReadonlyMap<string, Box>;
  /** Boxes that must stay uncovered besides the named cards, and the request's path, which preferably does. */
  keepClear: readonly Box[];
  trail: readonly Point[];
}

/** @returns null when a caption would cover a named card or another caption */
export function placeCaptions(
  captions: readonly Caption[],
  heights: readonly number[],
  { room, boxes, keepClear, trail }: CaptionSpace,
): Box[] | null {
  const namedCards = [...new Set(captions.flatMap(nodesNamedBy).flatMap((id) => boxes.get(id) ?? []))];
  // Leave room for the request's label on the top edge of a card.
  const keepVisible = [
    ...namedCards.map((box) => ({ ...box, y: box.y - 14, height: box.height + 14 })),
    ...keepClear,
  ];
  const trailBoxes = trail.map(({ x, y }) => ({ x: x - 24, y: y - 24, width: 48, height: 48 }));
  const placed: Box[] = [];
  for (const [i, { node }] of captions.entries()) {
    const anchor = boxes.get(node) ?? (node === '' ? { x: 0, y: 0, ...room } : undefined);
    if (!anchor) return null;
    const surroundings = {
      room,
      wire: [centreOf(anchor)],
      ends: [...keepVisible, ...placed],
      others: trailBoxes,
      keepsTips: false,
    };
    const box = placeCard({ width: CAPTION_PX, height: heights[i] ?? 0 }, surroundings);
    if (
      room.width < CAPTION_PX ||
      [...namedCards, ...keepClear, ...placed].some((other) => boxesOverlap(box, other))
    )
      return null;
    placed.push({ x: box.x, y: box.y, width: box.width, height: box.height });
  }
  return placed;
}
