/** The layout when some cards are expanded ("opened"). The other cards shrink, and the expanded ones share the rest. */
import { sum } from '../../kernel/shared/numbers';
import { alignLanes, type Lane } from './align';
import type { Arrangement, PlacedBody } from './arrange';
import { rowSpacing } from './shared-rows';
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
/** What a one-line card needs beside its name, for the edges and the number. A narrower card shows only its name. */
const BESIDE_LINE_NAME = 120;
/** The minimum and preferred length of links. Those of an expanded card are longer, because they carry items. */
const LINKS = { opened: [56, 148], chain: [44, 148], other: [32, 64], none: [6, 20] } as const;
/** The margin for a link that curves around a card, and the diagram width from which it is reserved. */
const SIDE_ARC = { width: 40, from: 1000, denseFrom: 700 };
/** `share`: the total height to divide. `least`, `most`: the height of an expanded card. The rest are gaps. */
const PHONE = { share: 400, least: 104, most: 220, gap: 30, apart: 48, tiles: 6 };
/** The total height of two expanded cards: they fit above a lesson's narration at 390×664. More rows may scroll. */
const PAIR_HEIGHT = 364;
/** On a phone, with more expanded cards than `cards`, they are shorter and closer together. */
const MANY = { cards: 4, height: 68, gap: 14 };

const openedIn = ({ members }: Slot): DiagramNode['opened'] => members[0]?.opened;

/** From this many collapsed cards in a column on, they are one-line cards instead of tiles. */
const LIST = { from: 6, width: 176 };
const isList = (slots: readonly Slot[], smallLevel: SmallLevel): boolean =>
  smallLevel === 'tile' && slots.filter(({ members }) => members.length > 0).length >= LIST.from;

function smallWidth({ id, isSource }: DiagramNode, smallLevel: SmallLevel): number {
  return Math.max(
    smallLevel === 'name' ? 84 : isSource ? 128 : 108,
    nameWidth(id) + (smallLevel === 'name' ? 40 : 16),
  );
}

function bodyOf({ members: [node] }: Slot, level: Level, width: number, height: number): Body {
  return {
    parts: node ? [{ id: node.id, level, nodes: [node.id], x: 0, y: 0, width, height }] : [],
    width,
    height,
  };
}

/** Divides a width in proportion to `shares`. A part below its minimum gets that minimum, at the others' expense. */
function divideWidth(width: number, shares: readonly number[], minWidths: readonly number[]): number[] {
  const parts = shares.map((share) => share && (width * share) / sum(shares));
  const tooNarrow = parts.findIndex((part, i) => shares[i] && part < (minWidths[i] ?? 0));
  if (tooNarrow < 0) return parts;
  const reserved = minWidths[tooNarrow] ?? 0;
  return divideWidth(width - reserved, shares.with(tooNarrow, 0), minWidths).with(tooNarrow, reserved);
}

/** The widths of the lanes, and of the links between them. */
function laneWidths(
  { lanes, routes }: Slots,
  room: LayoutSpace,
  smallLevel: SmallLevel,
): { widths: number[]; links: number[] } {
  const shares = lanes.map((lane) => Math.max(0, ...lane.map((slot) => openedIn(slot)?.wide ?? 0)));
  const minWidths = lanes.map((lane, i) =>
    shares[i]
      ? 0
      : Math.max(
          isList(lane, smallLevel) ? LIST.width : 0,
          ...lane.flatMap(({ members }) => members.map((one) => smallWidth(one, smallLevel))),
        ),
  );
  const openedCount = shares.filter(Boolean).length;
  const atOpened = openedCount > 3 ? LINKS.chain : LINKS.opened;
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
  const free = room.width - sum(minWidths) - sum(ranges.map(([short]) => short));
  const stretch = sum(ranges.map(([short, long]) => long - short));
  const narrowest = openedCount > 2 ? MIN_SIZE.inChain : MIN_SIZE.width;
  // Links grow only once the expanded cards have about half of the width.
  const reserved = Math.max(room.width * 0.56, MIN_SIZE.width * openedCount);
  const stretchFactor = Math.max(0, Math.min(1, (free - reserved) / Math.max(1, stretch), room.width / 1216));
  const opened = divideWidth(
    free - stretchFactor * stretch,
    shares,
    lanes.map((lane) =>
      Math.max(
        narrowest,
        ...lane.map(({ members: [node] }) => (node?.opened ? nameWidth(node.id) + MIN_SIZE.besideName : 0)),
      ),
    ),
  );
  return {
    widths: minWidths.map((width, i) => width + (opened[i] ?? 0)),
    links: ranges.map(([short, long]) => short + stretchFactor * (long - short)),
  };
}

