/** The left-to-right layout, in which lanes are columns that span the available width. */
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
import { SOURCE_HEIGHTS, cardSize, type SizeClass } from './sizes';
import { areLinked, type Route, type Slot } from './slots';
import type { LayoutStep } from './steps';
import { gridBody, expandedGroupBody, ringBody, groupCardBody, type Body } from './bodies';
import type { DiagramNode } from './types';

interface Column {
  slots: readonly Slot[];
  bodies: readonly Body[];
  gaps: readonly number[];
  /** The minimum width, and the preferred width, which is used if links stay long enough. */
  width: number;
  preferredWidth: number;
  /** Single cards are never wider, however wide a group beside them is. */
  widestCard: number;
  /** The height with minimum gaps. */
  minHeight: number;
  /** The column runs from the y coordinate `low` to `high`. */
  low: number;
  high: number;
}

/** `withBar` lets the floating action bar lie between two cards, so that it covers neither. */
const GAPS = { withBar: 46, linked: 28, least: 8, most: 72 };
/** Room for the outline of a selected card. */
const INSET = 12;
/** The height of an empty slot through which links pass. */
const EMPTY_SLOT_HEIGHT = 12;
/** Messages are easy to see on links of this length. */
const LONG_LINK = 88;
/** The width reserved for each other lane and its links when a ring is sized. */
const BESIDE_RING = 364;
/** The width reserved for a link that curves out to the left of the only lane. */
const BESIDE_ARC = 34;
/** More tall source cards than this look out of place among one-line cards. */
const MAX_TALL_SOURCES = 2;
/** The share of the free height that a ring takes in a drawn system, whose other lanes need room above and below it. */
const DRAWN_RING_SHARE = 0.7;
/** The shares of the spare height with which the gaps of a drawn system are tried. */
const DRAWN_GAP_SHARES = [1, 0.6, 0.3];
const MIN_LINK_LENGTH = { full: 80, other: 44 };

const sizeClassOf = ({ detail, sourceDetail }: LayoutStep, { isSource }: DiagramNode): SizeClass =>
  isSource ? sourceDetail : detail;

const isEmptySlot = ({ members }: Slot): boolean => members.length === 0;

function bodyOf(attempt: LayoutAttempt, slot: Slot, sourceHeight: number, height: number): Body {
  const { room, slots, step } = attempt;
  const [first] = slot.members;
  if (!first) return { parts: [], width: 0, height: EMPTY_SLOT_HEIGHT };
  if (slot.fold === 'grid') return gridBody(slot.members, room);
  if (slot.fold === 'open') return expandedGroupBody(slot.members, room, step.detail);
  if (slot.fold === 'team') return groupCardBody(slot.key, slot.members, false);
  if (slot.fold === 'ring') {
    const sizeClass = step.detail === 'full' && slot.members.length > 3 ? 'plain' : step.detail;
    const width = room.width - (slots.lanes.length - 1) * BESIDE_RING;
    const space = { width, height, isPhone: false };
    return ringBody(slot.members, ringAngles(attempt, slot), sizeClass, space);
  }
  const size = cardSize(first, sizeClassOf(step, first), sourceHeight, false);
  return cardBody(first, sizeClassOf(step, first), size.width, size.height);
}

function minGaps({ slots: { routes }, step }: LayoutAttempt, column: readonly Slot[]): number[] {
  return column.slice(1).map((slot, i) => {
    const before = column[i] ?? slot;
    if (isEmptySlot(slot) || isEmptySlot(before))
      return step.hasBars ? (GAPS.withBar - EMPTY_SLOT_HEIGHT) / 2 : GAPS.least;
    if (step.hasBars) return GAPS.withBar;
    return areLinked(routes, before, slot) ? GAPS.linked : GAPS.least;
  });
}

/** Measures a column. Traffic sources stay tall enough for two large metrics while there is room. */
function columnOf(
  attempt: LayoutAttempt,
  slots: readonly Slot[],
  lane: number,
  low: number,
  high: number,
): Column {
  const { lanes } = attempt.slots;
  const gaps = minGaps(attempt, slots);
  const rings = slots.filter(({ fold }) => fold === 'ring').length;
  const measure = (sourceHeight: number): { bodies: Body[]; minHeight: number } => {
    const fixedBodies = slots.map((slot) =>
      slot.fold === 'ring' ? null : bodyOf(attempt, slot, sourceHeight, 0),
    );
    const free = high - low - sum(gaps) - sum(fixedBodies.map((body) => body?.height ?? 0));
    const ringHeight = (free / rings) * (isDrawn([{ slots }]) ? DRAWN_RING_SHARE : 1);
    const bodies = slots.map((slot, i) => fixedBodies[i] ?? bodyOf(attempt, slot, sourceHeight, ringHeight));
    return { bodies, minHeight: sum(bodies.map(({ height }) => height)) + sum(gaps) };
  };
  const sources = slots.filter(({ fold, members: [node] }) => !fold && node?.isSource).length;
  const mayBeTall = sources > 0 && (attempt.step.detail !== 'line' || sources <= MAX_TALL_SOURCES);
  // Sources shrink before the gaps do.
  const barGapShortfall = sum(gaps.map((gap) => Math.max(0, GAPS.withBar - gap)));
  let best = measure(mayBeTall ? SOURCE_HEIGHTS[0] : 0);
  for (const height of mayBeTall ? [...SOURCE_HEIGHTS.slice(1), 0] : [])
    if (best.minHeight + barGapShortfall > high - low) best = measure(height);
  const isOuter = lane === 0 || lane === lanes.length - 1;
  const width = Math.max(0, ...best.bodies.map((body) => body.width));
  const preferredWidths = slots.flatMap(({ fold, members: [node] }) =>
    fold || !node ? [] : [cardSize(node, sizeClassOf(attempt.step, node), 0, isOuter).preferredWidth],
  );
  return {
    slots,
    ...best,
    gaps,
    width,
    preferredWidth: Math.max(width, ...preferredWidths),
    widestCard: Math.max(0, ...preferredWidths),
    low,
    high,
  };
}

