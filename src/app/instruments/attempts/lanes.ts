/** Attempts as lanes: a row for each callee, with a sign for each call. *Now* is at the right. */
import type { Point } from '../../canvas/geometry';
import { formatSpan } from '../../format';
import type { Size } from '../../charts/use-size';
import type { Named } from '../drawers';
import { around, box, disc, group, line, text, type Mark } from '../marks';
import { cross, tick } from '../signs';
import { fitted, saidMarks, saidWidth, saidWords, widthOf } from '../type';

export type Lanes = Extract<Named<'attempts'>, { form: 'lanes' }>;
type Row = Lanes['rows'][number];

const NAME = { size: 15, ink: 'ink', isBold: true } as const;
const AXIS = 18;
/** From this height on a row has its words above its signs. */
const TWO_LINES = 46;
const LEAST = 18;

function signOf({ end }: Row['calls'][number], at: Point, word: Lanes['word'], reach: number): Mark[] {
  if (end === undefined) return [disc(at, reach, { fill: word === 'probe' ? 'link' : 'acc' })];
  if (end !== 'answer' && end !== 'cancelled') return cross(at, reach - 1);
  return [
    word === 'probe' && reach >= 5 ? tick(at) : disc(at, reach - 0.5, { stroke: 'acc', fill: 'raised' }),
  ];
}

/** The words of a row from the right to the left, as many as fit. @returns them and their left edge */
function wordsOf({ said }: Row, right: number, least: number, y: number, size: number): [Mark[], number] {
  const marks: Mark[] = [];
  let x = right;
  for (const one of said) {
    const short = { ...one, says: one.says.split(/[:,]/)[0] ?? '' };
    const shown = [one, short].find((words) => x - saidWidth(words, size) >= least);
    if (!shown) break;
    marks.push(...saidMarks(shown, { x, y }, size, 'end'));
    x -=
      Math.max(saidWidth(shown, size), saidWidth({ ...shown, value: shown.value === '' ? '' : '00' }, size)) +
      14;
  }
  return [marks, x];
}

function rowMarks(row: Row, { spanUs, word }: Lanes, width: number, pitch: number, nowUs: number): Mark[] {
  const isHigh = pitch >= TWO_LINES;
  const nameEnd = widthOf(row.name, NAME) + 10;
  const band = isHigh ? Math.min(30, pitch - 28) : pitch - 4;
  const [wordsY, y] = isHigh ? [pitch / 2 - band / 2 - 3, pitch / 2 + 11] : [pitch / 2, pitch / 2];
  const [left, right] = isHigh ? [0, width] : [Math.max(30, nameEnd), width - 112];
  const [words] = wordsOf(row, width, isHigh ? nameEnd : right + 4, wordsY, isHigh ? 18 : 15);
  const xOf = (us: number): number => right - 8 - ((right - left - 16) * (nowUs - us)) / spanUs;
  const reach = Math.max(
    3,
    Math.min(5.5, band / 2 - 2, word === 'probe' ? (right - left) / row.calls.length / 2 : 6),
  );
  const marks = [
    ...fitted([row.name], { x: 0, y: wordsY }, width / 3, NAME),
    ...words,
    box({ x: left, y: y - band / 2, width: right - left, height: band }, 8, { fill: 'hover', tint: 0.7 }),
    ...row.calls.flatMap((call) => signOf(call, { x: xOf(call.fromUs), y }, word, reach)),
  ];
  if (!row.deed) return marks;
  const type = { ink: 'on-acc', isBold: true, align: 'middle' } as const;
  const wide = widthOf(row.deed.says, type) + 12;
  const at = { x: Math.max(left + wide / 2, Math.min(right - wide / 2, xOf(row.deed.atUs) + wide / 2)), y };
  return [
    ...marks,
    box(around(at, wide, Math.min(22, band)), 6, { fill: 'warn' }),
    text(row.deed.says, at, type),
  ];
}

/** The place of a defence that is off, above the rows. */
export function lackingMarks(words: string, width: number): Mark[] {
  return [
    box({ x: 1, y: 1, width: width - 2, height: 28 }, 8, { stroke: 'you', thick: 2, dash: [6, 6] }),
    ...fitted([words], { x: width / 2, y: 15 }, width - 12, { ...NAME, ink: 'you', align: 'middle' }),
  ];
}

export function drawLanes(data: Lanes, { width, height }: Size, nowUs: number): Mark[] {
  const { rows, spanUs, word, lacks } = data;
  const top = lacks !== undefined && height >= 130 ? 34 : 0;
  const hasAxis = height - top >= rows.length * TWO_LINES + AXIS;
  const room = height - top - (hasAxis ? AXIS : 0);
  const shown = rows.slice(0, Math.max(1, Math.floor(room / LEAST)));
  const pitch = Math.min(96, room / Math.max(1, shown.length));
  const [y, small] = [height - 7, { size: 12 }];
  const axis = [
    ...fitted([`${word}s of the last ${formatSpan(spanUs)}`], { x: 0, y }, width - 56, small),
    line(
      [
        [width - 50, y],
        [width - 32, y],
      ],
      { stroke: 'ink3', thick: 1 },
    ),
    text('now', { x: width, y }, { ...small, align: 'end' }),
  ];
  return [
    ...(top > 0 ? lackingMarks(lacks ?? '', width) : []),
    ...(hasAxis ? axis : []),
    ...shown.map((row, i) =>
      group(row.name, { x: 0, y: top + i * pitch }, rowMarks(row, data, width, pitch, nowUs)),
    ),
  ];
}

export function sayLanes({ rows, word, spanUs, lacks }: Lanes): string[] {
  return [
    `The ${word}s of the last ${formatSpan(spanUs)}${lacks === undefined ? '' : `; ${lacks}`}.`,
    ...rows.map(({ name, calls, said }) => {
      const bad = calls.filter(({ end }) => end !== undefined && end !== 'answer' && end !== 'cancelled');
      return `${name}: ${String(calls.length)} sent, ${String(bad.length)} failed; ${said.map(saidWords).join(', ')}.`;
    }),
  ];
}
