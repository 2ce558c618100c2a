/** Geometry for the diagram: points, boxes, Bézier curves, and the sampled tracks that messages move along. */

export interface Point {
  x: number;
  y: number;
}

export interface Size {
  width: number;
  height: number;
}

/** An axis-aligned rectangle. `x` and `y` are its top left corner. */
export interface Box extends Point, Size {}

/** A cubic Bézier curve. */
export interface Curve {
  from: Point;
  controlA: Point;
  controlB: Point;
  to: Point;
}

/** A curve, or several that follow one another, as SVG path data. */
export function curvePath(curves: Curve | readonly Curve[]): string {
  const p = (point: Point): string => `${point.x.toFixed(1)},${point.y.toFixed(1)}`;
  return [curves]
    .flat()
    .map(({ from, controlA, controlB, to }) => `M${p(from)} C${p(controlA)} ${p(controlB)} ${p(to)}`)
    .join(' ');
}

/** The point of a curve at the parameter `t`, from 0 to 1. */
export function curvePoint({ from, controlA, controlB, to }: Curve, t: number): Point {
  const u = 1 - t;
  const [a, b, c, d] = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
  return {
    x: a * from.x + b * controlA.x + c * controlB.x + d * to.x,
    y: a * from.y + b * controlA.y + c * controlB.y + d * to.y,
  };
}

/** A path sampled at equal distances, so that messages move at constant speed without evaluating curves per frame. */
export interface Track {
  /** Pairs of x and y. */
  points: Float64Array;
  length: number;
}

const SEGMENTS = 40;
const SAMPLES_PER_CURVE = 160;

/** Samples consecutive curves. `offset` shifts the track sideways, to separate the two directions of a link. */
export function trackOf(curves: Curve | readonly Curve[], offset: number): Track {
  const samples = [curves]
    .flat()
    .flatMap((curve, i) =>
      Array.from({ length: SAMPLES_PER_CURVE + (i === 0 ? 1 : 0) }, (_, k) =>
        curvePoint(curve, (k + (i === 0 ? 0 : 1)) / SAMPLES_PER_CURVE),
      ),
    );
  const last = samples.length - 1;
  const lengths = [0];
  for (let i = 1; i <= last; i++) {
    const [a, b] = [samples[i - 1], samples[i]];
    if (a && b) lengths.push((lengths[i - 1] ?? 0) + Math.hypot(b.x - a.x, b.y - a.y));
  }
  const length = lengths[last] ?? 0;
  const points = new Float64Array((SEGMENTS + 1) * 2);
  let at = 0;
  for (let segment = 0; segment <= SEGMENTS; segment++) {
    const distance = (length * segment) / SEGMENTS;
    while (at < last - 1 && (lengths[at + 1] ?? 0) < distance) at++;
    const [a, b] = [samples[at], samples[at + 1]];
    if (!a || !b) continue;
    const sampleLength = (lengths[at + 1] ?? 0) - (lengths[at] ?? 0);
    const remainder = sampleLength > 0 ? (distance - (lengths[at] ?? 0)) / sampleLength : 0;
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const size = Math.hypot(dx, dy) || 1;
    points[2 * segment] = a.x + dx * remainder - (dy / size) * offset;
    points[2 * segment + 1] = a.y + dy * remainder + (dx / size) * offset;
  }
  return { points, length };
}

/** The position at a fraction of the track, from 0 to 1. The result is written into `out`. */
export function pointOnTrack({ points }: Track, fraction: number, out: Point): Point {
  const at = Math.min(1, Math.max(0, fraction)) * SEGMENTS;
  const segment = Math.min(SEGMENTS - 1, Math.floor(at));
  const remainder = at - segment;
  const x0 = points[2 * segment] ?? 0;
  const y0 = points[2 * segment + 1] ?? 0;
  out.x = x0 + ((points[2 * segment + 2] ?? 0) - x0) * remainder;
  out.y = y0 + ((points[2 * segment + 3] ?? 0) - y0) * remainder;
  return out;
}

/** The direction at a fraction of the track, in radians. */
export function headingOnTrack(track: Track, fraction: number): number {
  const [a, b] = [
    { x: 0, y: 0 },
    { x: 0, y: 0 },
  ];
  pointOnTrack(track, fraction - 0.01, a);
  pointOnTrack(track, fraction + 0.01, b);
  return Math.atan2(b.y - a.y, b.x - a.x);
}

/**
 * Tells on which side of the line through `a` and `b` a point lies: the result is positive on one side and negative
 * on the other.
 */
export function sideOfLine(a: Point, b: Point, point: Point): number {
  return (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x);
}

/** Tells whether two boxes overlap. */
export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
