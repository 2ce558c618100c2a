/** Boxes and routes. Units are pixels, and y increases downwards. */
import type { Point } from '../../geometry';

/** `x` and `y` are its upper left corner. */
export interface Box extends Point {
  w: number;
  h: number;
}

/** The route of an arrow: an SVG path, its corners, and the position of the head. */
export interface Route {
  d: string;
  points: readonly Point[];
  bounds: Box;
  tip: Point;
  /** The direction of the head in degrees, clockwise from the right. */
  angle: number;
}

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

/** The smallest box around boxes. */
export function boundsOf(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.w));
  const bottom = Math.max(...boxes.map((box) => box.y + box.h));
  return { x, y, w: right - x, h: bottom - y };
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
