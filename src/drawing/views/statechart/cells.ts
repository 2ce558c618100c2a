/** Proposes arrangements of a machine's states in a grid, in which most arrows can be straight or have one bend. */
import { itemAt } from './item-at';

export interface Cell {
  column: number;
  row: number;
}

/** A machine as numbers. State 0 is the initial one. */
export interface Graph {
  widths: readonly number[];
  edges: readonly (readonly [from: number, to: number])[];
}

export interface Grid {
  columns: number;
  rows: number;
  width: number;
}

export const MIN_GAP_PX = 24;
const RESTARTS = 10;
const COST = { straight: 1, vertical: 1.3, bend: 2, around: 3, enclosed: 9, crossing: 5, tooWide: 100 };
const COST_PER_CELL = 0.3;
const LEFTWARDS_COST = 0.4;

export function columnWidths(cells: readonly Cell[], widths: readonly number[]): number[] {
  const columns: number[] = [];
  cells.forEach(({ column }, state) => {
    while (columns.length <= column) columns.push(0);
    columns[column] = Math.max(itemAt(columns, column), itemAt(widths, state));
  });
  return columns;
}

/** Whether no state but `a` and `b` lies on the straight line between two cells. */
function isClear(cells: readonly Cell[], from: Cell, to: Cell, a: Cell, b: Cell): boolean {
  for (const cell of cells) {
    if (cell === a || cell === b) continue;
    const inColumns = (cell.column - from.column) * (cell.column - to.column) <= 0;
    if (inColumns && (cell.row - from.row) * (cell.row - to.row) <= 0) return false;
  }
  return true;
}

/** The cost of the simplest route between two states. */
function routeCost(cells: readonly Cell[], a: Cell, b: Cell, rows: number): number {
  const passes = (first: Cell, second: Cell): boolean =>
    isClear(cells, a, first, a, b) && isClear(cells, second, b, a, b);
  if (a.row === b.row || a.column === b.column) {
    if (isClear(cells, a, b, a, b)) return a.row === b.row ? COST.straight : COST.vertical;
  } else {
    const below = { column: a.column, row: b.row };
    const beside = { column: b.column, row: a.row };
    if (passes(below, below) || passes(beside, beside)) return COST.bend;
  }
  const isOpen = (row: number): boolean => passes({ column: a.column, row }, { column: b.column, row });
  return isOpen(-1) || isOpen(rows) ? COST.around : COST.enclosed;
}

function side(a: Cell, b: Cell, c: Cell): number {
  return (b.column - a.column) * (c.row - a.row) - (b.row - a.row) * (c.column - a.column);
}

function costOf(cells: readonly Cell[], { widths, edges }: Graph, { rows, width }: Grid): number {
  const needed = columnWidths(cells, widths).reduce((sum, one) => sum + one + MIN_GAP_PX, -MIN_GAP_PX);
  let cost = itemAt(cells, 0).column + (needed > width ? COST.tooWide : (2 * needed) / width);
  const inner: Cell[] = [];
  for (const [from, to] of edges) {
    const a = itemAt(cells, from);
    const b = itemAt(cells, to);
    const route = routeCost(cells, a, b, rows);
    cost += route + COST_PER_CELL * (Math.abs(a.column - b.column) + Math.abs(a.row - b.row));
    if (b.column < a.column) cost += LEFTWARDS_COST;
    // Among equal arrangements, the states are read in the order of their declaration.
    if (from < to && (a.column > b.column || a.row > b.row)) cost += 0.15;
    if (route === COST.around) continue;
    for (let i = 0; i < inner.length; i += 2) {
      const c = itemAt(inner, i);
      const d = itemAt(inner, i + 1);
      if (side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0) cost += COST.crossing;
    }
    inner.push(a, b);
  }
  return cost;
}

/** The arrangement without its empty rows and columns. */
function packed(cells: readonly Cell[]): Cell[] {
  const rank = (axis: keyof Cell, cell: Cell): number =>
    new Set(cells.map((one) => one[axis]).filter((at) => at < cell[axis])).size;
  return cells.map((cell) => ({ column: rank('column', cell), row: rank('row', cell) }));
}

/** The cheapest arrangements that a local search meets, best first. It swaps cells, from fixed starting points. */
export function arrangements(graph: Graph, grid: Grid, count: number): Cell[][] {
  const states = graph.widths.length;
  const order = Array.from({ length: grid.columns * grid.rows }, (_, i) => ({
    column: Math.floor(i / grid.rows),
    row: i % grid.rows,
  }));
  // One row reads best in the order of the declaration.
  if (grid.rows === 1) return costOf(order, graph, grid) < COST.tooWide ? [order] : [];
  const swap = (i: number, k: number): void => {
    [order[i], order[k]] = [itemAt(order, k), itemAt(order, i)];
  };
  const met: { cells: Cell[]; cost: number }[] = [];
  const visit = (): number => {
    const cells = order.slice(0, states);
    const cost = costOf(cells, graph, grid);
    if (cost < COST.tooWide) met.push({ cells, cost });
    return cost;
  };
  for (let restart = 0, seed = 1; restart < RESTARTS; restart++) {
    for (let best = visit(), before = Infinity; best < before;) {
      before = best;
      for (let i = 0; i < states; i++) {
        for (let k = i + 1; k < order.length; k++) {
          swap(i, k);
          const cost = visit();
          if (cost < best) best = cost;
          else swap(i, k);
        }
      }
    }
    for (let i = 1; i < order.length; i++) swap(i, (seed = (seed * 16_807) % 2_147_483_647) % (i + 1));
  }
  const best = new Map<string, Cell[]>();
  for (const { cells } of met.sort((a, b) => a.cost - b.cost)) {
    if (best.size === count) break;
    const tight = packed(cells);
    best.set(JSON.stringify(tight), tight);
  }
  return [...best.values()];
}
