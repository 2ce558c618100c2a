/** The layout when some cards are expanded ("opened"). The other cards shrink, and the expanded ones share the rest. */
import { alignLanes, type Lane } from './align';
import type { Arrangement, PlacedBody } from './arrange';
import { rowSpacing } from './levels';
import { nameWidth } from './sizes';
import { areLinked, type Slot, type Slots } from './slots';
import type { Body } from './bodies';
import type { Level, DiagramNode, LayoutSpace } from './types';

export interface OpenedFit {
  arrangement: Arrangement;
  /** By how many pixels the layout overflows the available space. */
  excess: number;
}

/** The level of detail of the cards that are not expanded. */
export type SmallLevel = Extract<Level, 'tile' | 'name'>;

const INSET = 12;
const EMPTY_SLOT_SIZE = 8;
const ABOVE_LANES = 28;
const HEIGHTS = { tile: 76, name: 40, line: 46 };
/** A tile with name, state, number and unit keeps clear of its edges at this height. */
const ROOMY_TILE = 92;
/** Minimum sizes of an expanded card. `inChain` is the width where three or more are side by side. */
const MIN_SIZE = { width: 220, inChain: 156, height: 38, besideName: 90 };
/** The minimum and preferred length of links. Those of an expanded card are longer, because they carry items. */
const LINKS = { opened: [56, 148], chain: [44, 148], other: [32, 64], none: [6, 20] } as const;
/** The margin for a link that curves around a card, and the diagram width from which it is reserved. */
const ARC = { width: 40, from: 1000 };
/** `share`: the total height to divide. `least`, `most`: the height of an expanded card. The rest are gaps. */
const PHONE = { share: 400, least: 104, most: 220, gap: 30, apart: 48, tiles: 6 };
/** On a phone, with more expanded cards than `cards`, they are shorter and closer together. */
const MANY = { cards: 4, height: 68, gap: 14 };

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const openedIn = ({ members }: Slot): DiagramNode['opened'] => members[0]?.opened;

/** From this many collapsed cards in a column on, they are one-line cards instead of tiles. */
const LIST = { from: 6, width: 176 };
const isList = (slots: readonly Slot[], small: SmallLevel): boolean =>
  small === 'tile' && slots.filter(({ members }) => members.length > 0).length >= LIST.from;

function smallWidth({ id, isSource }: DiagramNode, small: SmallLevel): number {
  return Math.max(small === 'name' ? 84 : isSource ? 128 : 108, nameWidth(id) + (small === 'name' ? 40 : 16));
}

function bodyOf({ members: [node] }: Slot, level: Level, width: number, height: number): Body {
  return {
    parts: node ? [{ id: node.id, level, nodes: [node.id], x: 0, y: 0, width, height }] : [],
    width,
    height,
  };
}

/** Divides a width in proportion to `shares`. A part below its minimum gets that minimum, at the others' expense. */
function divideWidth(width: number, shares: readonly number[], least: readonly number[]): number[] {
  const parts = shares.map((share) => share && (width * share) / sum(shares));
  const narrow = parts.findIndex((part, i) => shares[i] && part < (least[i] ?? 0));
  if (narrow < 0) return parts;
  const kept = least[narrow] ?? 0;
  return divideWidth(width - kept, shares.with(narrow, 0), least).with(narrow, kept);
}

