/** Positions a floating card near a link, by a grid search for the position that covers least. Pure. */
import { clamp } from '../../../kernel/shared/numbers';
import type { Size, Box, Point } from '../../../drawing/geometry';

export interface Surroundings {
  room: Size;
  /** The link as evenly spaced points from sender to receiver, or a single anchor point where there is no link. */
  wire: readonly Point[];
  /** The boxes of the sender and the receiver. They stay uncovered whenever possible. */
  ends: readonly Box[];
  /** Other boxes, which cost less to cover. */
  others: readonly Box[];
  /** Unless this is false, the card leaves the first and the last point of the wire free. */
  keepsTips?: boolean;
}

export interface PlacedCard extends Box {
  /** A leader line from the link to the card; null when the card is on its link, or a node is in the way. */
  tie: readonly [Point, Point] | null;
}

/** The spacing of candidate positions, and the margin around the card. */
const GRID_STEP = 6;
const CLEARANCE = 4;
/** The length of link to keep visible at the sender, and at the receiver, where the arrowhead is. */
const VISIBLE_TAIL = 10;
const VISIBLE_HEAD = 26;
/**
 * Cost weights, relative to one pixel of distance from the link's middle: `end` and `other` per covered square pixel,
 * `tip` for a hidden arrowhead, and `tie` per pixel of leader line.
 */
const COST = { end: 1_000, other: 0.12, tip: 400, tie: 2 };

export function centreOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function nearestPointIn({ x, y, width, height }: Box, to: Point): Point {
  return { x: clamp(to.x, x, x + width), y: clamp(to.y, y, y + height) };
}

export function coveredArea(card: Box, boxes: readonly Box[]): number {
  let area = 0;
  for (const { x, y, width, height } of boxes) {
    const overlapX = Math.min(card.x + card.width + CLEARANCE, x + width) - Math.max(card.x - CLEARANCE, x);
    const overlapY = Math.min(card.y + card.height + CLEARANCE, y + height) - Math.max(card.y - CLEARANCE, y);
    if (overlapX > 0 && overlapY > 0) area += overlapX * overlapY;
  }
  return area;
}

function crosses([from, to]: readonly [Point, Point], boxes: readonly Box[]): boolean {
  return [0.3, 0.5, 0.7].some((share) => {
    const point = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
    return boxes.some((box) => distance(nearestPointIn(box, point), point) === 0);
  });
}

/** The candidate coordinates along one axis. */
function candidateOffsets(room: number, card: number): number[] {
  const slack = Math.max(0, room - card);
  const edge = Math.min(CLEARANCE, slack / 2);
  const count = Math.max(1, Math.ceil((slack - 2 * edge) / GRID_STEP));
  return Array.from({ length: count + 1 }, (_, i) => Math.round(edge + ((slack - 2 * edge) * i) / count));
}

/** The position within `room` that is nearest to the middle of the link and covers least. */
export function placeCard(
  { width, height }: Size,
  { room, wire, ends, others, keepsTips = true }: Surroundings,
): PlacedCard {
  const middle = wire[wire.length >> 1] ?? centreOf({ x: 0, y: 0, ...room });
  const [tail = middle, head = middle] = [wire.at(0), wire.at(-1)];
  const ys = candidateOffsets(room.height, height);
  let [best, lowestCost] = [{ x: 0, y: 0, width, height }, Infinity];
  for (const x of candidateOffsets(room.width, width)) {
    for (const y of ys) {
      const card = { x, y, width, height };
      const gap = (point: Point): number => distance(nearestPointIn(card, point), point);
      let cost = distance(centreOf(card), middle) + COST.tie * gap(middle);
      if (cost >= lowestCost) continue;
      if (keepsTips)
        cost +=
          COST.tip *
          (Math.max(0, 1 - gap(tail) / VISIBLE_TAIL) / 2 + Math.max(0, 1 - gap(head) / VISIBLE_HEAD));
      cost += COST.end * coveredArea(card, ends) + COST.other * coveredArea(card, others);
      if (cost < lowestCost) [best, lowestCost] = [card, cost];
    }
  }
  const isOnWire = wire.some((point) => distance(nearestPointIn(best, point), point) === 0);
  const leaderLine = [middle, nearestPointIn(best, middle)] as const;
  return { ...best, tie: isOnWire || crosses(leaderLine, [...ends, ...others]) ? null : leaderLine };
}
