/**
 * Plans the ways of the builder's links, with x along the request path and y across it. In the gap before a lane, each
 * link has a height of its own at both sides, and a vertical track of its own between them, so links only ever cross
 * at right angles. Its label stands on its last stretch, past all tracks.
 */
import type { Size, Box, Point } from '../../../drawing/geometry';
import { spread } from '../../../drawing/layout/spread';

/** A link from a port to an inlet. */
export interface Connection {
  start: Point & { lane: number };
  end: Point & { lane: number };
  label: Size;
}

/** Where a link enters or leaves a gap. Gap n lies before lane n. */
export interface GapEnd {
  gap: number;
  side: 'left' | 'right';
  /** A port, an inlet, or the edge of a lane that the link passes. */
  anchor: Point;
  /** The height to which it fans out from there. */
  y: number;
  /** Set at an inlet. */
  label?: Size;
}

/** The part of a link in one gap. */
export interface Hop {
  from: GapEnd;
  to: GapEnd;
  /** Null for a level one. */
  track: number | null;
}

/** A range of heights at which links can pass a lane, and the ends of those that do. */
interface Corridor {
  low: number;
  high: number;
  passing: { ends: GapEnd[]; goalY: number }[];
}

/** The distance between parallel links, and the least at which two are still told apart. */
export const LINK_STEP = 7;
const LEAST_APART = 5;
/** The height of a link's button, and the room around a label. */
const [BUTTON_SIZE, LABEL_MARGIN] = [24, 8];
/** Links keep this far from a card, and further from the side at which its copies are stacked. */
const CLEARANCE = { plain: 5, stacked: 13, outer: 16 };
const TOP = 4;

export const extentOf = (lane: readonly Box[]): { begin: number; end: number } => ({
  begin: Math.min(...lane.map(({ x }) => x)),
  end: Math.max(...lane.map(({ x, width }) => x + width)),
});

const clamp = (y: number, { low, high }: Corridor): number => Math.max(low, Math.min(high, y));

function corridorsOf(lane: readonly Box[], isTurned: boolean): Corridor[] {
  const { plain, stacked, outer } = CLEARANCE;
  const [below, above] = isTurned ? [stacked, plain] : [plain, stacked];
  return [undefined, ...lane].map((upper, i) => {
    const lower = lane[i];
    return {
      low: upper ? upper.y + upper.height + (lower ? below : outer) : TOP,
      high: lower ? lower.y - (upper ? above : outer) : Infinity,
      passing: [],
    };
  });
}

/** The ends of a link in each gap. It passes each lane on its way through the nearest corridor that has room. */
function endsOf(
  { start, end, label }: Connection,
  lanes: readonly (readonly Box[])[],
  corridors: readonly Corridor[][],
): GapEnd[] {
  const isForward = start.lane < end.lane;
  const all = lanes.map((_, lane) => lane);
  const crossed = isForward
    ? all.slice(start.lane + 1, end.lane)
    : all.slice(end.lane, start.lane + 1).reverse();
  let y = start.y;
  const between = crossed.flatMap((lane, i) => {
    const ideal = start.y + ((end.y - start.y) * (i + 1)) / (crossed.length + 1);
    const [corridor] = (corridors[lane] ?? [])
      .filter(({ low, high, passing }) => passing.length * LINK_STEP <= high - low)
      .sort((a, b) => Math.abs(clamp(ideal, a) - ideal) - Math.abs(clamp(ideal, b) - ideal));
    if (corridor) y = clamp(y, corridor);
    const edges = extentOf(lanes[lane] ?? []);
    const ends: GapEnd[] = [
      { gap: lane, side: 'right', anchor: { x: edges.begin, y }, y },
      { gap: lane + 1, side: 'left', anchor: { x: edges.end, y }, y },
    ];
    corridor?.passing.push({ ends, goalY: ideal });
    return isForward ? ends : ends.toReversed();
  });
  return [
    { gap: start.lane + 1, side: 'left', anchor: start, y: start.y },
    ...between,
    { gap: end.lane, side: 'right', anchor: end, y: end.y, label },
  ];
}

function spreadInCorridor({ low, high, passing }: Corridor): void {
  const heightOf = ({ ends }: Corridor['passing'][number]): number => ends[0]?.y ?? 0;
  const sorted = passing.toSorted((a, b) => heightOf(a) - heightOf(b) || a.goalY - b.goalY);
  const distances = sorted.slice(1).map(() => LINK_STEP);
  const heights = spread(sorted.map(heightOf), distances, low, high);
  for (const [i, { ends }] of sorted.entries())
    for (const end of ends) end.y = end.anchor.y = heights[i] ?? end.y;
}

