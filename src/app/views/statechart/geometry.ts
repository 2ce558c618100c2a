/** Boxes and curves, and their intersections. Units are pixels, and y increases downwards. */

export interface Point {
  x: number;
  y: number;
}

/** `x` and `y` are its upper left corner. */
export interface Box extends Point {
  w: number;
  h: number;
}

/** The route of an arrow: an SVG path, points along it, and the position of the head. */
export interface Route {
  d: string;
  points: readonly Point[];
  bounds: Box;
  tip: Point;
  /** The direction of the head in degrees, clockwise from the right. */
  angle: number;
}

export type Side = 'top' | 'right' | 'bottom' | 'left';

const OUTWARDS: Readonly<Record<Side, Point>> = {
  top: { x: 0, y: -1 },
  right: { x: 1, y: 0 },
  bottom: { x: 0, y: 1 },
  left: { x: -1, y: 0 },
};

/** The distance between two points of a route. */
const SPACING = 8;
/** Intersections are computed with every n-th point of a route, which is precise enough. */
const SAMPLE_STRIDE = 4;

export function centreOf({ x, y, w, h }: Box): Point {
  return { x: x + w / 2, y: y + h / 2 };
}

export function boxAround({ x, y }: Point, w: number, h: number): Box {
  return { x: x - w / 2, y: y - h / 2, w, h };
}

/** The common area of two boxes, after one of them has been enlarged by a margin on every side. */
export function overlapArea(a: Box, b: Box, margin = 0): number {
  const w = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x) + margin;
  const h = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y) + margin;
  return w > 0 && h > 0 ? w * h : 0;
}

export function isInside({ x, y }: Point, box: Box, margin = 0): boolean {
  return x > box.x - margin && x < box.x + box.w + margin && y > box.y - margin && y < box.y + box.h + margin;
}

/** The number of points of a route that lie inside a box. */
export function pointsInside({ points, bounds }: Route, box: Box, margin = 0): number {
  if (overlapArea(bounds, box, margin + 1) === 0) return 0;
  let count = 0;
  for (const point of points) if (isInside(point, box, margin)) count++;
  return count;
}

/** The number of times that two routes cross. */
export function crossingsOf(a: Route, b: Route): number {
  if (overlapArea(a.bounds, b.bounds, 1) === 0) return 0;
  let count = 0;
  for (let i = SAMPLE_STRIDE; i < a.points.length + SAMPLE_STRIDE - 1; i += SAMPLE_STRIDE) {
    const [a0, a1] = [a.points[i - SAMPLE_STRIDE], a.points[i] ?? a.tip];
    for (let k = SAMPLE_STRIDE; k < b.points.length + SAMPLE_STRIDE - 1; k += SAMPLE_STRIDE) {
      if (segmentsCross(a0, a1, b.points[k - SAMPLE_STRIDE], b.points[k] ?? b.tip)) count++;
    }
  }
  return count;
}

function segmentsCross(a?: Point, b?: Point, c?: Point, d?: Point): boolean {
  if (!a || !b || !c || !d) return false;
  return isClockwise(a, b, c) !== isClockwise(a, b, d) && isClockwise(c, d, a) !== isClockwise(c, d, b);
}

function isClockwise(a: Point, b: Point, c: Point): boolean {
  return (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
}

/** The smallest box around boxes. */
export function boundsOf(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.w));
  const bottom = Math.max(...boxes.map((box) => box.y + box.h));
  return { x, y, w: right - x, h: bottom - y };
}

/**
 * A curve between two cards. It lies to the right of the straight line, so that two opposite curves do not overlap.
 * @param shift the distance by which both ends are moved to the right, in pixels
 * @param bow the further distance by which the middle is moved to the right; negative to the left
 */
export function curveBetween(from: Box, to: Box, shift: number, bow: number): Route {
  const a = centreOf(from);
  const b = centreOf(to);
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const right = { x: -(b.y - a.y) / length, y: (b.x - a.x) / length };
  const start = offsetPoint(a, right, shift);
  const end = offsetPoint(b, right, shift);
  const control = offsetPoint({ x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }, right, 2 * bow);
  const pointAt = (t: number): Point => blossom(start, control, end, t, t);
  const first = exitParameter(0, (t) => isInside(pointAt(t), from));
  const last = exitParameter(1, (t) => isInside(pointAt(t), to, 1));
  const p0 = pointAt(first);
  const p1 = blossom(start, control, end, first, last);
  const p2 = pointAt(last);
  return routeOf(`M${formatPoint(p0)}Q${formatPoint(p1)} ${formatPoint(p2)}`, (t) =>
    blossom(p0, p1, p2, t, t),
  );
}