function columnOf(
  { routes }: Slots,
  slots: readonly Slot[],
  width: number,
  bottom: number,
  smallLevel: SmallLevel,
): Lane {
  const shares = sum(slots.map((slot) => openedIn(slot)?.high ?? 0));
  const level = shares > 0 || isList(slots, smallLevel) ? 'line' : smallLevel;
  const collapsedHeight =
    level === 'tile' && bottom >= slots.length * ROOMY_TILE * 1.2 ? ROOMY_TILE : HEIGHTS[level];
  const fixed = slots.map((slot) =>
    openedIn(slot) ? 0 : slot.members.length > 0 ? collapsedHeight : EMPTY_SLOT_SIZE,
  );
  const isCrowded = slots.length > 4 || (slots.filter(openedIn).length > 3 && bottom <= 340);
  const isRoomy = shares > 0 && slots.length <= 3 && bottom > 400;
  // Gaps shrink before a column fails to fit.
  const tightGap = INSET + sum(fixed) + 8 * (slots.length - 1) > bottom ? 6 : 8;
  const minGaps = slots
    .slice(1)
    .map((slot, i) =>
      areLinked(routes, slots[i], slot)
        ? isCrowded
          ? 6 + 4 * Number(bottom > 340)
          : 24
        : isRoomy
          ? 18
          : tightGap,
    )
    .map((gap, i) =>
      Math.max(gap, Math.min(slots[i]?.members[0]?.opened?.below ?? 0, bottom / (slots.length > 2 ? 12 : 6))),
    );
  const free = bottom - INSET - sum(fixed) - sum(minGaps);
  const bodies = slots.map((slot, i) => {
    const share = openedIn(slot)?.high;
    if (share) return bodyOf(slot, 'opened', width, Math.max(MIN_SIZE.height, (free * share) / shares));
    const isCramped =
      level === 'line' && slot.members.some(({ id }) => width < nameWidth(id) + BESIDE_LINE_NAME);
    return bodyOf(slot, isCramped ? 'name' : level, Math.min(width, 280), fixed[i] ?? 0);
  });
  const extraGap = shares > 0 ? 0 : Math.max(0, Math.min(56, free / Math.max(1, minGaps.length)));
  return {
    slots,
    bodies,
    gaps: minGaps.map((gap) => gap + extraGap),
    low: INSET,
    high: bottom,
    isRow: false,
  };
}

/** The margin right of the last lane, for a line that must curve around one of its cards. */
function rightMargin({ lanes, routes }: Slots, room: LayoutSpace): number {
  const last = lanes.at(-1) ?? [];
  const hasArc = last.some((slot, i) => last.slice(i + 2).some((other) => areLinked(routes, slot, other)));
  // On the left, the curves between many cards would put their fault markers on the arrows.
  const isDense = lanes.length === 2 && last.filter(openedIn).length > MANY.cards;
  return hasArc && room.width >= (isDense ? SIDE_ARC.denseFrom : SIDE_ARC.from) ? SIDE_ARC.width : 0;
}

/** Aligns collapsed cards with the rows of the expanded card to their right, if they fit. */
function alignWithRows({ slots, bodies, high }: Lane, centres: Map<Slot, number>): void {
  const cards = slots.filter(({ members }) => members.length > 0);
  const { first, pitch } = rowSpacing(cards.length, high - INSET);
  if (cards.some(openedIn) || bodies.some(({ height }) => height > pitch)) return;
  for (const slot of slots)
    centres.set(slot, INSET + (cards.includes(slot) ? first + cards.indexOf(slot) * pitch : ABOVE_LANES));
}

