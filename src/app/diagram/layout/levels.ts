/** Rows at the same heights in neighbouring cards, so that one server has one lane through the picture. */

/** The room above and below the widgets of a high opened card. */
export const CARD_EDGES = { above: 42, below: 12 };
/** The lanes leave so much free at both ends of a card. */
const MARGIN = 44;

/** The middle of the first lane, from the top of a card of this height, and the distance to the next. */
export function levelsOf(count: number, height: number): { first: number; pitch: number } {
  const pitch = (height - 2 * MARGIN) / Math.max(1, count);
  return { first: MARGIN + pitch / 2, pitch };
}

/** The same within the widgets of a card; null where the lanes would be too close for their words. */
export function levelsWithin(count: number, height: number): ReturnType<typeof levelsOf> | null {
  const { first, pitch } = levelsOf(count, CARD_EDGES.above + height + CARD_EDGES.below);
  return pitch >= 76 ? { first: first - CARD_EDGES.above, pitch } : null;
}