/** Whether there is a single lane with a link that must curve around one of its cards. */
function hasArc({ slots: { lanes, routes } }: LayoutAttempt): boolean {
  const [lane = [], ...others] = lanes;
  const spanOf = ({ slots }: Route): number => {
    const indices = slots.map((slot) => lane.indexOf(slot));
    return Math.max(...indices) - Math.min(...indices);
  };
  return others.length === 0 && routes.some((route) => spanOf(route) > 1);
}

/** The left and right edge of each column. Columns grow towards their preferred width while links stay long. */
function columnEdges(
  attempt: LayoutAttempt,
  columns: readonly Column[],
): { edges: [number, number][]; width: number } {
  const { room, step } = attempt;
  const left = hasArc(attempt) ? BESIDE_ARC : 0;
  const linkCount = columns.length - 1;
  const minWidth = sum(columns.map(({ width }) => width));
  const extra = sum(columns.map(({ preferredWidth }) => preferredWidth)) - minWidth;
  const spare = room.width - left - minWidth - linkCount * LONG_LINK;
  const growth = extra > 0 ? Math.max(0, Math.min(1, spare / extra)) : 0;
  const widths = columns.map(({ width, preferredWidth }) => width + growth * (preferredWidth - width));
  const free = room.width - sum(widths);
  const linkLength = Math.max(
    step.detail === 'full' ? MIN_LINK_LENGTH.full : MIN_LINK_LENGTH.other,
    free / Math.max(1, linkCount),
  );
  let begin = linkCount > 0 ? 0 : Math.max(left, free / 2);
  const edges = widths.map((width): [number, number] => {
    const edge: [number, number] = [begin, begin + width];
    begin += width + linkLength;
    return edge;
  });
  return { edges, width: left + sum(widths) + linkCount * linkLength };
}

/** Distributes a share of the spare height among the gaps. */
function widenedGaps({ gaps, slots, minHeight, low, high }: Column, share: number): number[] {
  const extra = (share * Math.max(0, high - low - minHeight)) / Math.max(1, gaps.length);
  return gaps.map((gap, i) => {
    const isAtEmptySlot = [slots[i], slots[i + 1]].some((slot) => slot && isEmptySlot(slot));
    return Math.max(
      gap,
      Math.min(isAtEmptySlot ? (GAPS.most - EMPTY_SLOT_HEIGHT) / 2 : GAPS.most, gap + extra),
    );
  });
}

const lanesOf = (columns: readonly Column[], gapShare: number): Lane[] =>
  columns.map((column) => ({ ...column, isRow: false, gaps: widenedGaps(column, gapShare) }));

function middlesOf({ room, slots }: LayoutAttempt, columns: readonly Column[]): Map<Slot, number> {
  if (!isDrawn(columns)) return alignLanes(lanesOf(columns, 1), slots.routes, room.height / 2);
  const share = DRAWN_GAP_SHARES.find((one) => placeDrawnRows(lanesOf(columns, one)).overflow < 0.01);
  return alignAsDrawn(lanesOf(columns, share ?? 0));
}

function placeColumns(
  attempt: LayoutAttempt,
  columns: readonly Column[],
  extent: { edges: readonly [number, number][]; width: number },
): Arrangement {
  const [{ room, step }, { edges }] = [attempt, extent];
  const middles = middlesOf(attempt, columns);
  const placed = new Map<Slot, PlacedBody>();
  for (const [lane, column] of columns.entries()) {
    const [begin, end] = edges[lane] ?? [0, 0];
    for (const [i, slot] of column.slots.entries()) {
      const measured = column.bodies[i];
      if (!measured) continue;
      const [node] = slot.members;
      const width = Math.min(end - begin, column.widestCard);
      const body =
        slot.fold || !node ? measured : cardBody(node, sizeClassOf(step, node), width, measured.height);
      const spare = end - begin - body.width;
      const x = begin + (lane === 0 ? 0 : lane === columns.length - 1 ? spare : spare / 2);
      placed.set(slot, { ...body, body, x, y: (middles.get(slot) ?? 0) - body.height / 2 });
    }
  }
  return {
    placed,
    edges,
    width: Math.max(extent.width, room.width),
    height: room.height + heightOverflow(columns),
  };
}

const heightOverflow = (columns: readonly Column[]): number =>
  Math.max(
    isDrawn(columns) ? placeDrawnRows(lanesOf(columns, 0)).overflow : 0,
    ...columns.map(({ minHeight, low, high }) => minHeight - (high - low)),
  );

export function fitColumns(attempt: LayoutAttempt): Fit {
  const { room, slots } = attempt;
  const columns = slots.lanes.map((lane, i) => columnOf(attempt, lane, i, INSET, room.height - INSET));
  const extent = columnEdges(attempt, columns);
  const excess = heightOverflow(columns) + Math.max(0, extent.width - room.width);
  return { excess, place: () => placeColumns(attempt, columns, extent) };
}
