/** Draws logs as horizontal rows. The logs of a group share their columns, so that their differences line up. */
import type { LabelledValue } from '../../../protocol/messages';
import { formatNumber } from '../../text/format';
import type { DrawContext, WidgetData } from '../renderers';
import { group, line, text, type Ink, type PathSegment, type Mark, type TextStyle } from '../marks';
import { MISSING_TEXT, placeholderOutline } from '../missing';
import { cross } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph, STRESS_INK } from '../text';
import { cellOf, RING_OFFSET, type Entry, type Rows } from './cell';
import { columnsFor, isFold, MAX_COLUMNS, type Column } from './columns';
import { drawLoops } from './loops';
import { ackMarks } from './quorum';

type Row = Rows['rows'][number];

interface Grid {
  columns: readonly Column[];
  left: number;
  /** The total width of the columns. `cell` is the width of one cell. */
  width: number;
  cell: number;
  /** The width of the first cell. */
  first: number;
  /** The font size. */
  size: number;
}

const GAP = 7;
const NOTE_HEIGHT = 26;
const HEIGHT = { least: 24, aboveNote: 20, most: 44 };
const VALUE_WIDTH = 72;
const NAME: TextStyle = { size: 14, ink: 'ink', isBold: true };
/** Below this width, cells are smaller. */
const WIDE = 440;
const FEW_COLUMNS = 6;
/** The space for the ellipsis that stands for earlier entries. */
const GUTTER = 14;
const TICKS = { every: 4, margin: 8 };

const wordingsOf = ({ text: words, at }: Entry): string[] => (words ?? String(at)).split('|');

/** The logs of the same group, including this one. */
function logsInGroup(log: Rows, { alike }: DrawContext<WidgetData<'log'>>): readonly Rows[] {
  const isInGroup = (one: WidgetData<'log'>): one is Rows => one.form === 'row' && one.group === log.group;
  return log.group === undefined ? [log] : alike.filter(isInGroup);
}

/** The columns for positions from 1 on. If only a few fit, they centre on the first kept position and omit the end. */
function columnsOf(end: number, keep: readonly number[], count: number): Column[] {
  const [first] = keep;
  if (first !== undefined && count < FEW_COLUMNS && end - first >= count - 1) {
    const from = Math.max(1, first - Math.floor((count - 1) / 2));
    return Array.from({ length: count }, (_, i) => ({ from: from + i, to: from + i }));
  }
  // The entry numbers already show that a log starts earlier, so a leading fold is replaced by an entry.
  const columnsWithin = (room: number): Column[] =>
    columnsFor({ last: end, end, keep }, room).filter((one, i) => i > 0 || !isFold(one));
  const withOneMore = columnsWithin(count + 1);
  return withOneMore.length <= count ? withOneMore : columnsWithin(count);
}

function gridOf(logs: readonly Rows[], width: number): Grid {
  const rows = logs.flatMap((one) => one.rows);
  const entries = rows.flatMap((row) => row.entries);
  const nameWidth = Math.max(0, ...rows.map(({ name }) => (name ? widthOf(name, NAME) + 10 : 0)));
  const left = RING_OFFSET + 1 + nameWidth;
  const room = width - left - RING_OFFSET - (rows.some(({ said, acks }) => said ?? acks) ? VALUE_WIDTH : 0);
  const maxColumns = Math.min(...logs.map((one) => one.most ?? MAX_COLUMNS));
  const size = width < Math.min(WIDE, 180 * maxColumns) ? 13 : 16;
  const widest = Math.max(
    0,
    ...entries.map((one) => widthOf(wordingsOf(one).at(-1) ?? '', { size, isBold: true })),
  );
  const minCell = Math.max(width < WIDE ? 34 : 50, widest + 8);
  const count = Math.max(1, Math.min(maxColumns, Math.floor((room + GAP) / (minCell + GAP))));
  const firstSpan = width < WIDE ? 1 : Math.max(...logs.map(({ firstWide }) => firstWide ?? 1));
  const columns = entries.length === 0 ? [] : columnsIn(logs, entries, count);
  const gutter = entries.some(({ at }) => at < (columns[0]?.from ?? 0)) ? GUTTER : 0;
  const pitch = (room - gutter + GAP) / (count + firstSpan - 1);
  return {
    left: left + gutter,
    width: room - gutter,
    cell: pitch - GAP,
    first: firstSpan * pitch - GAP,
    size,
    columns,
  };
}

