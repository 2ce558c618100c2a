/** Finds room for the action bar next to a card. */
import { boxesOverlap, type Box } from '../canvas/geometry';
import type { LayoutSpace } from './types';

/** `widths`: that of the whole bar, and the minimum reserved width, which the bar may overflow. */
export const BAR = { widths: [288, 176] as const, height: 36, gap: 5 };

/** Below or above the card, clear of other cards and of the system buttons; null when there is no room. */
export function placeActionBar(card: Box, others: readonly Box[], room: LayoutSpace): Box | null {
  if (room.isPhone) return null;
  const corner = room.corner ?? { width: 0, height: 0 };
  const taken = [...others, { ...corner, x: 0, y: room.height - corner.height }];
  const heights = [card.y + card.height + BAR.gap, card.y - BAR.gap - BAR.height];
  for (const least of BAR.widths.filter((width) => width <= room.width)) {
    const width = Math.max(least, card.width);
    const inRoom = (x: number): number => Math.max(0, Math.min(room.width - width, x));
    const starts = [card.x + (card.width - width) / 2, card.x, card.x + card.width - width].map(inRoom);
    for (const y of heights.filter((top) => top >= 0 && top + BAR.height <= room.height)) {
      for (const x of starts) {
        // Leave the same gap to the next card as to the bar's own.
        const space = { x, y: y - BAR.gap, width, height: BAR.height + 2 * BAR.gap };
        if (!taken.some((other) => boxesOverlap(space, other))) return { x, y, width, height: BAR.height };
      }
    }
  }
  return null;
}
