/**
 * Lays out a machine: its states in a grid, joined by horizontal and vertical lines. The result depends only on the
 * machine, the available space and the widths of the texts.
 */
import type { StateChart } from '../../../protocol/messages';
import { arrowsOf, type ChartArrow } from './arrows';
import { boundsOf, type Box, type Route } from './geometry';
import { labelForms, type Measure } from './labels';
import { arrangements, columnWidths, MIN_GAP_PX, type Cell, type Graph } from './cells';
import { itemAt } from './item-at';
import { routeOf } from './paths';
import { routeArrows, type AvailableSpace, type LabelledArrow, type PlacedLabel } from './router';

export interface DrawnArrow extends ChartArrow, PlacedLabel {
  route: Route;
}

export interface ChartLayout {
  /** The visible area. It has the requested width and the necessary height. */
  view: Box;
  cards: readonly { id: string; box: Box }[];
  /** The arrows, each with its route and label. */
  parts: readonly DrawnArrow[];
  /** Whether transitions from a state to itself were left out. */
  shortened: boolean;
}

export interface ChartStyle {
  cardHeight: number;
  titlePx: number;
  minCardWidth: number;
  /** The width of a card beyond that of its title. */
  cardPadding: number;
  /** Whether transitions from a state to itself are drawn. */
  hasLoops: boolean;
  /** Whether labels leave room for the icon of a false guard. */
  marksGuards: boolean;
}

const MARGIN_PX = 2;
const MIN_ROW_GAP_PX = 24;
/** In little height, the search for more than `maxArrows` is slow, and its result unreadable. */
const LOW = { maxRows: 4, maxArrows: 18, rowGapPx: 56, sidePx: MARGIN_PX, retries: 5 };
/** Without a limit of height, labels go between the rows, and long arrows along the sides. */
const TALL = { maxRows: 8, maxArrows: Infinity, rowGapPx: 120, sidePx: 36, retries: 15 };
/** The height that is left for arrows above and below the cards. */
const OUTER_LANES_PX = 28;
const ARRANGEMENTS_PER_GRID = 8;
const COST_PER_ROW = 160;
const COST_PER_RANK = 8;

interface Machine extends Graph {
  ids: readonly string[];
  arrows: readonly LabelledArrow[];
}

function limitsOf({ height }: AvailableSpace): typeof LOW {
  return height === Infinity ? TALL : LOW;
}

/** The gap after each column, in proportion to the labels of the straight arrows that cross it. */
function gapsOf({ ids, widths, arrows }: Machine, cells: readonly Cell[], columns: number[], width: number) {
  const wanted = columns.slice(1).map(() => 2 * MIN_GAP_PX);
  for (const { arrow, forms } of arrows) {
    if (arrow.kind !== 'bundle') continue;
    const [from, to] = [ids.indexOf(arrow.from), ids.indexOf(arrow.to)];
    const [a, b] = [itemAt(cells, from), itemAt(cells, to)];
    if (a.row !== b.row || Math.abs(a.column - b.column) !== 1) continue;
    const slack =
      (itemAt(columns, a.column) + itemAt(columns, b.column) - itemAt(widths, from) - itemAt(widths, to)) / 2;
    const gap = Math.min(a.column, b.column);
    wanted[gap] = Math.max(itemAt(wanted, gap), Math.min(150, itemAt(forms, 0).w + MIN_GAP_PX) - slack);
  }
  const sum = (all: number[]): number => all.reduce((total, one) => total + one, 0);
  const scale = Math.min(1.6, (width - sum(columns)) / sum(wanted));
  return wanted.map((one) => Math.floor(one * scale));
}

function cardsAt(
  machine: Machine,
  cells: readonly Cell[],
  space: AvailableSpace,
  h: number,
): Map<string, Box> {
  const columns = columnWidths(cells, machine.widths);
  const { sidePx, rowGapPx } = limitsOf(space);
  const gaps = gapsOf(machine, cells, columns, space.width - 2 * sidePx);
  const lefts = columns.map((_, at) => columns.slice(0, at).reduce((x, w, i) => x + w + itemAt(gaps, i), 0));
  const inset = Math.floor((space.width - itemAt(lefts, -1) - itemAt(columns, -1)) / 2);
  const rows = 1 + Math.max(...cells.map(({ row }) => row));
  const rowGap = Math.min(
    rowGapPx,
    Math.floor((space.height - OUTER_LANES_PX - rows * h) / Math.max(1, rows - 1)),
  );
  return new Map(
    cells.map(({ column, row }, state) => {
      const w = itemAt(machine.widths, state);
      return [
        itemAt(machine.ids, state),
        { x: inset + itemAt(lefts, column) + (itemAt(columns, column) - w) / 2, y: row * (h + rowGap), w, h },
      ];
    }),
  );
}