/** At most `count` columns for the entries of these logs. Entries after the last one shown are counted in a fold. */
function columnsIn(logs: readonly Rows[], entries: readonly Entry[], count: number): Column[] {
  const positions = entries.map(({ at }) => at);
  const [offset, newest] = [Math.min(...positions) - 1, Math.max(...positions)];
  const ends = logs.flatMap(({ until }) => until ?? []);
  const last = Math.min(newest, ends.length > 0 ? Math.max(...ends) : Infinity) - offset;
  const followed = entries.flatMap(({ at, isFollowed }) => (isFollowed ? [at] : []));
  const keep = [...followed, ...logs.flatMap((one) => one.keep ?? [])].map((at) => at - offset);
  const within = (room: number): Column[] =>
    columnsOf(last, keep, room).map(({ from, to }) => ({ from: from + offset, to: to + offset }));
  const all = within(count);
  if (count === 1 || all.at(-1)?.to === newest) return all;
  const fewer = within(count - 1);
  return [...fewer, { from: (fewer.at(-1)?.to ?? offset) + 1, to: newest }];
}

/** The left edge of a column, and the grid with the width of its cell. */
function columnAt(grid: Grid, i: number): Grid & { x: number } {
  const { left, first, cell } = grid;
  return i === 0 ? { ...grid, x: left, cell: first } : { ...grid, x: left + first + i * (cell + GAP) - cell };
}

/** Draws tally marks on both sides of a cell's text, to show that it stands for many entries. */
function tickMarks(width: number, height: number, textWidth: number, stroke: Ink): Mark[] {
  const count = Math.max(0, Math.floor((width - textWidth - 2 * TICKS.margin) / 2 / TICKS.every));
  const offsets = Array.from({ length: count }, (_, i) => TICKS.margin + i * TICKS.every);
  return [...offsets, ...offsets.map((x) => width - x)].map((x) =>
    line(
      [
        [x, 8],
        [x, height - 8],
      ],
      { stroke, thick: 1 },
    ),
  );
}

function entryMarks(entry: Entry, { cell, size }: Grid, height: number): Mark[] {
  const { marks, ink } = cellOf(entry, { x: 0, y: 0, width: cell, height });
  const middle = { x: cell / 2, y: height / 2 };
  if (entry.state === 'gap' && entry.text === undefined) return [...marks, ...cross(middle)];
  const textStyle = { size, ink, isBold: entry.state !== 'due', align: 'middle' } as const;
  const ticks = entry.isMany
    ? tickMarks(cell, height, widthOf(wordingsOf(entry)[0] ?? '', textStyle) + 12, ink)
    : [];
  return [...marks, ...ticks, ...fitText(wordingsOf(entry), middle, cell - 4, textStyle)];
}

/** Draws a collapsed column as a count of this row's entries in it, in their style if all have the same state. */
function foldMarks({ entries }: Row, { from, to }: Column, { cell }: Grid, height: number): Mark[] {
  const folded = entries.filter(({ at }) => at >= from && at <= to);
  const state = folded[0]?.state;
  if (!state) return [];
  const hasOneState = state !== 'settled' && folded.every((one) => one.state === state);
  const body = hasOneState ? cellOf({ state }, { x: 0, y: 0, width: cell, height }) : null;
  const textStyle = { size: 12, ink: body?.ink ?? 'ink2', align: 'middle' } as const;
  const [x, y, count] = [cell / 2, height / 2, folded.length];
  const words =
    height >= 28
      ? [
          text(String(count), { x, y: y - 6 }, { ...textStyle, isBold: true }),
          text('more', { x, y: y + 6 }, textStyle),
        ]
      : fitText([`${count} more`, `+${count}`, '…'], { x, y }, cell - 4, textStyle);
  return [...(body?.marks ?? []), ...words];
}

function noteMarks({ note, entries }: Row, grid: Grid, y: number, room: number): Mark[] {
  const columnIndices = grid.columns.flatMap(({ from, to }, i) =>
    note && to >= note.from && from <= note.to ? i : [],
  );
  if (!note || columnIndices.length === 0) return [];
  const last = columnAt(grid, Math.max(...columnIndices));
  const [left, right] = [columnAt(grid, Math.min(...columnIndices)).x, last.x + last.cell];
  const isGood = entries.some(({ at, state }) => at === note.from && state === 'good');
  const ink = note.stress && note.stress !== 'calm' ? STRESS_INK[note.stress] : isGood ? 'ok' : 'acc';
  const textStyle = { size: room < WIDE ? 13 : 15, ink, isBold: true, align: 'middle' } as const;
  const words = note.words.find((one) => widthOf(one, textStyle) <= room) ?? '';
  const half = widthOf(words, textStyle) / 2;
  const x = Math.max(half, Math.min(room - half, (left + right) / 2));
  const bracket: PathSegment[] = [
    [left, y + 6],
    [left, y + 9],
    [right, y + 9],
    [right, y + 6],
  ];
  return [line(bracket, { stroke: ink }), text(words, { x, y: y + 19 }, textStyle)];
}

