/**
 * The positions and sizes of the nodes on a ring. The first node is at the top, and the others follow clockwise.
 * Pure.
 */

import type { Curve, Point } from '../../canvas/geometry';

export interface RingLayout {
  width: number;
  height: number;
  /** Radius of a node. */
  nodeR: number;
  centres: readonly Point[];
}

const LARGEST_NODE = 54;
const SMALLEST_NODE = 26;
/** The space around a node for its timer and the votes above it. */
const AROUND_NODE = 24;
/** The minimum space between two neighbours, as a share of a node's diameter. */
const BETWEEN = 0.55;
/** In a wide room the ring is up to so many times as wide as high. */
const STRETCH = 1.3;
/** In a low room it is wider still, so that its links can be seen. */
const LEAST_ACROSS = 190;

/** The layout for a number of nodes in the available space. */
export function layoutRing(count: number, width: number, height: number): RingLayout {
  const room = Math.max(0, Math.min(width, height) / 2 - AROUND_NODE);
  // With a node radius r and a ring radius R, the distance between neighbours is 2 R sin(π/n), and R + r must fit
  // into the available space.
  const sin = count > 1 ? Math.sin(Math.PI / count) : 1;
  const wanted = count > 1 ? (room * sin) / (1 + BETWEEN + sin) : room;
  const nodeR = Math.round(Math.min(LARGEST_NODE, Math.max(SMALLEST_NODE, wanted)));
  const edge = AROUND_NODE + nodeR;
  // With an odd number no node stands at the very bottom, so the ring can be larger.
  const lowest = count % 2 === 1 && count > 1 ? Math.cos(Math.PI / count) : 1;
  const widest = count > 1 ? Math.max(0, width / 2 - edge) : 0;
  const down = Math.min(widest, Math.max(0, height - 2 * edge) / (1 + lowest));
  const across = Math.min(widest, Math.max(LEAST_ACROSS, STRETCH * down));
  const middleY = (height + down * (1 - lowest)) / 2;
  const centres = Array.from({ length: count }, (_, i): Point => {
    const angle = (2 * Math.PI * i) / count - Math.PI / 2;
    return { x: width / 2 + across * Math.cos(angle), y: middleY + down * Math.sin(angle) };
  });
  return { width, height, nodeR, centres };
}

/** The distance from a node to the start of its links, outside the timer. */
export const SOCKET = 12;

/** The straight path of a link between two nodes, in the format of the canvas. */
export function chord(a: Point, b: Point, nodeR: number): Curve {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const gap = Math.min(nodeR + SOCKET, length / 2);
  const at = (along: number): Point => ({
    x: a.x + ((b.x - a.x) * along) / length,
    y: a.y + ((b.y - a.y) * along) / length,
  });
  const way = length - 2 * gap;
  return {
    from: at(gap),
    controlA: at(gap + way / 3),
    controlB: at(gap + (2 * way) / 3),
    to: at(length - gap),
  };
}

/** The remaining share of a timer: 1 when it has just been set, 0 when it fires. */
export function leftOfDial(dueUs: number, spanUs: number, nowUs: number): number {
  return spanUs > 0 ? Math.min(1, Math.max(0, (dueUs - nowUs) / spanUs)) : 0;
}

/** The positions of the dots for votes, in a row above a node and relative to its centre. */
export function voteDots(count: number, nodeR: number): { places: readonly Point[]; r: number } {
  const r = count > 7 ? 3.5 : 4;
  const apart = Math.min(2 * r + 3, (2 * nodeR + 20) / Math.max(1, count));
  const y = -nodeR - 17;
  return {
    r,
    places: Array.from({ length: count }, (_, i) => ({ x: (i - (count - 1) / 2) * apart, y })),
  };
}
