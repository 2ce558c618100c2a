/**
 * The static diagram for a phone: the cards of the wide layout in one column, with all of its arrows. An article
 * scrolls, so each card is as tall as its content needs. Lines that skip a card run in lanes beside the column: arrows
 * at the left, links at the right.
 */
import type { Curve, Point } from '../geometry';
import type { Mark } from '../widgets/marks';
import { cheapest } from '../layout/boxes';
import type { Card, Diagram } from '../layout/types';
import { drawingCost, type StillPart } from './part';
import { drawCard, drawTopology, type DiagramSnapshot } from './topology';
import { layOutVerticalArrows, type ColumnArrow } from './vertical-arrows';

const HEIGHTS = [68, 84, 104, 128, 156, 184, 216, 256, 300, 340, 380];
/** A list would fill any height, so its height is capped. */
const MAX_LIST_HEIGHT = 300;
/**
 * The minimum total height of the expanded cards. No card needs more than `ofWide` of its height in the wide layout.
 */
const MIN_HEIGHT = { together: 420, ofWide: 0.55 };
const FIXED_HEIGHTS = { screen: 104, line: 50, tile: 94 };
const GAP = { linked: 38, unlinked: 12, beside: 6 };
const MAX_PER_ROW = 4;
/** The distance of the first lane from the cards, and that between lanes. */
const LANE = { first: 12, pitch: 7 };

type Ends = Record<'from' | 'to', string>;
type Rows = readonly (readonly Card[])[];

const joins = ({ from, to }: Ends, id: string): boolean => from === id || to === id;
const rowOf = (rows: Rows, id: string): number => rows.findIndex((row) => row.some((card) => card.id === id));
const skipsRows = (rows: Rows, { from, to }: Ends): boolean =>
  Math.abs(rowOf(rows, from) - rowOf(rows, to)) !== 1;
const areStacked = (a: Card, b: Card): boolean => a.x < b.x + b.width && b.x < a.x + a.width;

/** Collapsed cards from one column of the wide layout share a row, if all their arrows and links can be straight. */
function rowsOf(cards: readonly Card[], arrows: readonly Ends[], links: readonly Ends[]): Rows {
  const rows: Card[][] = [];
  for (const card of cards.toSorted((a, b) => (areStacked(a, b) ? a.y - b.y : a.x - b.x))) {
    const row = rows.at(-1) ?? [];
    const canShareRow = (one: Card): boolean =>
      areStacked(one, card) && ![one.level, card.level].includes('opened');
    if (row.length > 0 && row.length < MAX_PER_ROW && row.every(canShareRow)) row.push(card);
    else rows.push([card]);
  }
  const isInTheWay = (row: readonly Card[], i: number): boolean =>
    row.length > 1 &&
    ((rows[i + 1]?.length ?? 0) > 1 ||
      [...arrows, ...links].some((ends) => skipsRows(rows, ends) && row.some(({ id }) => joins(ends, id))) ||
      arrows.some((ends) => skipsRows(rows, ends) && Math.abs(rowOf(rows, ends.to) - i) === 1));
  for (let i = rows.findIndex(isInTheWay); i >= 0; i = rows.findIndex(isInTheWay))
    rows.splice(i, 1, ...(rows[i] ?? []).map((card) => [card]));
  return rows;
}

/**
 * The cards that get a lane beside the column, chosen greedily. All row-skipping links of such a card share its lane.
 */
function hubsOf(skippingLinks: readonly Ends[]): string[] {
  const ids = skippingLinks.flatMap(({ from, to }) => [from, to]);
  const hub = cheapest(ids.map((id) => ({ id, cost: -ids.filter((one) => one === id).length })))?.id;
  return hub === undefined ? [] : [hub, ...hubsOf(skippingLinks.filter((ends) => !joins(ends, hub)))];
}

const isScreen = ({ details }: DiagramSnapshot, { id }: Card): boolean =>
  details.cards[id]?.widgets[0]?.is === 'screen';

