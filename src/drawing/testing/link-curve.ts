/** Curves between two boxes, as links have them, for tests of what moves along them. */
import type { Box, Curve, Point } from '../geometry';

type Side = 'left' | 'right' | 'top' | 'bottom';

function socket(box: Box, side: Side): Point {
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  switch (side) {
    case 'left':
      return { x: box.x, y: middle.y };
    case 'right':
      return { x: box.x + box.width, y: middle.y };
    case 'top':
      return { x: middle.x, y: box.y };
    case 'bottom':
      return { x: middle.x, y: box.y + box.height };
  }
}

/** Sides that face each other: beside one another when there is room between them, else above one another. */
function facingSides(a: Box, b: Box): [Side, Side] {
  if (b.x >= a.x + a.width) return ['right', 'left'];
  if (a.x >= b.x + b.width) return ['left', 'right'];
  return b.y >= a.y ? ['bottom', 'top'] : ['top', 'bottom'];
}

/** The curve between two boxes, from the middle of a side to the side that faces it. */
export function linkCurve(a: Box, b: Box): Curve {
  const [sideA, sideB] = facingSides(a, b);
  const from = socket(a, sideA);
  const to = socket(b, sideB);
  const level = sideA === 'left' || sideA === 'right';
  const reach = Math.max(24, (level ? Math.abs(to.x - from.x) : Math.abs(to.y - from.y)) * 0.5);
  const move = (point: Point, side: Side): Point => ({
    x: point.x + (side === 'right' ? reach : side === 'left' ? -reach : 0),
    y: point.y + (side === 'bottom' ? reach : side === 'top' ? -reach : 0),
  });
  return { from, controlA: move(from, sideA), controlB: move(to, sideB), to };
}
