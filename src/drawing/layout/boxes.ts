/** Helpers for rectangles, and for choosing among candidate positions. */
import type { Box, Point } from '../geometry';

export const inflateBox = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

export const containsPoint = (box: Box, { x, y }: Point): boolean =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

export const containsBox = (outer: Box, inner: Box): boolean =>
  containsPoint(outer, inner) &&
  containsPoint(outer, { x: inner.x + inner.width, y: inner.y + inner.height });

export function unionOfBoxes(a: Box, b: Box): Box {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return {
    x,
    y,
    width: Math.max(a.x + a.width, b.x + b.width) - x,
    height: Math.max(a.y + a.height, b.y + b.height) - y,
  };
}

/** The candidate with the lowest finite cost; the first one on a tie. */
export function cheapest<T extends { cost: number }>(all: readonly T[]): T | undefined {
  return all.reduce<T | undefined>(
    (best, one) => (one.cost < (best?.cost ?? Infinity) ? one : best),
    undefined,
  );
}