function heightOf(snapshot: DiagramSnapshot, card: Card, minHeight: number): number {
  if (isScreen(snapshot, card)) return FIXED_HEIGHTS.screen;
  const maxHeight = snapshot.details.cards[card.id]?.widgets[0]?.is === 'log' ? MAX_LIST_HEIGHT : Infinity;
  const candidates = HEIGHTS.filter(
    (height) => height <= maxHeight && height >= Math.min(minHeight, MIN_HEIGHT.ofWide * card.height),
  ).map((height) => ({
    height,
    cost: drawingCost(drawCard(snapshot, { ...card, height }), height),
  }));
  return cheapest(candidates)?.height ?? card.height;
}

/** The cards with their sizes and x positions. */
function sizeCards(snapshot: DiagramSnapshot, rows: Rows, left: number, rowWidth: number): Rows {
  const opened = rows.flat().filter(({ level }) => level === 'opened');
  return rows.map((row) =>
    row.map((wideCard, i): Card => {
      const width = (rowWidth + GAP.beside) / row.length - GAP.beside;
      const card = { ...wideCard, x: left + i * (width + GAP.beside), width };
      if (card.level === 'opened')
        return { ...card, height: heightOf(snapshot, card, MIN_HEIGHT.together / opened.length) };
      const level = row.length > 1 ? 'tile' : 'line';
      return { ...card, level, height: FIXED_HEIGHTS[level] };
    }),
  );
}

const straight = (from: Point, to: Point): Curve => ({ from, controlA: from, controlB: to, to });

/** From the right side of one card along a lane to that of another. */
function pathAround(a: Card, b: Card, lane: number): Curve[] {
  const [edge, turn] = [a.x + a.width, Math.sign(b.y - a.y) * 10];
  const x = edge + LANE.first + lane * LANE.pitch;
  const [first = 0, last = 0] = [a, b].map(({ y, height }) => y + height / 2 + lane * LANE.pitch);
  const corner = (from: Point, y: number, to: Point): Curve => ({
    from,
    controlA: { x, y },
    controlB: { x, y },
    to,
  });
  const [start, end] = [
    { x, y: first + turn },
    { x, y: last - turn },
  ];
  return [
    corner({ x: edge, y: first }, first, start),
    straight(start, end),
    corner(end, last, { x: edge, y: last }),
  ];
}

/** The vertical link between adjacent rows. @param isAside move it to the right, because arrows use the middle */
function pathBetween(a: Card, b: Card, isAside: boolean): Curve[] {
  const { x, width } = a.width < b.width ? a : b;
  const at = (own: Card, other: Card): Point => ({
    x: x + (isAside ? width - 16 : width / 2),
    y: own.y + (own.y < other.y ? own.height : 0),
  });
  return [straight(at(a, b), at(b, a))];
}

/** The arrows and links, with card ids as their ends. A link that arrows replace is null. */
function endsIn({ details, opened }: DiagramSnapshot, { cards, ways }: Diagram) {
  const idOf = (id: string): string | undefined =>
    cards.find((one) => one.id === id || one.nodes.includes(id))?.id;
  const onCards = <T extends Ends>(one: T): T | null => {
    const [from, to] = [idOf(one.from), idOf(one.to)];
    return from === undefined || to === undefined || from === to ? null : { ...one, from, to };
  };
  const arrows = details.arrows.flatMap((arrow) => onCards(arrow) ?? []);
  const links = opened.links.map((link, i) => {
    const ends = ways[i] ? onCards(link) : null;
    return ends && !arrows.some((arrow) => joins(arrow, ends.from) && joins(arrow, ends.to)) ? ends : null;
  });
  return { arrows, links };
}

/** Where the cards of a column stand. Drawings that share it keep their cards in place as arrows come and go. */
export interface ColumnLayout {
  rows: Rows;
  /** The cards that have a lane at the right for their links, and at the left for their arrows. */
  hubs: readonly string[];
  senders: readonly string[];
  /** The height below each row. It only grows. */
  gaps: number[];
}

