/** Turns the planned routes of the builder's links into paths, and tells how wide each gap must be for them. */
import type { Point } from '../../../drawing/geometry';
import type { GapEnd, Hop } from './routing';

/** A start, and then lines of one point and Bézier curves of three. */
export type Path = readonly (readonly Point[])[];

/** The positions within one gap. */
export interface GapPlaces {
  fans: Record<GapEnd['side'], number>;
  firstTrackX: number;
  trackStep: number;
  labelX: number;
}

/** Nothing but the links of a port comes this near to it. */
const PORT_ROOM = 15;
const CORNER_RADIUS = 9;
const TRACK_STEP = { least: 8, most: 16 };
/** The room for the dot of a link without a label. */
const LEAST_LABEL_WIDTH = 14;

/** From left to right a gap has a fan, the tracks, the labels and another fan. */
function widthsOf(hops: readonly Hop[]) {
  const ends = hops.flatMap(({ from, to }) => [from, to]);
  const fanAt = (side: GapEnd['side']): number =>
    PORT_ROOM +
    Math.max(0, ...ends.map((end) => (end.side === side ? Math.abs(end.y - end.anchor.y) : 0))) / 2;
  const steps = Math.max(-1, ...hops.map(({ track }) => track ?? -1));
  const fans = { left: fanAt('left'), right: fanAt('right') };
  const tracks = steps < 0 ? 0 : 2 * CORNER_RADIUS + steps * TRACK_STEP.least;
  const labels = Math.max(
    0,
    ...ends.map(({ label }) => (label ? Math.max(LEAST_LABEL_WIDTH, label.width) : 0)),
  );
  return { fans, steps, tracks, total: fans.left + tracks + labels + fans.right };
}

export const neededWidthOf = (hops: readonly Hop[]): number =>
  hops.length === 0 ? 0 : Math.ceil(widthsOf(hops).total);

/** Spare width first parts the tracks, and then goes to both sides of them. */
export function placesInGap(hops: readonly Hop[], begin: number, end: number): GapPlaces {
  const { fans, steps, tracks, total } = widthsOf(hops);
  const spare = Math.max(0, end - begin - total);
  const parting = steps > 0 ? Math.min(spare / 2, steps * (TRACK_STEP.most - TRACK_STEP.least)) : 0;
  const tracksBegin = begin + fans.left + (steps < 0 ? 0 : (spare - parting) / 2);
  return {
    fans,
    firstTrackX: tracksBegin + CORNER_RADIUS,
    trackStep: TRACK_STEP.least + parting / Math.max(1, steps),
    labelX: (tracksBegin + tracks + parting + end - fans.right) / 2,
  };
}

/** The direction from a side into its gap. */
const inwardsOf = ({ side }: GapEnd): number => (side === 'left' ? 1 : -1);

/** The four points of the curve from an anchor to the height of its link. */
function fanOf(end: GapEnd, { fans }: GapPlaces): Point[] {
  const { anchor, y } = end;
  const length = inwardsOf(end) * fans[end.side];
  return [anchor, anchor, { x: anchor.x + length * 0.4, y }, { x: anchor.x + length, y }];
}

/** The four points of the bend from the height of an end into a track. */
function bendOf(end: GapEnd, trackX: number, towardsY: number): Point[] {
  const rise = Math.sign(towardsY - end.y) * Math.min(CORNER_RADIUS, Math.abs(towardsY - end.y) / 2);
  const run = inwardsOf(end) * CORNER_RADIUS;
  // Two low bends join without becoming upright.
  const lean = 1 - Math.abs(rise) / CORNER_RADIUS;
  return [
    { x: trackX - run, y: end.y },
    { x: trackX - run * 0.45, y: end.y },
    { x: trackX - run * 0.3 * lean, y: end.y + rise * 0.45 },
    { x: trackX, y: end.y + rise },
  ];
}

export function pathOf(route: readonly Hop[], places: readonly GapPlaces[]): Path {
  return route.flatMap(({ from, to, track }) => {
    const gap = places[from.gap];
    if (!gap) return [];
    const trackX = gap.firstTrackX + (track ?? 0) * gap.trackStep;
    const bends = track === null ? [] : [bendOf(from, trackX, to.y), bendOf(to, trackX, from.y).reverse()];
    return [fanOf(from, gap), ...bends, fanOf(to, gap).reverse()].flatMap((curve) => [
      curve.slice(0, 1),
      curve.slice(1),
    ]);
  });
}

export function formatPath(path: Path): string {
  const format = ({ x, y }: Point): string => `${Number(x.toFixed(1))},${Number(y.toFixed(1))}`;
  return path
    .map((points, i) => (i === 0 ? 'M' : points.length === 1 ? 'L' : 'C') + points.map(format).join(' '))
    .join('');
}
