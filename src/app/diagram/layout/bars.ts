/** Finds room for the action bar next to a card. */
import { boxesOverlap, type Box } from '../canvas/geometry';
import type { LayoutSpace } from './types';

/** `widths`: that of the whole bar, and the minimum reserved width, which the bar may overflow. */
export const BAR = { widths: [288, 176] as const, height: 36, gap: 5 };

/** Below or above the card, clear of other cards and of the system buttons; null when there is no room. */
export function placeActionBar(card: Box, others: readonly Box[], room: LayoutSpace): Box | null {
  if (room.isPhone) return null;
  const corner = room.corner ?? { width: 0, height: 0 };
  const obstacles = [...others, { ...corner, x: 0, y: room.height - corner.height }];
  const tops = [card.y + card.height + BAR.gap, card.y - BAR.gap - BAR.height];
  for (const minWidth of BAR.widths.filter((width) => width <= room.width)) {
    const width = Math.max(minWidth, card.width);
    const clampX = (x: number): number => Math.max(0, Math.min(room.width - width, x));
    const lefts = [card.x + (card.width - width) / 2, card.x, card.x + card.width - width].map(clampX);
    for (const y of tops.filter((top) => top >= 0 && top + BAR.height <= room.height)) {
      for (const x of lefts) {
        // Leave the same gap to the next card as to the bar's own.
        const paddedBox = { x, y: y - BAR.gap, width, height: BAR.height + 2 * BAR.gap };
        if (!obstacles.some((other) => boxesOverlap(paddedBox, other)))
          return { x, y, width, height: BAR.height };
      }
    }
  }
  return null;
}