/** The room that a link takes across its side of a gap. */
export const breadthOf = ({ label }: GapEnd): number =>
  label ? Math.max(BUTTON_SIZE, label.height + LABEL_MARGIN) : LINK_STEP;

/** Links of one port leave it in the order of their goals, so they do not cross. */
function fanOut(hops: readonly Hop[], side: GapEnd['side']): void {
  const ends = hops
    .flatMap(({ from, to }) => [[from, to] as const, [to, from] as const])
    .filter(([end]) => end.side === side)
    .sort(([a, aGoal], [b, bGoal]) => a.anchor.y - b.anchor.y || aGoal.anchor.y - bGoal.anchor.y)
    .map(([end]) => end);
  const breadths = ends.map(breadthOf);
  const heights = spread(
    ends.map(({ anchor }) => anchor.y),
    breadths.slice(1).map((breadth, i) => (breadth + (breadths[i] ?? 0)) / 2),
    (breadths[0] ?? 0) / 2,
    Infinity,
  );
  for (const [i, end] of ends.entries()) end.y = heights[i] ?? end.y;
}

const endsAt = (hops: readonly Hop[], side: GapEnd['side']): GapEnd[] =>
  hops.flatMap(({ from, to }) => [from, to]).filter((end) => end.side === side);

const distanceTo = (y: number, ends: readonly GapEnd[]): number =>
  Math.min(...ends.map((end) => Math.abs(end.y - y)));

/** The order of tracks with the fewest crossings: turns at the left, links that rise, that fall, turns at the right. */
function rankOf({ from, to }: Hop): [group: number, place: number] {
  const length = Math.abs(from.y - to.y);
  if (from.side === to.side) return from.side === 'left' ? [0, length] : [3, -length];
  const [left, right] = from.side === 'left' ? [from, to] : [to, from];
  return right.y < left.y ? [1, left.y] : [2, -left.y];
}

/** Moves an end a little, away from the links that it would run along. */
function nudge(end: GapEnd, others: readonly GapEnd[]): void {
  const room = (y: number): number => Math.min(LEAST_APART, distanceTo(y, others));
  const heights = [0, 2, -2, 3.5, -3.5, 5, -5, 7, -7, 9, -9].map((offset) => end.y + offset);
  end.y = heights.reduce((best, y) => (room(y) > room(best) ? y : best));
}

/** A link that arrives at the height at which another one leaves turns after it. Links that do not meet share a track. */
function assignTracks(hops: readonly Hop[]): void {
  const waiting = hops
    .filter(({ from, to }) => from.side === to.side || Math.abs(from.y - to.y) > 0.5)
    .sort((a, b) => rankOf(a)[0] - rankOf(b)[0] || rankOf(a)[1] - rankOf(b)[1]);
  const leavingBeside = (hop: Hop): GapEnd[] =>
    endsAt(
      waiting.filter((other) => other !== hop),
      'left',
    );
  const isFree = (hop: Hop): boolean =>
    endsAt([hop], 'right').every(({ y }) => distanceTo(y, leavingBeside(hop)) >= LEAST_APART);
  const spanOf = ({ from, to }: Hop): [number, number] => [Math.min(from.y, to.y), Math.max(from.y, to.y)];
  for (let hop = waiting.at(0); hop; hop = waiting.at(0)) {
    const next = waiting.find(isFree) ?? hop;
    if (!isFree(next))
      for (const end of endsAt([next], 'right'))
        nudge(end, [...leavingBeside(next), ...endsAt(hops, 'right').filter((other) => other !== end)]);
    const [low, high] = spanOf(next);
    const met = hops.filter(
      (one) => spanOf(one)[0] < high + 2 * LINK_STEP && spanOf(one)[1] > low - 2 * LINK_STEP,
    );
    next.track = Math.max(-1, ...met.map(({ track }) => track ?? -1)) + 1;
    waiting.splice(waiting.indexOf(next), 1);
  }
}

/** @returns the hops of each link, and those in each gap */
export function planRoutes(
  connections: readonly Connection[],
  lanes: readonly (readonly Box[])[],
  isTurned: boolean,
): { routes: Hop[][]; gaps: Hop[][] } {
  const corridors = lanes.map((lane) => corridorsOf(lane, isTurned));
  const routes = connections.map((connection) =>
    endsOf(connection, lanes, corridors).flatMap((from, i, ends): Hop[] => {
      const to = ends[i + 1];
      return to && i % 2 === 0 ? [{ from, to, track: null }] : [];
    }),
  );
  corridors.flat().forEach(spreadInCorridor);
  const gaps = [...lanes, []].map((_, gap) => routes.flat().filter(({ from }) => from.gap === gap));
  for (const hops of gaps) {
    fanOut(hops, 'left');
    fanOut(hops, 'right');
    assignTracks(hops);
  }
  return { routes, gaps };
}
