/** A layout for a few fully connected nodes: rows of cards that face each other, with the links between the rows. */
import type { Curve } from '../canvas/geometry';
import { placeActionBar } from './bars';
import { quadraticCurve, isClear, middleOf, reverseCurves, straight } from './curves';
import { pathBetweenMembers, type RingPlan } from './ring-lines';
import type { CardBox } from './bodies';
import type { Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

const INSET = 10;
const CLOSED = { width: 124, height: 76 };
const OPENED = { width: 290, least: 88, most: 112, phone: 86 };
const GAP = 36;

/**
 * The path of a link. Neighbours in a row are joined by an arc, which leaves room for a message card. On a phone,
 * distant cards are joined through the aisle between the two columns.
 */
function linkPath(ring: RingPlan, from: string, to: string, isPhone: boolean): Curve[] {
  const [a, b, centre] = [ring.cards.get(from), ring.cards.get(to), middleOf(ring.ellipse)];
  if (!a || !b) return [];
  const isPair = a.y === b.y && a.width === b.width;
  if (!isPhone && isPair && a.y + a.height < centre.y && Math.abs(a.x - b.x) < a.width + 4 * GAP) {
    const [x, y, reach] = [(a.x + b.x + a.width) / 2, a.y + a.height, (b.x - a.x) * 0.46];
    return [
      quadraticCurve(
        { x: x - reach, y },
        { x: x + reach, y },
        { x, y: y + Math.min(3 * GAP, 1.4 * (centre.y - y)) },
      ),
    ];
  }
  const direct = pathBetweenMembers(ring, from, to);
  const others = [...ring.cards.values()].filter((one) => one !== a && one !== b);
  if (!isPhone || direct.every((curve) => isClear(curve, others))) return direct;
  const innerEdgeOf = (card: typeof a) => ({
    x: card.x < centre.x ? card.x + card.width : card.x,
    y: middleOf(card).y,
  });
  const turn = Math.sign(b.y - a.y) * GAP;
  const [p, q] = [
    { x: centre.x, y: innerEdgeOf(a).y + turn },
    { x: centre.x, y: innerEdgeOf(b).y - turn },
  ];
  return [straight(innerEdgeOf(a), p), straight(p, q), straight(q, innerEdgeOf(b))];
}

/** @returns null unless the rows hold exactly the nodes that are present */
export function placeFacing(
  given: readonly (readonly string[])[],
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
): Diagram | null {
  const ids = given.flat();
  if (ids.length === 0 || nodes.some(({ id, present }) => present !== ids.includes(id))) return null;
  const rows = room.isPhone ? ids.flatMap((_, i) => (i % 2 === 0 ? [ids.slice(i, i + 2)] : [])) : given;
  const free = room.height - INSET - (room.corner?.height ?? INSET);
  const high = room.isPhone
    ? OPENED.phone
    : Math.max(OPENED.least, Math.min(OPENED.most, (0.56 * free) / rows.length));
  const between = room.isPhone
    ? (rows.length > 2 ? 1.5 : 2) * GAP
    : Math.max(GAP, Math.min(220, free - rows.length * high));
  const whole = rows.length * (high + between) - between;
  const top = INSET + (room.isPhone ? 0 : Math.max(0, free - whole) / 2);
  const most = Math.max(...rows.map((row) => row.length));
  const wide = Math.min(OPENED.width, (room.width + GAP) / most - GAP);
  const parts = rows.flatMap((row, r) =>
    row.map((id, i): CardBox => {
      const isOpened = nodes.some((node) => node.id === id && node.opened);
      const { width, height } = isOpened ? { width: wide, height: high } : CLOSED;
      const share = row.length === most && most > 1 ? i / (most - 1) : (i + 0.5) / row.length;
      const x = share * (room.width - wide) + (wide - width) / 2;
      // A small card is aligned with the outer edge of its row, so that links can pass it.
      const y =
        top + r * (high + between) + (high - height) * (rows.length > 1 ? r / (rows.length - 1) : 0.5);
      return { id, level: isOpened ? 'opened' : 'tile', nodes: [id], x, y, width, height };
    }),
  );
  const ring = {
    ellipse: { x: 0, y: top, width: room.width, height: whole },
    cards: new Map(parts.map((part) => [part.id, part])),
  };
  const ways = links.map(({ from, to }) =>
    from < to
      ? linkPath(ring, from, to, room.isPhone)
      : reverseCurves(linkPath(ring, to, from, room.isPhone)),
  );
  const others = (part: CardBox): CardBox[] => parts.filter((other) => other !== part);
  return {
    cards: parts.map((part) => ({ ...part, bar: placeActionBar(part, others(part), room) })),
    frames: [],
    lines: links.flatMap(({ from, to }, i) =>
      from < to ? { ends: [from, to] as const, curves: ways[i] ?? [] } : [],
    ),
    ways,
    width: room.width,
    height: room.isPhone ? whole + 2 * INSET : room.height + Math.max(0, whole - free),
    pans: !room.isPhone && whole > free + 1,
  };
}
