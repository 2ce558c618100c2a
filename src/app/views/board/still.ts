/** Draws the board for a still image, as a list of marks (drawing primitives), reusing the canvas painter. Pure. */
import type { Board, BoardRow, BoardTone } from '../../../nodes/serving/view';
import { widthOf } from '../../../ui/text-width';
import { box, text, type Ink, type Mark, type Type } from '../../diagram/widgets/marks';
import { broken, fitted, paragraph } from '../../diagram/widgets/type';
import { bodyMarks, headMarks, SPLIT, WALL } from '../../diagram/still/condition';
import { MarksPen } from '../../diagram/still/marks-pen';
import {
  flattened,
  sentenceMarks,
  splitOf,
  through,
  type Sight,
  type ViewStill,
} from '../../diagram/still/part';
import { epochInk } from '../../../ui/epochs';
import { feedMarks } from './feed';
import { layoutOf, regrouped, tableOf, type Layout, type Table } from './layout';
import { paintBoard } from './paint';

const INKS: Readonly<Record<BoardTone, Ink>> = {
  calm: 'ink',
  good: 'ok',
  warn: 'warn',
  bad: 'bad',
  muted: 'ink2',
};
const SMALL: Type = { size: 12 };
const BOLD: Type = { size: 13, ink: 'ink', isBold: true };
const ROW = { plain: 62, inRounds: 76 };
const HEAD = 50;

/** The height of the label above each row of a narrow board. */
const ABOVE = 20;

/** A bold line, and a small one below it where both fit. */
function twoLines(
  first: string,
  second: string | undefined,
  x: number,
  y: number,
  room: number,
  ink: Ink,
): Mark[] {
  const below = fitted([second ?? ''], { x, y: y + 10 }, room, SMALL);
  const at = { x, y: below.length > 0 ? y - 8 : y };
  const [line] = [15, 12].flatMap((size) => fitted([first], at, room, { size, ink, isBold: true }));
  return line
    ? [line, ...below]
    : paragraph(first, { x, y: y - 8 }, room, 2, { ...SMALL, ink, isBold: true });
}

function rowMarks(row: BoardRow, y: number, columns: number, layout: Layout, width: number): Mark[] {
  const { nameW, valueW, left, cellW, tallyW } = layout;
  const { name, by, remark } = row.inFull ?? row;
  const [edgeX, { edge, values = [] }] = [left + columns * cellW + tallyW + 6, row];
  const value = values.map((one) => one.text).join(', ');
  return [
    ...twoLines(name, by, 6, y, nameW - 6, 'ink'),
    ...twoLines(value, remark, nameW, y, valueW - 8, epochInk(values[0]?.colour ?? 0)),
    ...(edge ? twoLines(edge.text, edge.detail, edgeX, y, width - edgeX, INKS[edge.tone]) : []),
  ];
}

interface Sheet {
  sight: Sight;
  table: Table;
  /** The first side of a partition. */
  side: readonly string[];
  width: number;
}

/** Shades the columns of nodes that are down and draws the partition line, from `y` down over `height`. */
function faultMarks(
  { sight, table, side }: Sheet,
  { left, cellW }: Layout,
  y: number,
  height: number,
): Mark[] {
  const { columns } = table.frame;
  const wallX = left + columns.filter((id) => side.includes(id)).length * cellW;
  const down = columns.flatMap((id, i) => {
    const summary = sight.summaries.find((one) => one.id === id && one.life === 'down');
    return summary
      ? bodyMarks({ x: left + i * cellW + 2, y, width: cellW - 4, height }, 10, summary, {})
      : [];
  });
  return [...down, ...(wallX > left ? [through([wallX, y, wallX, y + height], WALL)] : [])];
}

function nameMarks({ sight, table }: Sheet, { left, cellW }: Layout): Mark[] {
  return table.frame.columns.flatMap((id, i) => {
    const summary = sight.summaries.find((one) => one.id === id);
    return summary ? headMarks(summary, { x: left + (i + 0.5) * cellW, y: 15 }, cellW - 2) : [];
  });
}

/** A tint behind a row that is involved in an invariant violation. */
function brokenMarks({ table, width }: Sheet, row: BoardRow, y: number, height: number): Mark[] {
  const isBroken = table.rows.some(
    ({ edge, inFull }) => edge?.tone === 'bad' && inFull?.name === row.inFull?.name,
  );
  return isBroken ? [box({ x: 0, y: y + 1, width, height: height - 2 }, 8, { fill: 'bad2' })] : [];
}

