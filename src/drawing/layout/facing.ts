/** A layout for a few fully connected nodes: rows of cards that face each other, with the links between the rows. */
import type { Curve } from '../geometry';
import { quadraticCurve, isClear, middleOf, reverseCurves, straight } from './curves';
import { pathBetweenMembers, type RingPlan } from './ring-lines';
import type { Card, Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

const INSET = 10;
const COLLAPSED = { width: 124, height: 76 };
const EXPANDED = { width: 290, least: 88, most: 112, phone: 86 };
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
  requestedRows: readonly (readonly string[])[],
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
): Diagram | null {
  const ids = requestedRows.flat();
  if (ids.length === 0 || nodes.some(({ id, present }) => present !== ids.includes(id))) return null;
  const rows = room.isPhone
    ? ids.flatMap((_, i) => (i % 2 === 0 ? [ids.slice(i, i + 2)] : []))
    : requestedRows;
  const free = room.height - 2 * INSET;
  const rowHeight = room.isPhone
    ? EXPANDED.phone
    : Math.max(EXPANDED.least, Math.min(EXPANDED.most, (0.56 * free) / rows.length));
  const rowGap = room.isPhone
    ? (rows.length > 2 ? 1.5 : 2) * GAP
    : Math.max(GAP, Math.min(220, free - rows.length * rowHeight));
  const totalHeight = rows.length * (rowHeight + rowGap) - rowGap;
  const top = INSET + (room.isPhone ? 0 : Math.max(0, free - totalHeight) / 2);
  const maxPerRow = Math.max(...rows.map((row) => row.length));
  const cardWidth = Math.min(EXPANDED.width, (room.width + GAP) / maxPerRow - GAP);
  const cards = rows.flatMap((row, r) =>
    row.map((id, i): Card => {
      const isOpened = nodes.some((node) => node.id === id && node.opened);
      const { width, height } = isOpened ? { width: cardWidth, height: rowHeight } : COLLAPSED;
      const share = row.length === maxPerRow && maxPerRow > 1 ? i / (maxPerRow - 1) : (i + 0.5) / row.length;
      const x = share * (room.width - cardWidth) + (cardWidth - width) / 2;
      // A small card is aligned with the outer edge of its row, so that links can pass it.
      const y =
        top +
        r * (rowHeight + rowGap) +
        (rowHeight - height) * (rows.length > 1 ? r / (rows.length - 1) : 0.5);
      return { id, level: isOpened ? 'opened' : 'tile', nodes: [id], x, y, width, height };
    }),
  );
  const ring = {
    ellipse: { x: 0, y: top, width: room.width, height: totalHeight },
    cards: new Map(cards.map((card) => [card.id, card])),
  };
  const paths = links.map(({ from, to }) =>
    from < to
      ? linkPath(ring, from, to, room.isPhone)
      : reverseCurves(linkPath(ring, to, from, room.isPhone)),
  );
  return {
    cards,
    frames: [],
    lines: links.flatMap(({ from, to }, i) =>
      from < to ? { ends: [from, to] as const, curves: paths[i] ?? [] } : [],
    ),
    ways: paths,
    width: room.width,
    height: room.isPhone ? totalHeight + 2 * INSET : room.height + Math.max(0, totalHeight - free),
    pans: !room.isPhone && totalHeight > free + 1,
  };
}
