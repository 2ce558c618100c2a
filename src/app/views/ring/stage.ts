/** The places of all that belongs to a ring: its servers, their clients, the notes and the action bar. Pure. */
import type { Box, Point } from '../../canvas/geometry';
import { layoutRing, SOCKET } from './layout';

export interface Stage {
  width: number;
  height: number;
  nodeR: number;
  centres: ReadonlyMap<string, Point>;
  /** The point of each client's card at which its links begin. */
  sockets: ReadonlyMap<string, Point>;
  /** Of servers, with their timers, and of clients. */
  boxes: ReadonlyMap<string, Box>;
  /** The left edge of the notes; null when they have no room beside the ring. */
  notesX: number | null;
}

/** From these widths on, the clients and the notes stand beside the ring. */
const CLIENTS_BESIDE = 560;
const NOTES_BESIDE = 960;
const SIDE = 248;
const GAP = 12;
const BAR = { width: 264, height: 36 };

function clientBox(place: number, count: number, width: number, height: number): Box {
  if (width < CLIENTS_BESIDE) {
    const step = (width + GAP) / count;
    return { x: place * step, y: 4, width: step - GAP, height: 84 };
  }
  const step = Math.min(180, height / count);
  const own = Math.min(132, step - GAP);
  const y = (height - own) / 2 + (place - (count - 1) / 2) * step;
  return { x: 0, y, width: width < NOTES_BESIDE ? 192 : SIDE, height: own };
}

export function layoutStage(
  servers: readonly string[],
  clients: readonly string[],
  width: number,
  height: number,
): Stage {
  const boxes = new Map(clients.map((id, i) => [id, clientBox(i, clients.length, width, height)]));
  const isAbove = width < CLIENTS_BESIDE;
  const sockets = new Map<string, Point>();
  for (const [id, box] of boxes)
    sockets.set(id, {
      x: box.x + box.width * (isAbove ? 0.5 : 1),
      y: box.y + box.height * (isAbove ? 1 : 0.5),
    });
  const [socket = { x: 0, y: 0 }] = sockets.values();
  const [left, top] = isAbove ? [0, socket.y] : [socket.x, 0];
  const notesX = width < NOTES_BESIDE ? null : width - SIDE;
  const { nodeR, centres: places } = layoutRing(servers.length, (notesX ?? width) - left, height - top);
  const centres = new Map(places.map(({ x, y }, i) => [servers[i] ?? '', { x: x + left, y: y + top }]));
  const r = nodeR + SOCKET;
  for (const [id, { x, y }] of centres) boxes.set(id, { x: x - r, y: y - r, width: 2 * r, height: 2 * r });
  return { width, height, nodeR, centres, sockets, boxes, notesX };
}

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** A place for the action bar at a node, where it covers no other; null when there is none. */
export function barAt({ boxes, width, height, notesX }: Stage, id: string): Box | null {
  const box = boxes.get(id);
  if (!box || width < CLIENTS_BESIDE) return null;
  const [right, bottom] = [box.x + box.width, box.y + box.height];
  const xs = [box.x + (box.width - BAR.width) / 2, box.x, right - BAR.width];
  const places = [
    ...[bottom + 4, box.y - BAR.height - 4].flatMap((y) => xs.map((x) => ({ x, y }))),
    ...[box.y + (box.height - BAR.height) / 2, bottom - BAR.height].flatMap((y) =>
      [right + 4, box.x - BAR.width - 4].map((x) => ({ x, y })),
    ),
  ];
  const isInside = ({ x, y }: Box): boolean =>
    x >= 0 && y >= 0 && x + BAR.width <= (notesX ?? width) && y + BAR.height <= height;
  const isFree = (bar: Box): boolean => ![...boxes.values()].some((other) => overlap(bar, other));
  return (
    places
      .map((place) => ({ ...place, ...BAR }))
      .filter(isInside)
      .find(isFree) ?? null
  );
}
