/**
 * Routes the lines between cards, and the paths that messages take on them. Everything is computed as if lanes were
 * columns; for a phone, boxes are transposed first and the curves are transposed back.
 */
import type { Box, Curve, Point } from '../geometry';
import type { Arrangement } from './arrange';
import {
  sideArc,
  isClear,
  horizontalCurve,
  middleOf,
  reverseCurves,
  straight,
  transposeCurve,
  transposeBox,
} from './curves';
import { pathBetweenMembers, pathToMember, type RingPlan } from './ring-lines';
import { type Route, type Slot, type Slots } from './slots';
import type { Line, DiagramLink } from './types';

/** The point at which a line leaves its card's lane, and the curves from the card to that point. */
interface Port {
  at: Point;
  curves: readonly Curve[];
}

interface RoutingContext {
  slots: Slots;
  edges: Arrangement['edges'];
  boxes: ReadonlyMap<Slot, Box>;
  rings: ReadonlyMap<Slot, RingPlan>;
  /** The distance by which a line between cards of one lane swings out of the lane. */
  swing: number;
  width: number;
}

/** A line, and all links that it represents. */
interface RoutedLine {
  line: Line;
  /** The links that run along it. */
  ways: DiagramLink[];
}

type Side = 'left' | 'right';

/** The member of a ring to which each end leads; null when it leads to the whole slot. */
type Members = readonly [first: string | null, last: string | null];

const SWING = { column: 40, row: 20 };

/** The minimum distance from a line's end to the corner of a card. */
const CORNER_CLEARANCE = 22;

const EMPTY_BOX: Box = { x: 0, y: 0, width: 0, height: 0 };

const boxOf = ({ boxes }: RoutingContext, slot: Slot): Box => boxes.get(slot) ?? EMPTY_BOX;

/** The y at which a line meets a slot. An expanded card takes that of a smaller neighbour, so the line is straight. */
function attachmentY(context: RoutingContext, slot: Slot, next?: Slot): number {
  const box = boxOf(context, slot);
  const other = next && boxOf(context, next);
  if (!slot.members[0]?.opened || !other || other.height >= box.height) return middleOf(box).y;
  const { y } = middleOf(other);
  const nearest = Math.max(box.y + CORNER_CLEARANCE, Math.min(box.y + box.height - CORNER_CLEARANCE, y));
  // The lines of a collapsed card fan out, so that the items drawn on them have room.
  return nearest === y || next.members[0]?.opened ? nearest : middleOf(box).y;
}

function portOf(context: RoutingContext, slot: Slot, side: Side, member: string | null, next?: Slot): Port {
  const edge = context.edges[slot.lane]?.[side === 'left' ? 0 : 1] ?? 0;
  const ring = context.rings.get(slot);
  const sideOf = (box: Box): Point => ({
    x: side === 'left' ? box.x : box.x + box.width,
    y: middleOf(box).y,
  });
  const portFrom = (from: Point): Port => {
    const at = { x: edge, y: from.y };
    return { at, curves: Math.abs(from.x - edge) > 0.5 ? [straight(from, at)] : [] };
  };
  const card = member ? ring?.cards.get(member) : undefined;
  if (!ring || !card)
    return portFrom({ ...sideOf(boxOf(context, slot)), y: attachmentY(context, slot, next) });
  const direct = portFrom(sideOf(card));
  const others = [...ring.cards.values()].filter((box) => box !== card);
  if (direct.curves.every((curve) => isClear(curve, others))) return direct;
  const path = pathToMember(ring, side, card);
  if (!path?.[0]) return direct;
  const port = portFrom(path[0].from);
  return { at: port.at, curves: [...reverseCurves(path), ...port.curves] };
}

/** The curves from lane to lane. They are horizontal where they cross an intermediate lane. */
function acrossLanes(
  context: RoutingContext,
  from: Point,
  crossedSlots: readonly Slot[],
  to: Point,
): Curve[] {
  const curves: Curve[] = [];
  let at = from;
  for (const slot of crossedSlots) {
    const [begin, end] = context.edges[slot.lane] ?? [0, 0];
    const { y } = middleOf(boxOf(context, slot));
    curves.push(horizontalCurve(at, { x: begin, y }), straight({ x: begin, y }, { x: end, y }));
    at = { x: end, y };
  }
  return [...curves, horizontalCurve(at, to)];
}

