/** Builds the table of a board from the nodes' view data, and computes its layout in pixels. Pure. */
import type { Board, BoardFrame, BoardRow } from '../../../nodes/display/view';
import type { NodeSnapshot } from '../../../protocol/messages';

export interface BoardTable {
  /** What all rows share: the columns, the titles, and in `looks` the style of the mark that each letter stands for. */
  frame: BoardFrame;
  /** Each string in a row's `marks` is one layer, with one letter per column and a space for no mark. */
  rows: readonly BoardRow[];
}

/** The letter that fills the row of a node that is down. */
const DOWN_LETTER = '\u0000';

/** Joins the rows of all nodes. Returns null when no node supplies the `frame`. */
export function buildBoardTable(
  snapshots: readonly Pick<NodeSnapshot<Board>, 'id' | 'up' | 'picture'>[],
): BoardTable | null {
  const frame = snapshots.find(({ picture }) => picture?.frame)?.picture?.frame;
  if (!frame) return null;
  const { columns, looks } = frame;
  const rows = snapshots.flatMap(
    ({ id, up, picture }) =>
      picture?.rows ??
      (up || !columns.includes(id) ? [] : [{ name: id, marks: [DOWN_LETTER.repeat(columns.length)] }]),
  );
  if (!rows.some(({ marks }) => marks.at(0)?.startsWith(DOWN_LETTER))) return { frame, rows };
  return { frame: { ...frame, looks: { ...looks, [DOWN_LETTER]: { shape: 'hatch', says: 'down' } } }, rows };
}

/**
 * Brings back the rows of the protocol instance `of` if they are among the `older` ones. They replace the first rows.
 */
export function withInstanceRows(
  table: BoardTable,
  older: readonly BoardRow[],
  instance: string | null,
): BoardTable {
  const instanceRows = older.filter((row) => row.of === instance);
  if (instanceRows.length === 0 || table.rows.some((row) => row.of === instance)) return table;
  const rest = table.rows
    .slice(instanceRows.length)
    .map((row) =>
      row.boundBy && row.boundBy.row < instanceRows.length ? { ...row, boundBy: undefined } : row,
    );
  return { ...table, rows: [...instanceRows, ...rest] };
}

export function withSteadyEdges(table: BoardTable): BoardTable {
  const rows = table.rows.map((row) =>
    row.edge ? { ...row, edge: { ...row.edge, ...row.edge.whileFast } } : row,
  );
  return { ...table, rows };
}

/** Keeps as many rows as fit in `height` at two lines each, starting at the first row of the protocol instance `of`. */
export function fitRowsToHeight(table: BoardTable, height: number, instance: string | null): BoardTable {
  const count = Math.max(2, Math.floor((height - HEAD_PX) / TWO_LINES_PX));
  if (isDense(table) || count >= Math.max(table.rows.length, table.frame.leastRows ?? 1)) return table;
  const first = Math.max(
    0,
    Math.min(
      table.rows.findIndex((row) => row.of === instance),
      table.rows.length - count,
    ),
  );
  const rows = table.rows.slice(first, first + count).map((row) => {
    const boundByIndex = (row.boundBy?.row ?? -1) - first;
    return {
      ...row,
      boundBy:
        row.boundBy && boundByIndex >= 0 && boundByIndex < count
          ? { ...row.boundBy, row: boundByIndex }
          : undefined,
    };
  });
  return { frame: { ...table.frame, leastRows: count }, rows };
}

/** For each column, the number of rows that have one of the letters there. */
export function countMarksByColumn({ frame, rows }: BoardTable, letters: string): number[] {
  return frame.columns.map(
    (_, column) =>
      rows.filter(({ marks }) => marks.some((layer) => letters.includes(layer.at(column) ?? ' '))).length,
  );
}

/** Describes the marks in a cell, for tooltips and screen readers. */
export function describeCell({ looks }: BoardFrame, { marks }: BoardRow, column: number): string {
  return marks.flatMap((layer) => looks[layer.charAt(column)]?.says ?? []).join(', ');
}

/** Sizes in pixels. `left` and `top` are the corner of the first cell. */
export interface BoardLayout {
  /** The width for the row names. */
  nameW: number;
  /** The width for the values, without the gap in which an arrow ends. */
  valueW: number;
  /** The width for each row's status text (its `edge`), to the right of the cells. */
  statusW: number;
  /** The width for the vote counts of rounds, between the cells and the status text; 0 for none. */
  tallyW: number;
  left: number;
  top: number;
  cellW: number;
  cellH: number;
  /** There are so many rows that only some get a label. */
  isDense: boolean;
  isNarrow: boolean;
  /** The marks are drawn as pills with text in them, instead of as symbols. */
  hasPills: boolean;
}

/** The line height of the smallest font. */
export const LINE_PX = 15;
export const TWO_LINES_PX = 44;
const HEAD_PX = 44;
const MAX_CELL = { cellW: 118, cellH: 104 };
const NARROW_PX = 560;
/** Below this width, the status column shrinks in favour of the cells. */
const MEDIUM_PX = 720;
/** A board with at least this many rows uses the dense layout, whatever its size. */
const DENSE_ROWS = 13;

export function isDense({ rows }: BoardTable): boolean {
  return rows.length >= DENSE_ROWS;
}

/** The preferred height of a board when the page scrolls. */
export function preferredHeight(table: BoardTable): number {
  return isDense(table) ? 340 : 48 + 52 * Math.max(table.rows.length, table.frame.leastRows ?? 1);
}

/** The minimum cell width for a pill. */
const PILL_PX = 78;
const VOTE_COUNT_PX = 84;