/** The widths of the lanes, and of the links between them. */
function laneWidths(
  { lanes, routes }: Slots,
  room: LayoutSpace,
  small: SmallLevel,
): { widths: number[]; links: number[] } {
  const shares = lanes.map((lane) => Math.max(0, ...lane.map((slot) => openedIn(slot)?.wide ?? 0)));
  const least = lanes.map((lane, i) =>
    shares[i]
      ? 0
      : Math.max(
          isList(lane, small) ? LIST.width : 0,
          ...lane.flatMap(({ members }) => members.map((one) => smallWidth(one, small))),
        ),
  );
  const count = shares.filter(Boolean).length;
  const atOpened = count > 3 ? LINKS.chain : LINKS.opened;
  const ranges = lanes.slice(1).map((lane, i) => {
    const isJoined = routes.some(({ slots }) =>
      [lanes[i], lane].every((side) => slots.some((slot) => side?.includes(slot))),
    );
    // Cards that reach an expanded one through hidden nodes have no link to it, but its arrows need the same room.
    const spacingSlots = isJoined || shares[i] ? (lanes[i] ?? []) : lane;
    const apart = Math.max(0, ...spacingSlots.map((slot) => openedIn(slot)?.apart ?? 0));
    if (apart > 0) return [atOpened[0], apart] as const;
    return !isJoined ? LINKS.none : shares[i] || shares[i + 1] ? atOpened : LINKS.other;
  });
  const free = room.width - sum(least) - sum(ranges.map(([short]) => short));
  const more = sum(ranges.map(([short, long]) => long - short));
  const narrowest = count > 2 ? MIN_SIZE.inChain : MIN_SIZE.width;
  // Links grow only once the expanded cards have about half of the width.
  const kept = Math.max(room.width * 0.56, MIN_SIZE.width * count);
  const spare = Math.max(0, Math.min(1, (free - kept) / Math.max(1, more), room.width / 1216));
  const opened = divideWidth(
    free - spare * more,
    shares,
    lanes.map((lane) =>
      Math.max(
        narrowest,
        ...lane.map(({ members: [node] }) => (node?.opened ? nameWidth(node.id) + MIN_SIZE.besideName : 0)),
      ),
    ),
  );
  return {
    widths: least.map((width, i) => width + (opened[i] ?? 0)),
    links: ranges.map(([short, long]) => short + spare * (long - short)),
  };
}

function columnOf(
  { routes }: Slots,
  slots: readonly Slot[],
  width: number,
  high: number,
  small: SmallLevel,
): Lane {
  const shares = sum(slots.map((slot) => openedIn(slot)?.high ?? 0));
  const level = shares > 0 || isList(slots, small) ? 'line' : small;
  const closed = level === 'tile' && high >= slots.length * ROOMY_TILE * 1.2 ? ROOMY_TILE : HEIGHTS[level];
  const fixed = slots.map((slot) =>
    openedIn(slot) ? 0 : slot.members.length > 0 ? closed : EMPTY_SLOT_SIZE,
  );
  const isCrowded = slots.length > 4 || (slots.filter(openedIn).length > 3 && high <= 340);
  const isRoomy = shares > 0 && slots.length <= 3 && high > 400;
  const least = slots
    .slice(1)
    .map((slot, i) =>
      areLinked(routes, slots[i], slot) ? (isCrowded ? 6 + 4 * Number(high > 340) : 24) : isRoomy ? 18 : 8,
    )
    .map((gap, i) => Math.max(gap, Math.min(slots[i]?.members[0]?.opened?.below ?? 0, high / 12)));
  const free = high - INSET - sum(fixed) - sum(least);
  const bodies = slots.map((slot, i) => {
    const share = openedIn(slot)?.high;
    if (share) return bodyOf(slot, 'opened', width, Math.max(MIN_SIZE.height, (free * share) / shares));
    return bodyOf(slot, level, Math.min(width, 280), fixed[i] ?? 0);
  });
  const wider = shares > 0 ? 0 : Math.max(0, Math.min(56, free / Math.max(1, least.length)));
  return { slots, bodies, gaps: least.map((gap) => gap + wider), low: INSET, high, isRow: false };
}

/** The margin right of the last lane, for a line that must curve around one of its cards. */
function rightMargin({ lanes, routes }: Slots, room: LayoutSpace): number {
  const last = lanes.at(-1) ?? [];
  const passes = last.some((slot, i) => last.slice(i + 2).some((other) => areLinked(routes, slot, other)));
  return passes && room.width >= ARC.from ? ARC.width : 0;
}

/** Aligns collapsed cards with the rows of the expanded card to their right, if they fit. */
function alignWithRows({ slots, bodies, high }: Lane, middles: Map<Slot, number>): void {
  const cards = slots.filter(({ members }) => members.length > 0);
  const { first, pitch } = rowSpacing(cards.length, high - INSET);
  if (cards.some(openedIn) || bodies.some(({ height }) => height > pitch)) return;
  for (const slot of slots)
    middles.set(slot, INSET + (cards.includes(slot) ? first + cards.indexOf(slot) * pitch : ABOVE_LANES));
}