function machineOf(chart: StateChart, style: ChartStyle, measure: Measure): Machine {
  const states = chart.modes.toSorted(
    (a, b) => Number(b.id === chart.initial) - Number(a.id === chart.initial),
  );
  const ids = states.map(({ id }) => id);
  const arrows = arrowsOf(chart).filter(({ kind }) => style.hasLoops || kind !== 'loop');
  return {
    ids,
    // Even widths keep the middles of all cards in a column on one pixel.
    widths: states.map(({ title }) =>
      Math.max(style.minCardWidth, 2 * Math.ceil((measure(title, style.titlePx) + style.cardPadding) / 2)),
    ),
    edges: arrows
      .filter(({ kind }) => kind === 'bundle')
      .map(({ from, to }) => [ids.indexOf(from), ids.indexOf(to)]),
    arrows: arrows.map((arrow) => ({ arrow, forms: labelForms(arrow, measure, style.marksGuards) })),
  };
}

/** The arrangements to try, those with few rows first. Each has a cost that is added to that of its arrows. */
function* proposals(machine: Machine, space: AvailableSpace, cardHeight: number) {
  const { width, height } = space;
  const { maxRows, sidePx } = limitsOf(space);
  const states = machine.ids.length;
  const fitting = Math.floor((height - OUTER_LANES_PX + MIN_ROW_GAP_PX) / (cardHeight + MIN_ROW_GAP_PX));
  const seen = new Set<string>();
  for (
    let rows = height === Infinity ? Math.ceil(states / 2) : 1;
    rows <= Math.min(maxRows, fitting, states);
    rows++
  ) {
    const least = Math.ceil(states / rows);
    for (const columns of rows === 1 ? [least] : [least, least + 1]) {
      const grid = { rows, columns, width: width - 2 * sidePx };
      for (const [rank, cells] of arrangements(machine, grid, ARRANGEMENTS_PER_GRID).entries()) {
        const key = JSON.stringify(cells);
        if (!seen.has(key))
          yield { cells, cost: COST_PER_ROW * rows + COST_PER_RANK * rank + 80 * itemAt(cells, 0).column };
        seen.add(key);
      }
    }
  }
}

/** Null when the machine does not fit the space without overlaps. */
export function layoutChart(
  chart: StateChart,
  available: AvailableSpace,
  style: ChartStyle,
  measure: Measure,
): ChartLayout | null {
  const machine = machineOf(chart, style, measure);
  if (machine.arrows.length > limitsOf(available).maxArrows) return null;
  const space = { width: available.width, height: available.height - 2 * MARGIN_PX };
  let best: ChartLayout | null = null;
  let lowest = Infinity;
  for (const { cells, cost } of proposals(machine, space, style.cardHeight)) {
    if (cost >= lowest) continue;
    const cards = cardsAt(machine, cells, space, style.cardHeight);
    const found = routeArrows(machine.arrows, cards, space, lowest - cost, limitsOf(space).retries);
    if (!found) continue;
    lowest = cost + found.cost;
    const parts = found.routed.map(({ arrow, path, form, label, align }) => ({
      ...arrow,
      route: routeOf(path),
      form,
      label,
      align,
    }));
    const { y, h } = boundsOf([
      ...cards.values(),
      ...parts.flatMap(({ route, label }) => [route.bounds, label]),
    ]);
    best = {
      view: { x: 0, y: y - MARGIN_PX, w: space.width, h: h + 2 * MARGIN_PX },
      cards: [...cards].map(([id, box]) => ({ id, box })),
      parts,
      shortened: !style.hasLoops,
    };
    // A tall grid is slow to route, and the next ones are only taller.
    if (space.height === Infinity) break;
  }
  return best;
}
