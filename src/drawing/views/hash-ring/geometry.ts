/**
 * Maps hash positions to SVG coordinates on the ring. Position 0 is at the top, and positions increase clockwise. Pure.
 */

const HASH_SPACE = 4294967296;
/** The inner and outer radius of the ring. */
export const INNER_RADIUS = 150;
export const OUTER_RADIUS = 168;
/** The radius of the first row of keys, the distance between rows, and their number. */
const FIRST_ROW_RADIUS = 179;
const ROW_GAP = 10;
const ROWS = 6;
/** The minimum distance between keys of one row. */
const MIN_KEY_GAP = 9;

export interface Point {
  x: number;
  y: number;
}

/** The angle of a position, clockwise from the top, in radians. */
export function angleOf(position: number): number {
  return (2 * Math.PI * position) / HASH_SPACE;
}

export function coordinatesAt(position: number, radius: number): Point {
  const angle = angleOf(position);
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
}

/** A hash range with one owner. `from` is negative for the range that wraps around position 0. */
export interface Arc {
  owner: number;
  from: number;
  to: number;
}

/** The ring's hash ranges. A virtual node (point) owns the range before it. Adjacent ranges of one owner are merged. */
export function arcsOf(points: Float64Array, owners: Int32Array): Arc[] {
  const arcs: Arc[] = [];
  let from = (points.at(-1) ?? 0) - HASH_SPACE;
  for (const [i, to] of points.entries()) {
    const owner = owners[i] ?? -1;
    const last = arcs.at(-1);
    if (last?.owner === owner) last.to = to;
    else arcs.push({ owner, from, to });
    from = to;
  }
  return arcs;
}

function formatCoordinate(value: number): string {
  return value.toFixed(2);
}

/** The SVG path of a segment of the ring. */
export function arcPath({ from, to }: { from: number; to: number }, inner: number, outer: number): string {
  // A full turn would begin and end at the same point, and SVG would draw nothing.
  const end = Math.min(to, from + HASH_SPACE * 0.99999);
  const large = end - from > HASH_SPACE / 2 ? 1 : 0;
  const [a, b, c, d] = [
    coordinatesAt(from, outer),
    coordinatesAt(end, outer),
    coordinatesAt(end, inner),
    coordinatesAt(from, inner),
  ].map(({ x, y }) => `${formatCoordinate(x)} ${formatCoordinate(y)}`);
  const arc = (radius: number, sweep: number): string => `A${radius} ${radius} 0 ${large} ${sweep}`;
  return `M${a ?? ''}${arc(outer, 1)} ${b ?? ''}L${c ?? ''}${arc(inner, 0)} ${d ?? ''}Z`;
}

/**
 * The positions of keys outside the ring. Each key is in the first row with space at its angle, or otherwise in the
 * last row.
 */
export function keyCoordinates(positions: Float64Array): Point[] {
  const order = [...positions.keys()].sort((a, b) => (positions[a] ?? 0) - (positions[b] ?? 0));
  const lastAngleByRow = new Array<number>(ROWS).fill(-Infinity);
  const coordinates: Point[] = [...positions].map(() => ({ x: 0, y: 0 }));
  for (const key of order) {
    const position = positions[key] ?? 0;
    const angle = angleOf(position);
    const freeRow = lastAngleByRow.findIndex(
      (end, row) => (angle - end) * (FIRST_ROW_RADIUS + row * ROW_GAP) >= MIN_KEY_GAP,
    );
    const row = freeRow < 0 ? ROWS - 1 : freeRow;
    lastAngleByRow[row] = angle;
    coordinates[key] = coordinatesAt(position, FIRST_ROW_RADIUS + row * ROW_GAP);
  }
  return coordinates;
}
