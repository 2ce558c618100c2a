/**
 * Evenly spaced rows that neighbouring cards share, so that a server's card lines up with its row in an expanded card.
 */

/** The space above and below the widgets of a tall expanded card. */
export const CARD_EDGES = { above: 42, below: 12 };
/** The margin at the top and the bottom of a card. */
const MARGIN = 44;

/** The centre of the first row, from the top of a card of this height, and the distance between rows. */
export function rowSpacing(count: number, height: number): { first: number; pitch: number } {
  const pitch = (height - 2 * MARGIN) / Math.max(1, count);
  return { first: MARGIN + pitch / 2, pitch };
}

/** The same relative to a card's widget area; null when the rows would be too close for their labels. */
export function rowSpacingInWidgets(count: number, height: number): ReturnType<typeof rowSpacing> | null {
  const { first, pitch } = rowSpacing(count, CARD_EDGES.above + height + CARD_EDGES.below);
  return pitch >= 76 ? { first: first - CARD_EDGES.above, pitch } : null;
}