/** The layout with lanes as columns. All of them end above the system buttons. */
export function openedColumns(slots: Slots, room: LayoutSpace, small: SmallLevel): OpenedFit {
  const high = room.height - Math.max(INSET / 2, room.corner?.height ?? 0);
  const { widths, links } = laneWidths(
    slots,
    { ...room, width: room.width - rightMargin(slots, room) },
    small,
  );
  const lanes = slots.lanes.map((lane, i) => columnOf(slots, lane, widths[i] ?? 0, high, small));
  const middles = alignLanes(lanes, slots.routes, (INSET + high) / 2);
  for (const [i, lane] of lanes.entries())
    if (lanes[i + 1]?.slots.some((slot) => openedIn(slot)?.hasLanes)) alignWithRows(lane, middles);
  const edges = widths.map((width, i): [number, number] => {
    const begin = sum(widths.slice(0, i)) + sum(links.slice(0, i));
    return [begin, begin + width];
  });
  const placed = new Map<Slot, PlacedBody>();
  for (const [lane, column] of lanes.entries())
    for (const [i, body] of column.bodies.entries()) {
      const slot = column.slots[i];
      const x = (edges[lane]?.[0] ?? 0) + ((widths[lane] ?? 0) - body.width) / 2;
      if (slot) placed.set(slot, { ...body, body, x, y: (middles.get(slot) ?? 0) - body.height / 2 });
    }
  const needs = lanes.map(({ bodies, gaps }) => sum(bodies.map(({ height }) => height)) + sum(gaps));
  const [tooHigh, width] = [Math.max(0, Math.max(...needs) - high + INSET), sum(widths) + sum(links)];
  const arrangement = { placed, edges, width: Math.max(width, room.width), height: room.height + tooHigh };
  return { arrangement, excess: tooHigh + Math.max(0, width - room.width) };
}

function rowOf(slots: readonly Slot[], room: LayoutSpace, openedHeight: (share: number) => number): Lane {
  const gaps = slots.slice(1).map(() => PHONE.tiles);
  const cards = slots.filter(({ members }) => members.length > 0).length;
  const free = room.width - sum(gaps) - (slots.length - cards) * EMPTY_SLOT_SIZE;
  const bodies = slots.map((slot) => {
    const [share, node] = [openedIn(slot)?.high, slot.members[0]];
    if (!node) return bodyOf(slot, 'name', EMPTY_SLOT_SIZE, 0);
    if (share) return bodyOf(slot, 'opened', free, openedHeight(share));
    return bodyOf(slot, 'name', Math.max(nameWidth(node.id) + 8, Math.min(150, free / cards)), HEIGHTS.name);
  });
  return { slots, bodies, gaps, low: 0, high: room.width, isRow: true };
}

/** The layout with lanes as rows, for a phone. An expanded card has a row to itself. */
export function openedRows(slots: Slots, room: LayoutSpace): OpenedFit {
  const shares = sum(slots.lanes.flat().map((slot) => openedIn(slot)?.high ?? 0));
  const closed = slots.lanes.filter((lane) => !lane.some(openedIn)).length;
  const isMany = slots.lanes.flat().filter(openedIn).length > MANY.cards;
  // Two cards that ask for extra distance get it, so that their messages keep clear of a fault's label.
  const isApart =
    slots.lanes.length === 2 && closed === 0 && slots.lanes.flat().some((slot) => openedIn(slot)?.apart);
  const gap = isMany ? MANY.gap : isApart ? PHONE.apart : PHONE.gap;
  const free = PHONE.share - closed * HEIGHTS.name - (slots.lanes.length - 1) * gap;
  const heightOf = (share: number): number =>
    Math.max(isMany ? MANY.height * share : PHONE.least, Math.min(PHONE.most, (free * share) / shares));
  const lanes = slots.lanes.map((lane) => rowOf(lane, room, heightOf));
  const middles = alignLanes(lanes, slots.routes, room.width / 2);
  const [placed, edges] = [new Map<Slot, PlacedBody>(), [] as [number, number][]];
  for (const row of lanes) {
    const height = Math.max(...row.bodies.map((body) => body.height));
    const y = (edges.at(-1)?.[1] ?? INSET / 2 - gap) + gap;
    edges.push([y, y + height]);
    for (const [i, body] of row.bodies.entries()) {
      const slot = row.slots[i];
      if (slot) placed.set(slot, { ...body, body, x: (middles.get(slot) ?? 0) - body.width / 2, y });
    }
  }
  const width = Math.max(
    room.width,
    ...lanes.map(({ bodies, gaps }) => sum(bodies.map((one) => one.width)) + sum(gaps)),
  );
  return {
    arrangement: { placed, edges, width, height: (edges.at(-1)?.[1] ?? 0) + INSET / 2 },
    excess: width - room.width,
  };
}