/** The curves between two slots of one lane: straight if they are adjacent, otherwise around the cards between. */
function withinLane(context: RoutingContext, a: Slot, b: Slot, members: Members): Curve[] {
  const lane = context.slots.lanes[a.lane] ?? [];
  const [boxA, boxB] = [boxOf(context, a), boxOf(context, b)];
  if (Math.abs(lane.indexOf(a) - lane.indexOf(b)) === 1) {
    const [upper, lower] = boxA.y < boxB.y ? [boxA, boxB] : [boxB, boxA];
    const x = middleOf(upper.width < lower.width ? upper : lower).x;
    const curve = straight({ x, y: upper.y + upper.height }, { x, y: lower.y });
    return upper === boxA ? [curve] : reverseCurves([curve]);
  }
  const hasRoom = !!a.members[0]?.opened && boxA.x + boxA.width + context.swing <= context.width + 1;
  const isLast = a.lane === context.slots.lanes.length - 1 && !hasRoom;
  const side = isLast ? 'left' : 'right';
  const from = portOf(context, a, side, members[0]);
  const to = portOf(context, b, side, members[1]);
  const swing = isLast ? -context.swing : context.swing;
  return [...from.curves, sideArc(from.at, to.at, swing), ...reverseCurves(to.curves)];
}

function curvesOf(context: RoutingContext, slots: readonly Slot[], members: Members): Curve[] {
  const [first, last] = [slots[0], slots.at(-1)];
  if (!first || !last) return [];
  if (first.lane === last.lane) return withinLane(context, first, last, members);
  const from = portOf(context, first, 'right', members[0], slots[1]);
  const to = portOf(context, last, 'left', members[1], slots.at(-2));
  return [
    ...from.curves,
    ...acrossLanes(context, from.at, slots.slice(1, -1), to.at),
    ...reverseCurves(to.curves),
  ];
}

/** The lines of a route: one for all its links, but one for each member of a ring. */
function alongRoute(context: RoutingContext, { slots, pairs }: Route): RoutedLine[] {
  const [first, last] = [slots[0], slots.at(-1)];
  if (!first || !last) return [];
  const routed = new Map<string, RoutedLine>();
  for (const [a, b] of pairs) {
    const members: Members = [context.rings.has(first) ? a : null, context.rings.has(last) ? b : null];
    const ends = [members[0] ?? first.key, members[1] ?? last.key] as const;
    const key = ends.join('|');
    const existing = routed.get(key) ?? {
      line: { ends, curves: curvesOf(context, slots, members) },
      ways: [],
    };
    routed.set(key, existing);
    existing.ways.push({ from: a, to: b });
  }
  return [...routed.values()];
}

function withinRings({ rings }: RoutingContext, links: readonly DiagramLink[]): RoutedLine[] {
  return [...rings.values()].flatMap((ring) => {
    const seen = new Set<string>();
    return links.flatMap(({ from, to }): RoutedLine[] => {
      if (!ring.cards.has(from) || !ring.cards.has(to) || seen.has(`${to}|${from}`)) return [];
      seen.add(`${from}|${to}`);
      const curves = pathBetweenMembers(ring, from, to);
      return [{ line: { ends: [from, to], curves }, ways: [{ from, to }] }];
    });
  });
}

/** @returns the lines, and the path of each link by its index */
export function routeLines(
  { placed, edges, width }: Arrangement,
  slots: Slots,
  links: readonly DiagramLink[],
  isPhone: boolean,
): { lines: Line[]; ways: (readonly Curve[] | null)[] } {
  const toColumnSpace = (box: Box): Box => (isPhone ? transposeBox(box) : box);
  const boxes = new Map<Slot, Box>();
  const rings = new Map<Slot, RingPlan>();
  for (const [slot, { body, x, y, width, height }] of placed) {
    const shifted = (box: Box): Box =>
      toColumnSpace({ x: box.x + x, y: box.y + y, width: box.width, height: box.height });
    boxes.set(slot, toColumnSpace({ x, y, width, height }));
    if (slot.fold === 'ring' && body.frame)
      rings.set(slot, {
        ellipse: shifted(body.frame),
        cards: new Map(body.parts.map((part) => [part.id, shifted(part)])),
      });
  }
  const swing = isPhone ? SWING.row : SWING.column;
  const context: RoutingContext = { slots, edges, boxes, rings, swing, width: isPhone ? 0 : width };
  const routed = [
    ...slots.routes.flatMap((route) => alongRoute(context, route)),
    ...withinRings(context, links),
  ];
  const fromColumnSpace = (curves: readonly Curve[]): readonly Curve[] =>
    isPhone ? curves.map(transposeCurve) : curves;
  const paths = new Map<string, readonly Curve[]>();
  // The links of one line share their curves, and so their tracks.
  for (const { line, ways } of routed) {
    const [there, back] = [fromColumnSpace(line.curves), fromColumnSpace(reverseCurves(line.curves))];
    for (const { from, to } of ways) paths.set(`${from}|${to}`, there).set(`${to}|${from}`, back);
  }
  return {
    lines: routed.map(({ line }) => ({ ...line, curves: fromColumnSpace(line.curves) })),
    ways: links.map(({ from, to }) => paths.get(`${from}|${to}`) ?? null),
  };
}
