/** Routes lines within a ring of cards, and from the ring's edge to a member, avoiding the other cards. */
import type { Box, Curve, Point } from '../geometry';
import {
  quadraticCurve,
  borderTowards,
  isClear,
  horizontalCurve,
  middleOf,
  straight,
  transposeCurve,
  transposeBox,
} from './curves';

/** The geometry of a ring that routing needs. */
export interface RingPlan {
  ellipse: Box;
  /** Its cards by id. */
  cards: ReadonlyMap<string, Box>;
}

/** Distance between a line from outside and the cards it passes, the best first. */
const CLEARANCES = [12, 4];
/** Lines end no nearer than this to the corner of a card. */
const CORNER_CLEARANCE = 8;
const SEARCH_STEP = 4;
/** Part of the height of an ellipse at which its sides are steep enough for a line to arrive. */
const ENTRY_HEIGHT_FRACTION = 0.85;
/** How strongly candidate lines bend towards the ring's centre, in the order in which they are tried. */
const PULLS = [0, 0.5, 1, 1.5, 2, 3];

/**
 * The points on the left or right of the ellipse that a horizontal line reaches without crossing a card, nearest to the
 * preferred y first.
 */
function* entryPoints(
  { ellipse, cards }: RingPlan,
  side: 'left' | 'right',
  preferredY: number,
  clearance: number,
): Generator<Point> {
  const middle = middleOf(ellipse);
  const [radiusX, radiusY] = [ellipse.width / 2, ellipse.height / 2];
  const sign = side === 'left' ? -1 : 1;
  const boxes = [...cards.values()];
  const reach = radiusY * ENTRY_HEIGHT_FRACTION;
  const start = Math.max(middle.y - reach, Math.min(middle.y + reach, preferredY));
  for (let offset = 0; offset < 2 * reach; offset += SEARCH_STEP) {
    for (const y of [start - offset, start + offset]) {
      if (Math.abs(y - middle.y) > reach) continue;
      const x = middle.x + sign * radiusX * Math.sqrt(1 - ((y - middle.y) / radiusY) ** 2);
      const isInTheWay = (box: Box): boolean =>
        y > box.y - clearance &&
        y < box.y + box.height + clearance &&
        (side === 'left' ? box.x < x : box.x + box.width > x);
      if (!boxes.some(isInTheWay)) yield { x, y };
    }
  }
}

/** The first curve that crosses no card; the last one when all do. */
function firstClearCurve(curves: readonly Curve[], others: readonly Box[]): Curve | undefined {
  return curves.find((curve) => isClear(curve, others)) ?? curves.at(-1);
}

const pulledBy = (from: Point, to: Point, centre: Point, pull: number): Point => {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
  return { x: x + (centre.x - x) * pull, y: y + (centre.y - y) * pull };
};

function others({ cards }: RingPlan, ids: readonly string[]): Box[] {
  return [...cards].filter(([id]) => !ids.includes(id)).map(([, box]) => box);
}

/**
 * Candidate paths from a point on the ellipse to a card's edge. Those that start horizontally come first, because the
 * line arrives horizontally.
 */
function candidatePaths(entry: Point, box: Box, centre: Point): Curve[][] {
  const middle = middleOf(box);
  const side = { x: entry.x < middle.x ? box.x : box.x + box.width, y: middle.y };
  const inner = { x: centre.x, y: entry.y };
  const corners = [
    { x: middle.x, y: entry.y },
    inner,
    ...PULLS.map((pull) => pulledBy(entry, middle, centre, pull)),
  ];
  return [
    [horizontalCurve(entry, side)],
    ...corners.map((corner) => [quadraticCurve(entry, borderTowards(box, corner), corner)]),
    // In a crowded ring only a sharp turn gets through.
    ...[centre.x, middle.x].flatMap((x) => {
      const turn = { x, y: entry.y };
      const ends = [
        borderTowards(box, turn),
        { x: side.x, y: box.y + CORNER_CLEARANCE },
        { x: side.x, y: box.y + box.height - CORNER_CLEARANCE },
      ];
      return ends.map((end) => [straight(entry, turn), straight(turn, end)]);
    }),
  ];
}

/** The path from a side of the ring to a card behind others; null when there is no gap between them. */
export function pathToMember(ring: RingPlan, side: 'left' | 'right', box: Box): Curve[] | null {
  const obstacles = [...ring.cards.values()].filter((other) => other !== box);
  for (const clearance of CLEARANCES) {
    for (const entry of entryPoints(ring, side, middleOf(box).y, clearance)) {
      const path = candidatePaths(entry, box, middleOf(ring.ellipse)).find((curves) =>
        curves.every((curve) => isClear(curve, obstacles)),
      );
      if (path) return path;
    }
  }
  return null;
}

/** Candidate vertical lines between two cards, one above the other. */
function verticalLines(a: Box, b: Box): Curve[] {
  const [low, high] = [Math.max(a.x, b.x), Math.min(a.x + a.width, b.x + b.width)];
  const [isAbove, inset] = [a.y < b.y, 14];
  if (high - low < 2 * inset) return [];
  return [low + inset, high - inset].map((x) =>
    straight({ x, y: isAbove ? a.y + a.height : a.y }, { x, y: isAbove ? b.y : b.y + b.height }),
  );
}

export function pathBetweenMembers(ring: RingPlan, a: string, b: string): Curve[] {
  const [boxA, boxB] = [ring.cards.get(a), ring.cards.get(b)];
  if (!boxA || !boxB) return [];
  const centre = middleOf(ring.ellipse);
  const [from, to] = [middleOf(boxA), middleOf(boxB)];
  const curves = PULLS.map((pull) => {
    const towards = pulledBy(from, to, centre, pull);
    return quadraticCurve(
      borderTowards(boxA, pull > 0 ? towards : to),
      borderTowards(boxB, pull > 0 ? towards : from),
      towards,
    );
  });
  const horizontalLines = verticalLines(transposeBox(boxA), transposeBox(boxB)).map(transposeCurve);
  const curve = firstClearCurve(
    [...curves.slice(0, 1), ...verticalLines(boxA, boxB), ...horizontalLines, ...curves.slice(1)],
    others(ring, [a, b]),
  );
  return curve ? [curve] : [];
}
