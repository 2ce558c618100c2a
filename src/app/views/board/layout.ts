/** The content of a board, and the places of its parts. Pure. */
import type { Board, BoardFrame, BoardRow } from '../../../nodes/serving/view';
import type { NodeSnapshot } from '../../../protocol/messages';

export interface Table {
  frame: BoardFrame;
  rows: readonly BoardRow[];
}

/** The letter of a row whose node is down. */
const DOWN = '\u0000';

/** Joins the rows of all nodes; null when no node gives a frame. */
export function tableOf(
  glances: readonly Pick<NodeSnapshot<Board>, 'id' | 'up' | 'picture'>[],
): Table | null {
  const frame = glances.find(({ picture }) => picture?.frame)?.picture?.frame;
  if (!frame) return null;
  const { columns, looks } = frame;
  const rows = glances.flatMap(
    ({ id, up, picture }) =>
      picture?.rows ??
      (up || !columns.includes(id) ? [] : [{ name: id, marks: [DOWN.repeat(columns.length)] }]),
  );
  if (!rows.some(({ marks }) => marks.at(0)?.startsWith(DOWN))) return { frame, rows };
  return { frame: { ...frame, looks: { ...looks, [DOWN]: { shape: 'hatch', says: 'down' } } }, rows };
}

/** The table with the rows of a case. Where they have no room, they take that of the first rows. */
export function withCase(table: Table, older: readonly BoardRow[], of: string | null): Table {
  const own = older.filter((row) => row.of === of);
  if (own.length === 0 || table.rows.some((row) => row.of === of)) return table;
  const rest = table.rows
    .slice(own.length)
    .map((row) => (row.boundBy && row.boundBy.row < own.length ? { ...row, boundBy: undefined } : row));
  return { ...table, rows: [...own, ...rest] };
}

/** The rows that have room for two lines each in this height, from the first one of a case on. */
export function fittedTo(table: Table, height: number, of: string | null): Table {
  const count = Math.max(2, Math.floor((height - HEAD_PX) / TWO_LINES_PX));
  if (isDense(table) || count >= Math.max(table.rows.length, table.frame.leastRows ?? 1)) return table;
  const first = Math.max(
    0,
    Math.min(
      table.rows.findIndex((row) => row.of === of),
      table.rows.length - count,
    ),
  );
  const rows = table.rows.slice(first, first + count).map((row) => {
    const bound = (row.boundBy?.row ?? -1) - first;
    return {
      ...row,
      boundBy: row.boundBy && bound >= 0 && bound < count ? { ...row.boundBy, row: bound } : undefined,
    };
  });
  return { frame: { ...table.frame, leastRows: count }, rows };
}

/** For each column, the number of rows that have one of the letters there. */
export function countsOf({ frame, rows }: Table, letters: string): number[] {
  return frame.columns.map(
    (_, column) =>
      rows.filter(({ marks }) => marks.some((layer) => letters.includes(layer.at(column) ?? ' '))).length,
  );
}

/** The words of the marks in a cell. */
export function sayCell({ looks }: BoardFrame, { marks }: BoardRow, column: number): string {
  return marks.flatMap((layer) => looks[layer.charAt(column)]?.says ?? []).join(', ');
}

/** Sizes in pixels. `left` and `top` are the corner of the first cell. */
export interface Layout {
  nameW: number;
  /** The width for the values, without the gap in which an arrow ends. */
  valueW: number;
  edgeW: number;
  /** The width for the counts of rounds, between the cells and the edge; 0 for none. */
  tallyW: number;
  left: number;
  top: number;
  cellW: number;
  cellH: number;
  /** Not every row has room for its words. */
  isDense: boolean;
  isNarrow: boolean;
  /** The marks are pills with words. */
  hasWords: boolean;
}

/** The height of a line of the smallest type. */
export const LINE_PX = 15;
export const TWO_LINES_PX = 44;
const HEAD_PX = 44;
const LARGEST = { cellW: 118, cellH: 104 };
const NARROW_PX = 560;
/** Below this width the edge gives room to the cells. */
const MEDIUM_PX = 720;
/** From so many rows on, a board is laid out as a dense one, however much room it has. */
const DENSE_ROWS = 13;

export function isDense({ rows }: Table): boolean {
  return rows.length >= DENSE_ROWS;
}

/** The height that a board wants where the page scrolls. */
export function wantedHeight(table: Table): number {
  return isDense(table) ? 340 : 48 + 52 * Math.max(table.rows.length, table.frame.leastRows ?? 1);
}

