/** The board in a still picture: the marks of its painter, and the words around them. Pure. */
import type { Board, BoardRow, BoardTone } from '../../../nodes/serving/shown';
import { widthOf } from '../../../ui/text-width';
import { box, text, type Ink, type Mark, type Type } from '../../diagram/instruments/marks';
import { fitted, paragraph } from '../../diagram/instruments/type';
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
import { epochInk } from '../cluster/epochs';
import { feedMarks } from './feed';
import { layoutOf, regrouped, tableOf, type Layout, type Table } from './layout';
import { paintBoard, paintMark } from './paint';

const INKS: Readonly<Record<BoardTone, Ink>> = {
  calm: 'ink',
  good: 'ok',
  warn: 'warn',
  bad: 'bad',
  muted: 'ink2',
};
const SMALL: Type = { size: 12 };
const ROW = { plain: 56, inRounds: 68 };
const HEAD = 50;

const inkName = (token: string): string => token.slice('--'.length);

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
  const { nameW, valueW, left, cellW, tallyW, hasWords } = layout;
  const { name, by, remark } = (hasWords && row.inFull) || row;
  const [edgeX, { edge, values = [] }] = [left + columns * cellW + tallyW + 6, row];
  const value = values.map((one) => one.text).join(', ');
  return [
    ...twoLines(name, by, hasWords ? 6 : 0, y, nameW - 6, 'ink'),
    ...twoLines(value, remark, nameW, y, valueW - 8, epochInk(values[0]?.colour ?? 0)),
    ...(edge ? twoLines(edge.text, edge.detail, edgeX, y, width - edgeX, INKS[edge.tone]) : []),
  ];
}

/** The heads of the columns, and what lies behind the marks: broken rows, nodes that are down, and the wall. */
function groundMarks(
  { faces }: Sight,
  { frame, rows }: Table,
  layout: Layout,
  side: readonly string[],
  width: number,
): Mark[] {
  const { left, top, cellW, cellH } = layout;
  const height = top + rows.length * cellH;
  const broken = rows.flatMap(({ edge, inFull, name }) =>
    edge?.tone === 'bad' ? (inFull?.name ?? name) : [],
  );
  const wallX = left + frame.columns.filter((id) => side.includes(id)).length * cellW;
  return [
    ...rows.flatMap(({ inFull, name }, i) =>
      broken.includes(inFull?.name ?? name)
        ? box({ x: 0, y: top + i * cellH + 1, width, height: cellH - 2 }, 8, { fill: 'bad2' })
        : [],
    ),
    ...frame.columns.flatMap((id, i) => {
      const face = faces.find((one) => one.id === id);
      const column = { x: left + i * cellW + 1, y: 2, width: cellW - 2, height: height - 2 };
      if (!face) return [];
      return [
        ...(face.life === 'down' ? bodyMarks(column, 10, face, {}) : []),
        ...headMarks(face, { x: column.x + column.width / 2, y: 17 }, cellW - 2),
      ];
    }),
    ...(wallX > left ? [through([wallX, 4, wallX, height], WALL)] : []),
  ];
}

/** The looks that are on a board without words. */
function keyMarks({ frame, rows }: Table, top: number, width: number): Mark[] {
  const pen = new MarksPen();
  let [x, y] = [0, top];
  for (const [letter, look] of Object.entries(frame.looks)) {
    if (!rows.some(({ marks }) => marks.some((layer) => layer.includes(letter)))) continue;
    const needs = 24 + widthOf(look.says, SMALL);
    if (x > 0 && x + needs > width) [x, y] = [0, y + 20];
    paintMark(
      pen,
      inkName,
      look,
      0,
      { x: x - 4, y: y - (look.shape === 'bar' ? 4 : 16), width: 26, height: 28 },
      6,
    );
    pen.marks.push(text(look.says, { x: x + 22, y }, SMALL));
    x += needs + 12;
  }
  return pen.marks;
}

export const boardStill: ViewStill = (sight, width) => {
  const promised = sight.promised<Board>('board');
  const all = tableOf(
    promised ? [{ id: '', up: true, picture: promised }] : sight.pictures<Board>('board', null),
  );
  if (!all) return null;
  const [side = []] = splitOf(sight);
  const ordered = regrouped({ ...all, frame: { ...all.frame, leastRows: 1 } }, side);
  const { frame, rows } = ordered;
  const height =
    HEAD + Math.max(1, rows.length) * (rows.some(({ rounds }) => rounds) ? ROW.inRounds : ROW.plain);
  const layout = layoutOf(ordered, width, height);
  const pen = new MarksPen();
  paintBoard(pen, inkName, ordered, layout);
  const board = [
    ...groundMarks(sight, ordered, layout, side, width),
    ...pen.marks,
    ...rows.flatMap((row, i) =>
      rowMarks(row, layout.top + (i + 0.5) * layout.cellH, frame.columns.length, layout, width),
    ),
    ...(layout.hasWords ? feedMarks(ordered, layout) : keyMarks(ordered, height + 14, width)),
  ];
  const note = [frame.note ?? '', side.length > 0 ? `The ${SPLIT}.` : ''].join(' ').trim();
  const { text: verdict = frame.title, tone = 'calm' } = frame.verdict ?? {};
  const [first, middle] = sentenceMarks(verdict, { x: 0, y: 0 }, width, { ink: INKS[tone] });
  const [second, top] = sentenceMarks(note, { x: 0, y: middle + 2 }, width, {
    size: 13,
    isBold: false,
    ink: frame.isUnsafe ? 'you' : 'ink2',
  });
  const down = sight.faces.flatMap(({ id, life }) => (life === 'down' ? `${id} is down` : []));
  return {
    marks: [...first, ...second, ...flattened(board, { x: 0, y: top + 8 })],
    says: [frame.title, verdict, note, ...down],
  };
};