export function layOutColumn(snapshot: DiagramSnapshot, wideLayout: Diagram, width: number): ColumnLayout {
  const { arrows, links } = endsIn(snapshot, wideLayout);
  const drawn = links.filter((ends) => ends !== null);
  const order = rowsOf(wideLayout.cards, arrows, drawn);
  const hubs = hubsOf(drawn.filter((ends) => skipsRows(order, ends)));
  const senders = [...new Set(arrows.flatMap((ends) => (skipsRows(order, ends) ? ends.from : [])))];
  const [left = 0, right = 0] = [senders, hubs].map(
    ({ length }) => length && LANE.first + (length - 1) * LANE.pitch,
  );
  const rows = sizeCards(snapshot, order, left, width - left - right);
  return { rows, hubs, senders, gaps: [] };
}

/** What skips rows and has no lane in the layout is left out. */
export function drawColumn(
  snapshot: DiagramSnapshot,
  wideLayout: Diagram,
  width: number,
  { rows, hubs, senders, gaps }: ColumnLayout,
): StillPart {
  const all = endsIn(snapshot, wideLayout);
  const arrows = all.arrows.filter((ends) => !skipsRows(rows, ends) || senders.includes(ends.from));
  const links = all.links.map((ends) =>
    ends && (!skipsRows(rows, ends) || hubs.some((hub) => joins(ends, hub))) ? ends : null,
  );
  const drawn = links.filter((ends) => ends !== null);
  const gapOf = ({ from, to }: Ends): number => rowOf(rows, to) - Number(rowOf(rows, from) < rowOf(rows, to));
  const cards: Card[] = [];
  const draws: ((all: readonly Card[]) => Mark[])[] = [];
  let y = 0;
  for (const [i, row] of rows.entries()) {
    cards.push(...row.map((card) => ({ ...card, y })));
    y += row[0]?.height ?? 0;
    const below = rows[i + 1];
    if (!below) break;
    const gapArrows = arrows.flatMap((arrow): ColumnArrow[] => {
      const lane = skipsRows(rows, arrow) ? { laneX: senders.indexOf(arrow.from) * LANE.pitch } : {};
      return gapOf(arrow) === i ? [{ ...arrow, ...lane, isDown: rowOf(rows, arrow.to) > i }] : [];
    });
    const isLinked = drawn.some((ends) => !skipsRows(rows, ends) && gapOf(ends) === i);
    const spans = row.length > 1 ? row : below;
    const parts = spans.map((span) => {
      const some = gapArrows.filter((arrow) => spans.length === 1 || joins(arrow, span.id));
      return layOutVerticalArrows(some, span.x, span.width - (isLinked && spans.length === 1 ? 24 : 0));
    });
    const [top, height] = [
      y,
      Math.max(isLinked ? GAP.linked : GAP.unlinked, gaps[i] ?? 0, ...parts.map((part) => part.height)),
    ];
    gaps[i] = height;
    draws.push((placed) => parts.flatMap((part) => part.draw(top, top + height, placed)));
    y += height;
  }
  const paths = links.map((ends) => {
    const [a, b] = [ends?.from, ends?.to].map((id) => cards.find((card) => card.id === id));
    if (!ends || !a || !b) return null;
    const isAside = a.width === b.width && arrows.some((arrow) => gapOf(arrow) === gapOf(ends));
    const lane = hubs.findIndex((hub) => joins(ends, hub));
    return skipsRows(rows, ends) ? pathAround(a, b, lane) : pathBetween(a, b, isAside);
  });
  const diagram = { cards, ways: paths, frames: [], lines: [], width, height: y, pans: false };
  const withoutArrows = { ...snapshot, details: { ...snapshot.details, arrows: [] } };
  return drawTopology(
    withoutArrows,
    diagram,
    draws.flatMap((draw) => draw(cards)),
  );
}
