/** Lays out a fully connected group as a ring: cards on an ellipse, in the same circular order as in the scenario. */
import type { Box, Point } from '../geometry';

export interface RingSpace {
  /** The preferred size of the ring. Its cards may need more, except on a phone. */
  width: number;
  height: number;
  isPhone: boolean;
}

export interface Ring {
  /** Upper left corners of the cards, in the order of the members. */
  corners: readonly Point[];
  ellipse: Box;
  width: number;
  height: number;
}

const FULL_TURN = 2 * Math.PI;
const MIN_GAP = { x: 20, y: 5 };
const MIN_GAP_ON_PHONE = { x: 6, y: 8 };
/** The minimum separation of two cards along an axis. A radius that separated closer cards would fit no screen. */
const MIN_SEPARATION = 0.01;
/** The maximum vertical radius. A taller ring only looks empty. */
const MAX_RADIUS_Y = 190;
/** The preferred horizontal radius: enough for the action bar between the cards of a ring of five. */
const PREFERRED_RADIUS_X = 245;

/** The angle of each card. The angles are evenly spaced, keep the members' order, and move them least. */
function evenAnglesFor(angles: readonly number[], offsets: readonly number[]): number[] {
  const count = angles.length;
  const clockwise = angles.map((angle, member) => ({ angle, member })).sort((a, b) => a.angle - b.angle);
  let best = { moved: Infinity, seats: [...angles] };
  for (const offset of offsets) {
    for (let first = 0; first < count; first++) {
      const cardAngles = Array<number>(count).fill(0);
      let displacement = 0;
      for (const [i, { angle, member }] of clockwise.entries()) {
        const cardAngle = (offset + (FULL_TURN * ((i + first) % count)) / count) % FULL_TURN;
        cardAngles[member] = cardAngle;
        displacement += 1 - Math.cos(cardAngle - angle);
      }
      if (displacement < best.moved - 1e-6) best = { moved: displacement, seats: cardAngles };
    }
  }
  return best.seats;
}

/** The largest vertical radius with which both the cards and the ellipse stay within a height. */
function highestRadius(cardAngles: readonly number[], cardHeight: number, height: number): number {
  const down = cardAngles.map((cardAngle) => -Math.cos(cardAngle));
  const [top, bottom] = [-Math.min(...down), Math.max(...down)];
  let radius = MAX_RADIUS_Y;
  const reach = (side: number): number => Math.max(radius, side * radius + cardHeight / 2);
  while (radius > 0 && reach(top) + reach(bottom) > height) radius -= 2;
  return radius;
}

/**
 * The radius along one axis at which no two cards touch, given that along the other.
 * @param areTooClose whether two angles are too near to one another along the other axis
 * @param along the position of an angle along this axis, for a radius of 1
 */
function separatingRadius(
  cardAngles: readonly number[],
  apart: number,
  areTooClose: (a: number, b: number) => boolean,
  along: (cardAngle: number) => number,
): number {
  let radius = 0;
  for (const [i, a] of cardAngles.entries())
    for (const b of cardAngles.slice(i + 1))
      if (areTooClose(a, b))
        radius = Math.max(radius, apart / Math.max(MIN_SEPARATION, Math.abs(along(a) - along(b))));
  return radius;
}

function radiiOf(
  cardAngles: readonly number[],
  { width, height }: { width: number; height: number },
  space: RingSpace,
): [x: number, y: number] {
  const apart = space.isPhone ? MIN_GAP_ON_PHONE : MIN_GAP;
  const [apartX, apartY] = [width + apart.x, height + apart.y];
  if (cardAngles.length === 1) return [0, 0];
  if (space.isPhone) {
    const x = Math.max(0, (space.width - width) / 2);
    const isNear = (a: number, b: number): boolean => x * Math.abs(Math.sin(a) - Math.sin(b)) < apartX;
    return [x, Math.max(height / 2, separatingRadius(cardAngles, apartY, isNear, Math.cos))];
  }
  const y = Math.max(height / 2, highestRadius(cardAngles, height, space.height));
  const isNear = (a: number, b: number): boolean => y * Math.abs(Math.cos(a) - Math.cos(b)) < apartY;
  const preferredRadius = Math.min(PREFERRED_RADIUS_X, (space.width - width) / 2);
  return [Math.max(width / 2, preferredRadius, separatingRadius(cardAngles, apartX, isNear, Math.sin)), y];
}

/** The places of cards of one size, for members at these angles. */
export function ringOf(
  angles: readonly number[],
  card: { width: number; height: number },
  space: RingSpace,
): Ring {
  const halfStep = Math.PI / angles.length;
  const isNarrow = space.width < 2 * card.width + MIN_GAP_ON_PHONE.x;
  // In a ring of three, one card is at the right, so that lines from the left reach it between the other two.
  const offsets = angles.length === 3 ? [Math.PI / 2] : [0, halfStep];
  // On a phone lines come from above, so the top is left free.
  const cardAngles = evenAnglesFor(angles, space.isPhone ? [isNarrow ? Math.PI / 2 : halfStep] : offsets);
  const [radiusX, radiusY] = radiiOf(cardAngles, card, space);
  const centres = cardAngles.map((cardAngle) => ({
    x: radiusX * Math.sin(cardAngle),
    y: -radiusY * Math.cos(cardAngle),
  }));
  const left = Math.min(-radiusX, ...centres.map(({ x }) => x - card.width / 2));
  const top = Math.min(-radiusY, ...centres.map(({ y }) => y - card.height / 2));
  const right = Math.max(radiusX, ...centres.map(({ x }) => x + card.width / 2));
  const bottom = Math.max(radiusY, ...centres.map(({ y }) => y + card.height / 2));
  return {
    corners: centres.map(({ x, y }) => ({ x: x - card.width / 2 - left, y: y - card.height / 2 - top })),
    ellipse: { x: -radiusX - left, y: -radiusY - top, width: 2 * radiusX, height: 2 * radiusY },
    width: right - left,
    height: bottom - top,
  };
}
