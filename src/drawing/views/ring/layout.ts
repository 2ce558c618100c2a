/**
 * The positions and sizes of the nodes on a ring. The first node is at the top, and the others follow clockwise.
 * Pure.
 */
import type { Curve, Point } from '../../geometry';

export interface RingLayout {
  width: number;
  height: number;
  /** Radius of a node. */
  nodeR: number;
  centres: readonly Point[];
}

const LARGEST_NODE = 46;
const SMALLEST_NODE = 22;
/** The width is at least this many node radii, so that a message label fits between the nodes. */
const NODES_ACROSS = 10;
/** The distance from a node to the start of its links, outside the timer. */
export const LINK_GAP = 10;
/** In a wide container, the ring is an ellipse with up to this ratio of width to height. */
const MAX_ASPECT = 1.3;
/** In a low container, the horizontal radius is still at least this, if it fits, so that the links stay visible. */
const MIN_RADIUS_X = 220;
/** With more nodes than this, the links between neighbours shrink instead of the nodes. */
const MAX_SPACED_NODES = 5;

/** The layout for a number of nodes in the available space. They are as large as their neighbours allow. */
export function layoutRing(count: number, width: number, height: number): RingLayout {
  const largest = Math.max(SMALLEST_NODE, Math.min(LARGEST_NODE, Math.floor(width / NODES_ACROSS)));
  for (let nodeR = largest; ; nodeR--) {
    const centres = centresOf(count, width, height, nodeR + LINK_GAP);
    const minDistance = 2 * (nodeR + LINK_GAP) + (count > MAX_SPACED_NODES ? 2 : 0.7 * nodeR);
    const hasSpace = centres.every((a, i) =>
      centres.slice(i + 1).every((b) => Math.hypot(a.x - b.x, a.y - b.y) >= minDistance),
    );
    if (hasSpace || nodeR === SMALLEST_NODE) return { width, height, nodeR, centres };
  }
}

function centresOf(count: number, width: number, height: number, margin: number): Point[] {
  if (count === 1) return [{ x: width / 2, y: height / 2 }];
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count - Math.PI / 2);
  // Often no node stands at the very bottom or at the very side, so the ring can be larger.
  const lowest = Math.max(...angles.map(Math.sin));
  const widest = Math.max(0, width / 2 - margin) / Math.max(0.5, ...angles.map(Math.cos));
  const radiusY = Math.min(MAX_ASPECT * widest, Math.max(0, height - 2 * margin) / (1 + lowest));
  const radiusX = Math.min(widest, Math.max(MIN_RADIUS_X, MAX_ASPECT * radiusY));
  const middleY = (height + radiusY * (1 - lowest)) / 2;
  return angles.map((angle) => ({
    x: width / 2 + radiusX * Math.cos(angle),
    y: middleY + radiusY * Math.sin(angle),
  }));
}

/** The straight link between two nodes, as the Bézier curve that the canvas expects. */
export function chord(a: Point, b: Point, nodeR: number): Curve {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const gap = Math.min(nodeR + LINK_GAP, length / 2);
  const at = (along: number): Point => ({
    x: a.x + ((b.x - a.x) * along) / length,
    y: a.y + ((b.y - a.y) * along) / length,
  });
  const linkLength = length - 2 * gap;
  return {
    from: at(gap),
    controlA: at(gap + linkLength / 3),
    controlB: at(gap + (2 * linkLength) / 3),
    to: at(length - gap),
  };
}

/** The remaining share of a timer: 1 when it has just been set, 0 when it fires. */
export function timerFractionLeft(dueUs: number, spanUs: number, nowUs: number): number {
  return spanUs > 0 ? Math.min(1, Math.max(0, (dueUs - nowUs) / spanUs)) : 0;
}

/** The diameter of the dots for votes inside a node, and the gap between them. */
export function voteDots(count: number, nodeR: number): { size: number; gap: number } {
  const step = Math.min(13, (1.5 * nodeR) / Math.max(1, count));
  return { size: 0.8 * step, gap: 0.2 * step };
}