/** The layout with labelled pills. Null when no mark has a label, or the cells would be too narrow. */
function pillLayout({ frame, rows }: BoardTable, width: number, height: number): BoardLayout | null {
  const [nameW, valueW, statusW] = [Math.max(112, 0.13 * width), Math.max(110, 0.14 * width), 0.19 * width];
  const [cellsWidth, count] = [width - nameW - valueW - statusW, Math.max(1, frame.columns.length)];
  const tallyW =
    rows.some(({ rounds }) => rounds) && cellsWidth - VOTE_COUNT_PX >= count * PILL_PX ? VOTE_COUNT_PX : 0;
  const cellW = (cellsWidth - tallyW) / count;
  if (cellW < PILL_PX || !Object.values(frame.looks).some(({ word }) => word)) return null;
  const top = HEAD_PX + 6;
  const cellH = Math.min(MAX_CELL.cellH, (height - top) / Math.max(rows.length, frame.leastRows ?? 1));
  const left = nameW + valueW;
  return {
    nameW,
    valueW,
    statusW,
    tallyW,
    left,
    top,
    cellW,
    cellH,
    isDense: false,
    isNarrow: false,
    hasPills: true,
  };
}

/** Reorders a table for the pill layout: the columns in `first` come first, and the rows are chronological. */
export function reorderTable({ frame, rows }: BoardTable, first: readonly string[]): BoardTable {
  const rank = (i: number): number => Number(!first.includes(frame.columns[i] ?? ''));
  const order = [...frame.columns.keys()].sort((a, b) => rank(a) - rank(b));
  const reordered = (layer: string): string => order.map((i) => layer.at(i) ?? ' ').join('');
  return {
    frame: { ...frame, columns: order.map((i) => frame.columns[i] ?? '') },
    rows: rows.toReversed().map((row) => ({
      ...row,
      marks: row.marks.map(reordered),
      rounds: row.rounds?.map((round) => ({ ...round, marks: reordered(round.marks) })),
      colours: row.colours && order.map((i) => row.colours?.[i] ?? 0),
      framed: row.framed?.map((i) => order.indexOf(i)),
      boundBy: row.boundBy && {
        row: rows.length - 1 - row.boundBy.row,
        column: order.indexOf(row.boundBy.column),
      },
    })),
  };
}

/** The size of a pill in a cell of this size. */
export function pillSize(cellW: number, cellH: number): { width: number; height: number } {
  return { width: Math.min(132, cellW - (cellW > 110 ? 14 : 8)), height: Math.min(44, 0.62 * cellH) };
}

export function layOutBoard(table: BoardTable, width: number, height: number): BoardLayout {
  const { frame, rows } = table;
  const withPills = pillLayout(table, width, height);
  if (withPills) return withPills;
  const [dense, isNarrow] = [isDense(table), width < NARROW_PX];
  const nameW = dense ? 60 : isNarrow ? 42 : 88;
  const valueW =
    frame.valuesAre === undefined ? 0 : isNarrow ? 66 : Math.min(190, Math.max(140, 0.18 * width));
  const statusW = dense
    ? isNarrow
      ? 8
      : 84
    : isNarrow
      ? 66
      : Math.min(200, width < MEDIUM_PX ? 100 : 0.2 * width);
  const left = nameW + valueW;
  const top = dense ? 22 : HEAD_PX;
  const footerH = frame.counts ? 20 : 0;
  const cellW = Math.min(MAX_CELL.cellW, (width - left - statusW) / Math.max(1, frame.columns.length));
  const cellH = Math.min(
    MAX_CELL.cellH,
    (height - top - footerH) / Math.max(rows.length, frame.leastRows ?? 1),
  );
  return {
    nameW,
    valueW,
    statusW,
    tallyW: 0,
    left,
    top,
    cellW,
    cellH,
    isDense: dense,
    isNarrow,
    hasPills: false,
  };
}

/**
 * Picks the rows or columns to label so that no labels overlap: first the `priorityIndices` ones, then evenly spaced others.
 * @param stepPx the distance between two rows or columns
 * @param labelPx the space that one label takes
 */
export function pickLabelIndices(
  count: number,
  stepPx: number,
  labelPx: number,
  priorityIndices: readonly number[],
): number[] {
  const minIndexGap = Math.max(1, Math.ceil(labelPx / stepPx));
  const evenlySpaced = Array.from({ length: Math.ceil(count / minIndexGap) }, (_, i) => i * minIndexGap);
  const labelled: number[] = [];
  for (const index of [...priorityIndices, ...evenlySpaced])
    if (index >= 0 && labelled.every((other) => Math.abs(other - index) >= minIndexGap)) labelled.push(index);
  return labelled.sort((a, b) => a - b);
}

/** Run-length encodes a layer of marks, leaving out spaces. */
export function letterRuns(layer: string): { letter: string; first: number; count: number }[] {
  return Array.from(layer.matchAll(/([^ ])\1*/g), ({ 0: all, index }) => ({
    letter: all.charAt(0),
    first: index,
    count: all.length,
  }));
}

/** Whether a row's status is a warning or an error. A dense board shows no other status. */
export function hasAlertStatus({ edge }: BoardRow): boolean {
  return edge?.tone === 'warn' || edge?.tone === 'bad';
}

/** Groups column indices into ranges of adjacent columns. */
export function adjacentRanges(columns: readonly number[]): [first: number, last: number][] {
  const runs: [number, number][] = [];
  for (const column of columns.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run?.[1] === column - 1) run[1] = column;
    else runs.push([column, column]);
  }
  return runs;
}
