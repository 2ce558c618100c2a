/** The top-to-bottom layout for a phone, in which lanes are rows. Height is unlimited, since the page scrolls. */
import { sum } from '../../kernel/shared/numbers';
import { alignLanes, type Lane } from './align';
import { alignAsDrawn, isDrawn, placeDrawnRows } from './align-drawn';
import {
  cardBody,
  ringAngles,
  type Arrangement,
  type LayoutAttempt,
  type Fit,
  type PlacedBody,
} from './arrange';
import { cardSize } from './sizes';
import { TILE_GAP, areLinked, type Slot } from './slots';
import { gridBody, expandedGroupBody, ringBody, groupCardBody, type Body } from './bodies';

const SOURCE_HEIGHT = 92;
const WIDEST_TILE = { source: 170, other: 150 };
/** The maximum gap between two linked tiles, which makes their messages visible. */
const LINKED_GAP = 36;
/** The width of an empty slot through which links pass. */
const EMPTY_SLOT_WIDTH = 6;
const EMPTY_SLOT_GAP = 2;
/** Gaps between rows: from one card to one card, where lines fan out, and the minimum. */
const GAPS = { one: 26, many: 42, least: 24 };
/** Room for the outline of a selected card, and for the marks on its corner. */
const INSET = 12;
/** Spare height makes links up to this many times as long. */
const MAX_STRETCH = 4;

/** A card alone in its row is a one-line card, except a traffic source, which takes the full width for its metrics. */
function bodyOf(attempt: LayoutAttempt, slot: Slot, rowSlots: readonly Slot[]): Body {
  const { room } = attempt;
  const isAlone = rowSlots.length === 1;
  const [first] = slot.members;
  if (!first) return { parts: [], width: EMPTY_SLOT_WIDTH, height: 0 };
  if (slot.fold === 'grid') return gridBody(slot.members, room);
  if (slot.fold === 'open') return expandedGroupBody(slot.members, room, 'tile');
  if (slot.fold === 'team') return groupCardBody(slot.key, slot.members, true);
  if (slot.fold === 'ring') {
    const rings = rowSlots.filter(({ fold }) => fold === 'ring').length;
    const tiles = rowSlots.filter(({ fold, members }) => !fold && members.length > 0).length;
    const free =
      room.width - TILE_GAP * (rowSlots.length - 1) - tiles * cardSize(first, 'tile', 0, false).width;
    const space = { width: free / rings, height: room.height, isPhone: true };
    return ringBody(slot.members, ringAngles(attempt, slot), 'tile', space);
  }
  if (isAlone && first.isSource) return cardBody(first, 'plain', room.width, SOURCE_HEIGHT);
  const sizeClass = isAlone ? 'line' : 'tile';
  const { width, preferredWidth: preferred, height } = cardSize(first, sizeClass, 0, false);
  return cardBody(
    first,
    sizeClass,
    isAlone ? Math.max(width, Math.min(preferred, room.width)) : width,
    height,
  );
}

interface Row {
  slots: readonly Slot[];
  bodies: readonly Body[];
  gaps: readonly number[];
  /** The width with minimum tiles and gaps. */
  minWidth: number;
}

/** Measures a row. Spare width goes to the gaps that links cross, and to the tiles. */
function rowOf(attempt: LayoutAttempt, slots: readonly Slot[]): Row {
  const bodies = slots.map((slot) => bodyOf(attempt, slot, slots));
  const isEmptySlot = (slot: Slot | undefined): boolean => slot?.members.length === 0;
  const gaps = slots
    .slice(1)
    .map((slot, i) => (isEmptySlot(slot) || isEmptySlot(slots[i]) ? EMPTY_SLOT_GAP : TILE_GAP));
  const minWidth = sum(bodies.map(({ width }) => width)) + sum(gaps);
  const free = Math.max(0, attempt.room.width - minWidth);
  const isLinked = slots.slice(1).map((slot, i) => areLinked(attempt.slots.routes, slots[i], slot));
  const linkCount = isLinked.filter(Boolean).length;
  const extraGap = linkCount > 0 ? Math.min(LINKED_GAP - TILE_GAP, free / 2 / linkCount) : 0;
  const tiles = slots.filter(({ fold, members }) => !fold && members.length > 0).length;
  const extraWidth = (free - linkCount * extraGap) / Math.max(1, tiles);
  const grown = bodies.map((body, i) => {
    const slot = slots[i];
    const [node] = slot?.members ?? [];
    if (slots.length === 1 || !node || slot?.fold) return body;
    const maxWidth = node.isSource ? WIDEST_TILE.source : WIDEST_TILE.other;
    return cardBody(
      node,
      'tile',
      Math.max(body.width, Math.min(maxWidth, body.width + extraWidth)),
      body.height,
    );
  });
  return { slots, bodies: grown, gaps: gaps.map((gap, i) => gap + (isLinked[i] ? extraGap : 0)), minWidth };
}

function centresOf({ room, slots, step }: LayoutAttempt, lanes: readonly Lane[]): Map<Slot, number> {
  if (!isDrawn(lanes) || step.breaksRows) return alignLanes(lanes, slots.routes, room.width / 2);
  // Where the cards cannot be level as they were drawn, each row is centred, as in the builder.
  return placeDrawnRows(lanes).overflow < 0.01 ? alignAsDrawn(lanes) : alignLanes(lanes, [], room.width / 2);
}

function placeRows(attempt: LayoutAttempt, rows: readonly Row[], width: number): Arrangement {
  const { room } = attempt;
  const heights = rows.map(({ bodies }) => Math.max(...bodies.map(({ height }) => height)));
  const preferredGaps = rows
    .slice(1)
    .map(({ bodies }, i) => (bodies.length + (rows[i]?.bodies.length ?? 0) > 2 ? GAPS.many : GAPS.one));
  const stretch = (room.height - 2 * INSET - sum(heights)) / Math.max(1, sum(preferredGaps));
  const gaps = preferredGaps.map((preferred) =>
    Math.max(GAPS.least, preferred * Math.min(MAX_STRETCH, stretch)),
  );
  const lanes = rows.map((row) => ({ ...row, isRow: true, low: 0, high: room.width }));
  const centres = centresOf(attempt, lanes);
  const placed = new Map<Slot, PlacedBody>();
  const edges: [number, number][] = [];
  let begin = INSET;
  for (const [lane, row] of rows.entries()) {
    const height = heights[lane] ?? 0;
    edges.push([begin, begin + height]);
    for (const [i, slot] of row.slots.entries()) {
      const body = row.bodies[i];
      if (!body) continue;
      const x = (centres.get(slot) ?? 0) - body.width / 2;
      placed.set(slot, { ...body, body, x, y: begin + (height - body.height) / 2 });
    }
    begin += height + (gaps[lane] ?? 0);
  }
  return { placed, edges, width, height: begin + INSET };
}

export function fitRows(attempt: LayoutAttempt): Fit {
  const { room, slots } = attempt;
  const rows = slots.lanes.map((lane) => rowOf(attempt, lane));
  const excess = Math.max(0, ...rows.map(({ minWidth }) => minWidth - room.width));
  return { excess, place: () => placeRows(attempt, rows, room.width + excess) };
}
