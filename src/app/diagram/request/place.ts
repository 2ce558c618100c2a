/** Finds room for the button of a client's card. Pure. */
import { clamp } from '../../../kernel/shared/numbers';
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { centreOf, coveredArea } from '../canvas/place-card';
import { gapBetween } from '../canvas/scale-place';
import { inflateBox } from '../../../drawing/layout/boxes';

export interface ButtonSurroundings {
  /** The visible part of the view. */
  room: Box;
  card: Box;
  /** Text, controls and the content of cards. */
  obstacles: readonly Box[];
  /** Links and the borders of other cards, which it may cover if it must. */
  avoided: readonly Box[];
}

/** The words in one line, and in two. */
const FORMS = [
  { width: 104, height: 24, cost: 0 },
  { width: 58, height: 34, cost: 25 },
];
const GRID_STEP = 3;
/** How far from its card a button is tried. */
export const REACH = 150;
/** The button overlaps the border of its card, to show that it belongs to it. */
const OVERLAP = 6;
/** A taller card has its button at the top, beside its name. */
const TALL_CARD = 150;
/** Per covered square pixel, and per pixel of distance from the card and from the ideal place. */
const COST = { obstacle: 20, avoided: 0.04, gap: 2, offset: 0.2 };

function positions(ideal: number, from: number, to: number): number[] {
  const length = Math.max(0, Math.ceil((to - from) / GRID_STEP));
  return [clamp(ideal, from, to), to, ...Array.from({ length }, (_, i) => from + i * GRID_STEP)];
}

export function isUncovered(button: Box, obstacles: readonly Box[]): boolean {
  return !obstacles.some((one) => boxesOverlap(one, button));
}

/** The nearest free place, or else the one that covers least. */
export function placeButton({ room, card, obstacles, avoided }: ButtonSurroundings, reach = REACH): Box {
  const near = inflateBox(card, reach);
  const nearObstacles = obstacles.filter((one) => boxesOverlap(one, near));
  let [best, lowestCost] = [card, Infinity];
  for (const { width, height, cost: formCost } of FORMS) {
    const idealX = centreOf(card).x - width / 2;
    const idealY = card.height > TALL_CARD ? card.y + OVERLAP : card.y + card.height - OVERLAP;
    const xs = positions(
      idealX,
      Math.max(room.x, near.x),
      Math.min(room.x + room.width, near.x + near.width) - width,
    );
    const ys = positions(
      idealY,
      Math.max(room.y, near.y),
      Math.min(room.y + room.height, near.y + near.height) - height,
    );
    for (const x of xs) {
      for (const y of ys) {
        const place = { x, y, width, height };
        let cost =
          formCost + COST.gap * gapBetween(place, card) + COST.offset * Math.hypot(x - idealX, y - idealY);
        if (cost >= lowestCost) continue;
        // `coveredArea` keeps 4 pixels clear, and 1 is enough here.
        const core = inflateBox(place, -3);
        cost += COST.obstacle * coveredArea(core, nearObstacles) + COST.avoided * coveredArea(core, avoided);
        if (cost < lowestCost) [best, lowestCost] = [place, cost];
      }
    }
  }
  return best;
}
