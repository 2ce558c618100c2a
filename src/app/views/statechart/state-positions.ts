/** Computes the relative positions of a machine's states, before their sizes are known. */
import type { ChartArrows } from './arrows';

/** A relative position. The main states lie between -1 and 1, and the others are in a row at `SIDE_ROW_Y`. */
export interface StatePosition {
  id: string;
  x: number;
  y: number;
}

export const SIDE_ROW_Y = 2;

/** Up to this number of states, every order around the ring is tried. */
const MAX_PERMUTED_STATES = 8;

/**
 * Arranges the main states in a ring, clockwise from the upper left, so that connected states are near each other. The
 * other states are below.
 */
export function placeStates({ main, apart, parts: arrows }: ChartArrows): StatePosition[] {
  const ring = ringPositions(main.length);
  const row = apart.map((id, i) => ({
    id,
    x: apart.length === 1 ? 0 : -1 + (2 * i) / (apart.length - 1),
    y: SIDE_ROW_Y,
  }));
  const positionsFor = (order: readonly string[]): StatePosition[] => [
    ...order.map((id, i) => ({ id, x: ring[i]?.x ?? 0, y: ring[i]?.y ?? 0 })),
    ...row,
  ];
  const [first, ...others] = main;
  if (first === undefined) return row;
  if (main.length > MAX_PERMUTED_STATES) return positionsFor(main);
  let best = positionsFor(main);
  let bestLength = totalLength(best, arrows);
  for (const order of permutationsOf(others)) {
    const positions = positionsFor([first, ...order]);
    const length = totalLength(positions, arrows);
    if (length < bestLength - 1e-9) [best, bestLength] = [positions, length];
  }
  return best;
}

/** The positions for a number of states on a ring. */
function ringPositions(count: number): { x: number; y: number }[] {
  if (count === 1) return [{ x: 0, y: 0 }];
  if (count === 2) {
    return [
      { x: -1, y: 0 },
      { x: 1, y: 0 },
    ];
  }
  if (count === 3) {
    return [
      { x: -1, y: -1 },
      { x: 1, y: -1 },
      { x: 0, y: 1 },
    ];
  }
  if (count === 4) {
    return [
      { x: -1, y: -1 },
      { x: 1, y: -1 },
      { x: 1, y: 1 },
      { x: -1, y: 1 },
    ];
  }
  if (count > MAX_PERMUTED_STATES) return twoColumnPositions(count);
  return Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/**
 * The positions for many states, which would overlap on a ring: downwards on the left side, and upwards on the right
 * side.
 */
function twoColumnPositions(count: number): { x: number; y: number }[] {
  const left = Math.ceil(count / 2);
  const y = (row: number): number => -1 + (2 * row) / (left - 1);
  return Array.from({ length: count }, (_, i) =>
    i < left ? { x: -1, y: y(i) } : { x: 1, y: y(count - 1 - i) },
  );
}

function totalLength(positions: readonly StatePosition[], arrows: ChartArrows['parts']): number {
  const at = new Map(positions.map((position) => [position.id, position]));
  let total = 0;
  for (const { kind, from, to } of arrows) {
    const [a, b] = [at.get(from), at.get(to)];
    if (kind === 'bundle' && a && b) total += Math.hypot(a.x - b.x, a.y - b.y);
  }
  return total;
}

/** All permutations of a list, beginning with the given order. */
function* permutationsOf(ids: readonly string[]): Generator<readonly string[]> {
  if (ids.length <= 1) {
    yield ids;
    return;
  }
  for (const [i, id] of ids.entries()) {
    for (const rest of permutationsOf(ids.toSpliced(i, 1))) yield [id, ...rest];
  }
}
