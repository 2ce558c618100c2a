/** Positions a floating card near a link, by a grid search for the position that covers least. Pure. */
import type { Size } from '../../../ui/use-size';
import type { Box, Point } from './geometry';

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
const GRID = 6;
const CLEAR = 4;
/** The length of link to keep visible at the sender, and at the receiver, where the arrowhead is. */
const TAIL = 10;
const HEAD = 26;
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

function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}

export function nearestPointIn({ x, y, width, height }: Box, to: Point): Point {
  return { x: clamp(to.x, x, x + width), y: clamp(to.y, y, y + height) };
}

function coveredArea(card: Box, boxes: readonly Box[]): number {
  let area = 0;
  for (const { x, y, width, height } of boxes) {
    const across = Math.min(card.x + card.width + CLEAR, x + width) - Math.max(card.x - CLEAR, x);
    const down = Math.min(card.y + card.height + CLEAR, y + height) - Math.max(card.y - CLEAR, y);
    if (across > 0 && down > 0) area += across * down;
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
  const free = Math.max(0, room - card);
  const edge = Math.min(CLEAR, free / 2);
  const count = Math.max(1, Math.ceil((free - 2 * edge) / GRID));
  return Array.from({ length: count + 1 }, (_, i) => Math.round(edge + ((free - 2 * edge) * i) / count));
}

/** The position within `room` that is nearest to the middle of the link and covers least. */
export function placeCard(
  { width, height }: Size,
  { room, wire, ends, others, keepsTips = true }: Surroundings,
): PlacedCard {
  const middle = wire[wire.length >> 1] ?? centreOf({ x: 0, y: 0, ...room });
  const [tail = middle, head = middle] = [wire.at(0), wire.at(-1)];
  const ys = candidateOffsets(room.height, height);
  let [best, least] = [{ x: 0, y: 0, width, height }, Infinity];
  for (const x of candidateOffsets(room.width, width)) {
    for (const y of ys) {
      const card = { x, y, width, height };
      const gap = (point: Point): number => distance(nearestPointIn(card, point), point);
      let cost = distance(centreOf(card), middle) + COST.tie * gap(middle);
      if (cost >= least) continue;
      if (keepsTips)
        cost += COST.tip * (Math.max(0, 1 - gap(tail) / TAIL) / 2 + Math.max(0, 1 - gap(head) / HEAD));
      cost += COST.end * coveredArea(card, ends) + COST.other * coveredArea(card, others);
      if (cost < least) [best, least] = [card, cost];
    }
  }
  const isOnWire = wire.some((point) => distance(nearestPointIn(best, point), point) === 0);
  const tie = [middle, nearestPointIn(best, middle)] as const;
  return { ...best, tie: isOnWire || crosses(tie, [...ends, ...others]) ? null : tie };
}
