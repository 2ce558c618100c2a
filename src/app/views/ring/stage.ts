/** The places of all that belongs to a ring: its servers, their clients, the notes and the action bar. Pure. */
import type { Box, Point } from '../../canvas/geometry';
import { layoutRing, SOCKET } from './layout';

export interface Stage {
  width: number;
  height: number;
  nodeR: number;
  centres: ReadonlyMap<string, Point>;
  /** The point at which the links of each client begin. */
  sockets: ReadonlyMap<string, Point>;
  /** Of servers, with their timers, and of clients, each of which has a slice of their card. */
  boxes: ReadonlyMap<string, Box>;
  /** The card of the clients in the upper left corner, and the note on the arcs in the upper right one. */
  card: Box;
  note: Box;
  /** The clients are on different sides of a partition. The links of each begin at its own button then. */
  isSplit: boolean;
}

/** Below these sizes the card of the clients is smaller, and the margins are. */
const SMALL = { width: 480, height: 400 };
/** In a narrower room the action bar has no place at a node. */
const BAR_FROM = 420;
const BAR = { width: 264, height: 36 };
/** The room for the button of a single client. */
const EACH = { width: 42, height: 30 };
const NOTE = { width: 104, height: 32 };
/** The ring is at most so wide, with its corners. */
const WIDEST = 760;

export function layoutStage(
  servers: readonly string[],
  clients: readonly string[],
  width: number,
  height: number,
  isSplit = false,
): Stage {
  const isSmall = width < SMALL.width || height < SMALL.height;
  const [margin, side] = [isSmall ? 3 : 10, Math.max(0, (width - WIDEST) / 2)];
  const size = isSmall ? { width: 100, height: 46 } : { width: 124, height: 60 };
  const card = { x: side + 2, y: isSmall ? 8 : 16, ...size };
  const note = { x: width - side - NOTE.width, y: card.y, ...NOTE };
  const corners = clients.length > 0 ? [card, note] : [note];
  // The ring moves down, or in from both sides, until the corners are free.
  const tries = Array.from({ length: 11 }, (_, i) => [
    { left: 2, top: margin + (i / 10) * (card.y + card.height) },
    { left: 2 + (i / 10) * (side + card.width), top: margin },
  ]).flat();
  const ringAt = ({ left, top }: Record<'left' | 'top', number>) => {
    const { nodeR, centres } = layoutRing(servers.length, width - 2 * left, height - top - margin);
    return { nodeR, places: centres.map(({ x, y }) => ({ x: x + left, y: y + top })) };
  };
  const free = tries
    .map(ringAt)
    .filter(({ nodeR, places }) =>
      places.every((place) => !corners.some((box) => touches(box, place, nodeR + SOCKET + 2))),
    );
  const { nodeR, places } =
    free.toSorted((a, b) => b.nodeR - a.nodeR).at(0) ?? ringAt({ left: 2, top: margin });
  const centres = new Map(places.map((place, i) => [servers[i] ?? '', place]));
  const slice = card.width / clients.length;
  const boxes = new Map(clients.map((id, i) => [id, { ...card, x: card.x + i * slice, width: slice }]));
  const socket = { x: card.x + card.width - 4, y: card.y + card.height - 4 };
  const r = nodeR + SOCKET;
  for (const [id, { x, y }] of centres) boxes.set(id, { x: x - r, y: y - r, width: 2 * r, height: 2 * r });
  const sockets = new Map(
    clients.map((id, i) => [
      id,
      isSplit ? { x: card.x + (i + 0.5) * EACH.width, y: card.y + card.height + EACH.height / 2 } : socket,
    ]),
  );
  return { width, height, nodeR, centres, sockets, boxes, card, note, isSplit };
}

/** Tells whether a box reaches into a circle. */
export function touches({ x, y, width, height }: Box, centre: Point, r: number): boolean {
  const across = Math.max(x - centre.x, 0, centre.x - x - width);
  return Math.hypot(across, Math.max(y - centre.y, 0, centre.y - y - height)) < r;
}

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** A place for the action bar at a node, where it covers no other; null when there is none. */
export function barAt(
  { boxes, width, height, sockets, centres, nodeR, card }: Stage,
  id: string,
): Box | null {
  // The buttons of single clients hang below their card.
  const box = sockets.has(id) ? { ...card, height: card.height + EACH.height } : boxes.get(id);
  if (!box || width < BAR_FROM) return null;
  const [right, bottom] = [box.x + box.width, box.y + box.height];
  const xs = [
    box.x + (box.width - BAR.width) / 2,
    box.x,
    right - BAR.width,
    right - box.width / 3,
    box.x + box.width / 3 - BAR.width,
  ];
  const places = [
    ...[bottom + 4, box.y - BAR.height - 4].flatMap((y) => xs.map((x) => ({ x, y }))),
    ...[box.y + (box.height - BAR.height) / 2, bottom - BAR.height].flatMap((y) =>
      [right + 4, box.x - BAR.width - 4].map((x) => ({ x, y })),
    ),
  ];
  const isInside = ({ x, y }: Box): boolean =>
    x >= 0 && y >= 0 && x + BAR.width <= width && y + BAR.height <= height;
  const isFree = (bar: Box): boolean =>
    !overlap(bar, card) && ![...centres.values()].some((centre) => touches(bar, centre, nodeR + SOCKET));
  return (
    places
      .map((place) => ({ ...place, ...BAR }))
      .filter(isInside)
      .find(isFree) ?? null
  );
}