/** The layout with lanes as columns. */
export function openedColumns(slots: Slots, room: LayoutSpace, smallLevel: SmallLevel): OpenedFit {
  const bottom = room.height - INSET / 2;
  const { widths, links } = laneWidths(
    slots,
    { ...room, width: room.width - rightMargin(slots, room) },
    smallLevel,
  );
  const lanes = slots.lanes.map((lane, i) => columnOf(slots, lane, widths[i] ?? 0, bottom, smallLevel));
  const centres = alignLanes(lanes, slots.routes, (INSET + bottom) / 2);
  for (const [i, lane] of lanes.entries())
    if (lanes[i + 1]?.slots.some((slot) => openedIn(slot)?.hasLanes)) alignWithRows(lane, centres);
  const edges = widths.map((width, i): [number, number] => {
    const begin = sum(widths.slice(0, i)) + sum(links.slice(0, i));
    return [begin, begin + width];
  });
  const placed = new Map<Slot, PlacedBody>();
  for (const [lane, column] of lanes.entries())
    for (const [i, body] of column.bodies.entries()) {
      const slot = column.slots[i];
      const x = (edges[lane]?.[0] ?? 0) + ((widths[lane] ?? 0) - body.width) / 2;
      if (!slot) continue;
      // Rounding must not lift the first card above its column.
      const y = Math.max(column.low, (centres.get(slot) ?? 0) - body.height / 2);
      placed.set(slot, { ...body, body, x, y });
    }
  const neededHeights = lanes.map(({ bodies, gaps }) => sum(bodies.map(({ height }) => height)) + sum(gaps));
  const [overflow, width] = [
    Math.max(0, Math.max(...neededHeights) - bottom + INSET),
    sum(widths) + sum(links),
  ];
  const arrangement = { placed, edges, width: Math.max(width, room.width), height: room.height + overflow };
  return { arrangement, excess: overflow + Math.max(0, width - room.width) };
}

function rowOf(slots: readonly Slot[], room: LayoutSpace, openedHeight: (share: number) => number): Lane {
  const gaps = slots.slice(1).map(() => PHONE.tiles);
  const cards = slots.filter(({ members }) => members.length > 0).length;
  const free = room.width - sum(gaps) - (slots.length - cards) * EMPTY_SLOT_SIZE;
  const widths = divideWidth(
    Math.min(free, 150 * cards),
    slots.map(({ members }) => Math.min(1, members.length)),
    slots.map(({ members: [node] }) => (node ? nameWidth(node.id) + 8 : 0)),
  );
  const bodies = slots.map((slot, i) => {
    const [share, node] = [openedIn(slot)?.high, slot.members[0]];
    if (!node) return bodyOf(slot, 'name', EMPTY_SLOT_SIZE, 0);
    if (share) return bodyOf(slot, 'opened', free, openedHeight(share));
    return bodyOf(slot, 'name', widths[i] ?? 0, HEIGHTS.name);
  });
  return { slots, bodies, gaps, low: 0, high: room.width, isRow: true };
}

/** The layout with lanes as rows, for a phone. An expanded card has a row to itself. */
export function openedRows(slots: Slots, room: LayoutSpace): OpenedFit {
  const shares = sum(slots.lanes.flat().map((slot) => openedIn(slot)?.high ?? 0));
  const collapsedRows = slots.lanes.filter((lane) => !lane.some(openedIn)).length;
  const isMany = slots.lanes.flat().filter(openedIn).length > MANY.cards;
  const isPair = slots.lanes.length === 2 && collapsedRows === 0;
  // Two cards that ask for extra distance get it, so that their messages keep clear of a fault's label.
  const isApart = isPair && slots.lanes.flat().some((slot) => openedIn(slot)?.apart);
  const gap = isMany ? MANY.gap : isApart ? PHONE.apart : PHONE.gap;
  // The tag of a fault stands on the top edge of an expanded card.
  const forTag = slots.lanes[0]?.some(openedIn) ? INSET / 2 : 0;
  const taken = forTag + collapsedRows * HEIGHTS.name + (slots.lanes.length - 1) * gap;
  const free = (isPair ? PAIR_HEIGHT : PHONE.share) - taken;
  const heightOf = (share: number): number =>
    Math.max(
      MIN_SIZE.height,
      isMany ? MANY.height * share : PHONE.least,
      Math.min(PHONE.most, (free * share) / shares),
    );
  const lanes = slots.lanes.map((lane) => rowOf(lane, room, heightOf));
  const centres = alignLanes(lanes, slots.routes, room.width / 2);
  const [placed, edges] = [new Map<Slot, PlacedBody>(), [] as [number, number][]];
  for (const row of lanes) {
    const height = Math.max(...row.bodies.map((body) => body.height));
    const y = (edges.at(-1)?.[1] ?? INSET / 2 + forTag - gap) + gap;
    edges.push([y, y + height]);
    for (const [i, body] of row.bodies.entries()) {
      const slot = row.slots[i];
      if (slot) placed.set(slot, { ...body, body, x: (centres.get(slot) ?? 0) - body.width / 2, y });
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