function sideValueMarks(
  { value, says, stress = 'calm' }: LabelledValue,
  x: number,
  y: number,
  room: number,
): Mark[] {
  const [number, ink] = [formatNumber(value), STRESS_INK[stress]];
  const small = {
    ink: stress === 'calm' ? 'ink2' : ink,
    align: 'middle',
    isBold: stress !== 'calm',
  } as const;
  if (number === '') {
    const lines = paragraph(says, { x, y }, VALUE_WIDTH - 4, room >= 30 ? 2 : 1, small);
    return lines.map((one) => ({ ...one, y: one.y - 8 * (lines.length - 1) }));
  }
  const big = { size: room >= 42 ? 26 : 15, ink, isBold: true, align: 'middle' } as const;
  if (room < 28) return fitText([`${number} ${says}`, number], { x, y }, VALUE_WIDTH - 2, small);
  return [
    ...fitText([number], { x, y: y - 7 }, VALUE_WIDTH - 4, big),
    ...fitText([says], { x, y: y + big.size / 2 }, VALUE_WIDTH - 2, small),
  ];
}

function rowMarks(row: Row, grid: Grid, height: number, width: number): Mark[] {
  const y = height / 2;
  const name = row.name ? [text(row.name, { x: 0, y }, NAME)] : [];
  if (row.off) {
    const words = fitText(row.off, { x: grid.left + grid.width / 2, y }, grid.width - 12, MISSING_TEXT);
    return [...name, placeholderOutline({ x: grid.left, y: 0, width: grid.width, height }), ...words];
  }
  if (row.empty && row.entries.length === 0) {
    const { marks, ink } = cellOf({ state: 'due' }, { x: grid.left, y: 0, width: grid.width, height });
    const textStyle = { size: 15, ink, align: 'middle' } as const;
    return [
      ...name,
      ...marks,
      ...fitText(row.empty.split('|'), { x: grid.left + grid.width / 2, y }, grid.width, textStyle),
    ];
  }
  // Cells are keyed by column, not by entry: an animated cell would slide over the one that replaces it.
  const cells = grid.columns.flatMap((column, i) => {
    const columnGrid = columnAt(grid, i);
    const at = { x: columnGrid.x, y: 0 };
    if (isFold(column)) return group(i, at, foldMarks(row, column, columnGrid, height));
    const entry = row.entries.find((one) => one.at === column.from);
    return entry ? group(i, at, entryMarks(entry, columnGrid, height)) : [];
  });
  return [
    ...name,
    ...(row.entries.some(({ at }) => at < (grid.columns[0]?.from ?? 0))
      ? [text('…', { x: grid.left - GUTTER - 2, y }, { size: 12 })]
      : []),
    ...cells,
    ...(row.said ? sideValueMarks(row.said, width - VALUE_WIDTH / 2 + 2, y, height) : []),
  ];
}

/** Draws the bookmark's vertical line in one row. It is labelled if the row has no entries before it. */
function bookmarkMarks({ bookmark }: Rows, { entries }: Row, grid: Grid, height: number): Mark[] {
  const column = grid.columns.findIndex(({ from }) => from === bookmark?.at);
  if (!bookmark || column < 0 || entries.length === 0) return [];
  const x = columnAt(grid, column).x - GAP / 2;
  const room = entries.every(({ at }) => at >= bookmark.at) ? x - grid.left - 8 : 0;
  return [
    line(
      [
        [x, -RING_OFFSET],
        [x, height + RING_OFFSET],
      ],
      { stroke: 'ink', thick: 3 },
    ),
    ...fitText([bookmark.says], { x: x - 8, y: height / 2 }, room, { ...NAME, align: 'end' }),
  ];
}

export function drawRows(log: Rows, context: DrawContext<WidgetData<'log'>>): Mark[] {
  if (log.rows[0]?.loops) return drawLoops(log.rows[0], context);
  const logs = logsInGroup(log, context);
  const grid = gridOf(logs, context.width);
  const rows = log.rows.slice(0, Math.max(1, Math.floor(context.height / HEIGHT.least)));
  const pitch = context.height / rows.length;
  // Space for a note is always reserved, so that nothing shifts when one appears.
  const noteHeight = pitch - RING_OFFSET - NOTE_HEIGHT >= HEIGHT.aboveNote ? NOTE_HEIGHT : RING_OFFSET;
  const padding = rows.length > 1 && pitch - RING_OFFSET - noteHeight >= HEIGHT.least + 10 ? 5 : 0;
  const height = Math.min(HEIGHT.most, pitch - RING_OFFSET - noteHeight - padding);
  if (height < 14) return [];
  const top = Math.max(RING_OFFSET, Math.min((pitch - height) / 2, pitch - height - noteHeight - padding));
  const side = {
    x: context.width - VALUE_WIDTH + 4,
    y: 0,
    width: VALUE_WIDTH - 4,
    height: height + noteHeight,
  };
  return rows.map((row, i) =>
    group(i, { x: 0, y: i * pitch + top }, [
      ...rowMarks(row, grid, height, context.width),
      ...(row.acks ? ackMarks(row.acks, side) : []),
      ...bookmarkMarks(log, row, grid, height),
      ...(noteHeight === NOTE_HEIGHT && !(context.isFast && row.note?.isPassing)
        ? noteMarks(row, grid, height, row.acks ? side.x : context.width)
        : []),
    ]),
  );
}