/** A pill needs so wide a cell. */
const PILL_PX = 78;
const TALLY_PX = 84;

/** Null when the looks have no words, or these have no room. */
function wordedLayout({ frame, rows }: Table, width: number, height: number): Layout | null {
  const [nameW, valueW, edgeW] = [Math.max(112, 0.12 * width), Math.max(110, 0.15 * width), 0.19 * width];
  const [free, count] = [width - nameW - valueW - edgeW, Math.max(1, frame.columns.length)];
  const tallyW = rows.some(({ rounds }) => rounds) && free - TALLY_PX >= count * PILL_PX ? TALLY_PX : 0;
  const cellW = (free - tallyW) / count;
  if (cellW < PILL_PX || !Object.values(frame.looks).some(({ word }) => word)) return null;
  const top = HEAD_PX + 6;
  const cellH = Math.min(LARGEST.cellH, (height - top) / Math.max(rows.length, frame.leastRows ?? 1));
  const left = nameW + valueW;
  return {
    nameW,
    valueW,
    edgeW,
    tallyW,
    left,
    top,
    cellW,
    cellH,
    isDense: false,
    isNarrow: false,
    hasWords: true,
  };
}

/** The table of a board with words: the columns of some nodes first, and the rows in the order of time. */
export function regrouped({ frame, rows }: Table, first: readonly string[]): Table {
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
export function pillIn(cellW: number, cellH: number): { width: number; height: number } {
  return { width: Math.min(132, cellW - (cellW > 110 ? 14 : 8)), height: Math.min(44, 0.62 * cellH) };
}

export function layoutOf(table: Table, width: number, height: number): Layout {
  const { frame, rows } = table;
  const worded = wordedLayout(table, width, height);
  if (worded) return worded;
  const [dense, isNarrow] = [isDense(table), width < NARROW_PX];
  const nameW = dense ? 60 : isNarrow ? 42 : 88;
  const valueW =
    frame.valuesAre === undefined ? 0 : isNarrow ? 66 : Math.min(190, Math.max(140, 0.18 * width));
  const edgeW = dense
    ? isNarrow
      ? 8
      : 84
    : isNarrow
      ? 66
      : Math.min(200, width < MEDIUM_PX ? 100 : 0.2 * width);
  const left = nameW + valueW;
  const top = dense ? 22 : HEAD_PX;
  const foot = frame.counts ? 20 : 0;
  const cellW = Math.min(LARGEST.cellW, (width - left - edgeW) / Math.max(1, frame.columns.length));
  const cellH = Math.min(LARGEST.cellH, (height - top - foot) / Math.max(rows.length, frame.leastRows ?? 1));
  return {
    nameW,
    valueW,
    edgeW,
    tallyW: 0,
    left,
    top,
    cellW,
    cellH,
    isDense: dense,
    isNarrow,
    hasWords: false,
  };
}

/**
 * The places whose words are shown, so that none covers another: first the wanted ones, then others at even steps.
 * @param stepPx the distance between two places
 * @param needsPx the room that the words of one place take
 */
export function spaced(count: number, stepPx: number, needsPx: number, wanted: readonly number[]): number[] {
  const apart = Math.max(1, Math.ceil(needsPx / stepPx));
  const even = Array.from({ length: Math.ceil(count / apart) }, (_, i) => i * apart);
  const shown: number[] = [];
  for (const place of [...wanted, ...even])
    if (place >= 0 && shown.every((other) => Math.abs(other - place) >= apart)) shown.push(place);
  return shown.sort((a, b) => a - b);
}

/** The stretches of one letter in a layer of marks, without those of spaces. */
export function stretchesOf(layer: string): { letter: string; first: number; count: number }[] {
  return Array.from(layer.matchAll(/([^ ])\1*/g), ({ 0: all, index }) => ({
    letter: all.charAt(0),
    first: index,
    count: all.length,
  }));
}

/** Tells whether the edge of a row is shown on a dense board. */
export function standsOut({ edge }: BoardRow): boolean {
  return edge?.tone === 'warn' || edge?.tone === 'bad';
}

/** Neighbours among some columns, as the first and the last of each run. */
export function runsOf(columns: readonly number[]): [first: number, last: number][] {
  const runs: [number, number][] = [];
  for (const column of columns.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run?.[1] === column - 1) run[1] = column;
    else runs.push([column, column]);
  }
  return runs;
}