function pillMarks(table: Table, layout: Layout): Mark[] {
  const pen = new MarksPen();
  paintBoard(pen, (token) => token.slice('--'.length), table, layout);
  // The painter never wraps text, so labels that are too wide for their pill are wrapped here.
  return pen.marks.flatMap((mark): Mark | Mark[] => {
    if (mark.is !== 'text') return mark;
    const lines = broken(mark.text, layout.cellW - 8, mark);
    return lines.map((one, i) => ({ ...mark, text: one, y: mark.y + 12 * (i - (lines.length - 1) / 2) }));
  });
}

/** The wide layout: each row's labels are beside its pills. */
function wideMarks(sheet: Sheet, layout: Layout): Mark[] {
  const { table, width } = sheet;
  const { top, cellH } = layout;
  return [
    ...table.rows.flatMap((row, i) => brokenMarks(sheet, row, top + i * cellH, cellH)),
    ...faultMarks(sheet, layout, 0, top + table.rows.length * cellH),
    ...nameMarks(sheet, layout),
    ...pillMarks(table, layout),
    ...table.rows.flatMap((row, i) =>
      rowMarks(row, top + (i + 0.5) * cellH, table.frame.columns.length, layout, width),
    ),
    ...feedMarks(table, layout),
  ];
}

/** The narrow layout: each row's labels are above its pills, which take the whole width. */
function narrowMarks(sheet: Sheet, wide: Layout): Mark[] {
  const { table, width } = sheet;
  const cellH = wide.cellH - 14;
  const layout = {
    ...wide,
    left: 0,
    cellW: width / table.frame.columns.length,
    cellH,
    hasWords: true,
    tallyW: 0,
  };
  const rows = table.rows.flatMap((row, i) => {
    const y = HEAD + i * (cellH + ABOVE + 6);
    const [{ name, by }, { values = [], edge }] = [row.inFull ?? row, row];
    const what = [name, ...values.map((one) => one.text)].join(': ');
    const end = { ...BOLD, ink: INKS[edge?.tone ?? 'calm'], align: 'end' } as const;
    const room = width - 20 - widthOf(edge?.text ?? '', end);
    return [
      ...brokenMarks(sheet, row, y - 2, cellH + ABOVE + 6),
      ...fitted([`${what}, ${by ?? ''}`, what], { x: 4, y: y + ABOVE / 2 }, room, BOLD),
      text(edge?.text ?? '', { x: width - 4, y: y + ABOVE / 2 }, end),
      ...faultMarks(sheet, layout, y + ABOVE, cellH),
      ...pillMarks({ ...table, rows: [row] }, { ...layout, top: y + ABOVE }),
    ];
  });
  return [...faultMarks(sheet, layout, 0, HEAD - 6), ...nameMarks(sheet, layout), ...rows];
}

export const boardStill: ViewStill = (sight, width) => {
  const promised = sight.invariantView<Board>('board');
  const all = tableOf(
    promised ? [{ id: '', up: true, picture: promised }] : sight.pictures<Board>('board', null),
  );
  if (!all) return null;
  const [side = []] = splitOf(sight);
  const table = regrouped({ ...all, frame: { ...all.frame, leastRows: 1 } }, side);
  const { frame, rows } = table;
  const height =
    HEAD + Math.max(1, rows.length) * (rows.some(({ rounds }) => rounds) ? ROW.inRounds : ROW.plain);
  const layout = layoutOf(table, width, height);
  const board = (layout.hasWords ? wideMarks : narrowMarks)({ sight, table, side, width }, layout);
  const note = [frame.note ?? '', side.length > 0 ? `The ${SPLIT}.` : ''].join(' ').trim();
  const { text: verdict = frame.title, tone = 'calm' } = frame.verdict ?? {};
  const [first, middle] = sentenceMarks(verdict, { x: 0, y: 0 }, width, { ink: INKS[tone] });
  const [second, top] = sentenceMarks(note, { x: 0, y: middle + 2 }, width, {
    size: 13,
    isBold: false,
    ink: frame.isUnsafe ? 'you' : 'ink2',
  });
  const down = sight.summaries.flatMap(({ id, life }) => (life === 'down' ? `${id} is down` : []));
  return {
    marks: [...first, ...second, ...flattened(board, { x: 0, y: top + 10 })],
    says: [frame.title, verdict, note, ...down],
  };
};