/** Finds by bisection the parameter `t` at which a curve leaves the box that contains one of its ends. */
function exitParameter(end: 0 | 1, isIn: (t: number) => boolean): number {
  let [inside, out] = [end as number, 0.5];
  for (let i = 0; i < 12; i++) {
    const middle = (inside + out) / 2;
    if (isIn(middle)) inside = middle;
    else out = middle;
  }
  return out;
}

/** A small loop at a side of a card. `offset` runs from -1 to 1 along that side. */
export function loopAt(card: Box, side: Side, offset: number): Route {
  const { foot, out, aside } = anchorOnSide(card, side, offset);
  const p0 = offsetPoint(foot, aside, -7);
  const p1 = offsetPoint(offsetPoint(foot, aside, -19), out, 30);
  const p2 = offsetPoint(offsetPoint(foot, aside, 19), out, 30);
  const p3 = offsetPoint(offsetPoint(foot, aside, 7), out, 1);
  return routeOf(`M${formatPoint(p0)}C${formatPoint(p1)} ${formatPoint(p2)} ${formatPoint(p3)}`, (t) =>
    cubic(p0, p1, p2, p3, t),
  );
}

/** A short arrow into a side of a card, without a source. */
export function stubAt(card: Box, side: Side, offset: number): Route {
  const { foot, out } = anchorOnSide(card, side, offset);
  const p0 = offsetPoint(foot, out, 26);
  const p1 = offsetPoint(foot, out, 1);
  return routeOf(`M${formatPoint(p0)}L${formatPoint(p1)}`, (t) =>
    blossom(p0, offsetPoint(foot, out, 13.5), p1, t, t),
  );
}

/** A point on a side of a card, with the directions away from the card and along the side. */
function anchorOnSide(card: Box, side: Side, offset: number): { foot: Point; out: Point; aside: Point } {
  const out = OUTWARDS[side];
  const aside = { x: -out.y, y: out.x };
  const maxOffset = side === 'top' || side === 'bottom' ? card.w / 2 - 16 : card.h / 2 - 12;
  const edge = offsetPoint(
    centreOf(card),
    out,
    side === 'top' || side === 'bottom' ? card.h / 2 : card.w / 2,
  );
  return { foot: offsetPoint(edge, aside, offset * maxOffset), out, aside };
}

function offsetPoint(from: Point, direction: Point, by: number): Point {
  return { x: from.x + direction.x * by, y: from.y + direction.y * by };
}

/**
 * The blossom (polar form) of a quadratic Bézier curve. With `s` equal to `t`, it is the point of the curve at `t`.
 */
function blossom(p0: Point, p1: Point, p2: Point, s: number, t: number): Point {
  const a = (1 - s) * (1 - t);
  const b = (1 - s) * t + s * (1 - t);
  const c = s * t;
  return { x: a * p0.x + b * p1.x + c * p2.x, y: a * p0.y + b * p1.y + c * p2.y };
}

function cubic(p0: Point, p1: Point, p2: Point, p3: Point, t: number): Point {
  const a = blossom(p0, p1, p2, t, t);
  const b = blossom(p1, p2, p3, t, t);
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t };
}

function routeOf(d: string, point: (t: number) => Point): Route {
  const rough = Array.from({ length: 9 }, (_, i) => point(i / 8));
  const length = rough.reduce((sum, p, i) => sum + distance(p, rough[i - 1] ?? p), 0);
  const count = Math.max(6, Math.ceil(length / SPACING));
  const points = Array.from({ length: count + 1 }, (_, i) => point(i / count));
  const tip = point(1);
  const before = point(1 - Math.min(0.5, 7 / Math.max(1, length)));
  return {
    d,
    points,
    bounds: boundsOf(points.map(({ x, y }) => ({ x, y, w: 0, h: 0 }))),
    tip,
    angle: (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI,
  };
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function formatPoint({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}
