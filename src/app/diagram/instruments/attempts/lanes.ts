/** Attempts as lanes: a row for each server, with its signs of life over time, and the lease that they have earned. */
import type { Point } from '../../canvas/geometry';
import type { Size } from '../../../../ui/use-size';
import { formatSpan } from '../../../../ui/format';
import type { Named } from '../drawers';
import { around, box, group, outline, text, type Leg, type Mark, type Paint } from '../marks';
import { DEFENCE_HEIGHT, defenceMarks, noteMarks } from '../note';
import { cross, tick } from '../signs';
import { widthOf } from '../../../../ui/text-width';
import { fitted } from '../type';

export type Lanes = Extract<Named<'attempts'>, { form: 'lanes' }>;
type Row = Lanes['rows'][number];

const NAME = { size: 15, ink: 'ink', isBold: true } as const;
const PLATE = { ink: 'on-acc', isBold: true, align: 'middle' } as const;
const AXIS = 18;
/** From this height on a row has its words above its signs. */
const TWO_LINES = 42;
const LEAST = 16;

interface Band {
  xOf: (us: number) => number;
  left: number;
  right: number;
  y: number;
  high: number;
}

function heart({ x, y }: Point, r: number): Mark {
  const legs: Leg[] = [
    [x, y + r],
    [x - 1.9 * r, y - 0.3 * r, x - 0.6 * r, y - 1.5 * r, x, y - 0.5 * r],
    [x + 0.6 * r, y - 1.5 * r, x + 1.9 * r, y - 0.3 * r, x, y + r],
  ];
  return outline(legs, { fill: 'ok' });
}

function leaseMarks({ lease, note }: Row, { xOf, left, right, y, high }: Band): Mark[] {
  if (!lease) return [];
  const [x, end] = [Math.max(left, xOf(lease.fromUs)), Math.min(right, xOf(lease.untilUs))];
  if (end <= x) return [];
  const paint: Paint =
    note.stress === 'hurts'
      ? { fill: 'bad2', stroke: 'bad' }
      : note.stress === 'warns'
        ? { fill: 'warn2', stroke: 'warn' }
        : { fill: 'acc2', stroke: 'acc' };
  const at = { x: x + 12, y };
  const says = `lease of ${formatSpan(lease.untilUs - lease.fromUs)}`;
  const within = fitted([says, 'lease'], at, end - at.x - 2, NAME);
  return [
    box({ x, y: y - high / 2, width: end - x, height: high }, 6, paint),
    ...(high < 15
      ? []
      : within.length > 0
        ? within
        : fitted([says, 'lease'], { x: end + 5, y }, right - end - 7, { ink: 'ink' })),
  ];
}

function bandMarks(row: Row, { word }: Lanes, band: Band): Mark[] {
  const { xOf, left, right, y, high } = band;
  const { deed, signs } = row;
  const wide = widthOf(deed?.says ?? '', PLATE) + 12;
  const at = { x: Math.max(left + wide / 2, Math.min(right - wide / 2, xOf(deed?.atUs ?? 0) + wide / 2)), y };
  const gap =
    signs.length > 1 ? (xOf(signs.at(-1)?.atUs ?? 0) - xOf(signs[0]?.atUs ?? 0)) / (signs.length - 1) : 20;
  const reach = Math.max(2, Math.min(7, high / 3, gap / 2.4));
  const drawn = signs.flatMap(({ atUs, hasFailed }) => {
    const point = { x: xOf(atUs), y };
    if (deed && Math.abs(point.x - at.x) < wide / 2 + 6) return [];
    if (hasFailed) return cross(point, Math.min(5, reach));
    return word === 'probe' ? tick(point) : heart(point, reach);
  });
  return [
    box({ x: left, y: y - high / 2, width: right - left, height: high }, 8, { fill: 'hover', tint: 0.7 }),
    ...leaseMarks(row, band),
    ...drawn,
    ...(deed
      ? [box(around(at, wide, Math.min(24, high)), 6, { fill: 'warn' }), text(deed.says, at, PLATE)]
      : []),
  ];
}

export function drawLanes(data: Lanes, { width, height }: Size, nowUs: number): Mark[] {
  const { rows, spanUs, aheadUs = 0, word, defence } = data;
  const top = defence && height >= rows.length * TWO_LINES + DEFENCE_HEIGHT ? DEFENCE_HEIGHT : 0;
  const hasAxis = height - top >= rows.length * TWO_LINES + AXIS;
  const room = height - top - (hasAxis ? AXIS : 0);
  const shown = rows.slice(0, Math.max(1, Math.floor(room / LEAST)));
  const pitch = room / Math.max(1, shown.length);
  const isHigh = pitch >= TWO_LINES;
  const nameEnd = Math.max(...shown.map(({ name }) => widthOf(name, NAME)), 0) + 10;
  const left = isHigh ? 0 : Math.min(nameEnd, width / 3);
  const xOf = (us: number): number =>
    left + 14 + ((width - left - 28) * (us - nowUs + spanUs)) / (spanUs + aheadUs);
  const high = isHigh ? Math.min(38, pitch - 26) : Math.min(30, pitch - 3);
  const band = { xOf, left, right: width, high, y: pitch / 2 + (isHigh ? 11 : 0) };
  const [wordsY, nowX] = [isHigh ? band.y - high / 2 - 14 : band.y, xOf(nowUs)];
  const tip = band.y + high / 2;
  const now = outline(
    [
      [nowX, tip - 5],
      [nowX + 5, tip + 3],
      [nowX - 5, tip + 3],
    ],
    { fill: 'ink' },
  );
  const drawn = shown.map((row, i) =>
    group(row.name, { x: 0, y: top + i * pitch }, [
      ...fitted([row.name], { x: 0, y: wordsY }, isHigh ? width / 3 : left, NAME),
      ...(isHigh
        ? noteMarks(
            row.note,
            { x: nameEnd, y: wordsY },
            width - nameEnd,
            1,
            row.note.stress === 'calm' ? { ink: 'ink2', isBold: false } : {},
          )
        : []),
      ...bandMarks(row, data, band),
      ...(aheadUs > 0 && pitch >= 56 ? [now] : []),
    ]),
  );
  const y = height - 7;
  const axis = [
    ...fitted([`${word}s of the last ${formatSpan(spanUs)}`, `${word}s`], { x: 0, y }, nowX - 20, {
      ink: word === 'probe' ? 'ink2' : 'ok',
    }),
    text('now', { x: nowX, y }, { align: 'middle' }),
  ];
  return [...(defence && top > 0 ? defenceMarks(defence, width) : []), ...(hasAxis ? axis : []), ...drawn];
}

export function sayLanes({ rows, word, spanUs, defence }: Lanes): string[] {
  return [
    `The ${word}s of the last ${formatSpan(spanUs)}${defence ? `; ${defence.says[0] ?? ''}` : ''}.`,
    ...rows.map(({ name, signs, note }) => {
      const failed = signs.filter(({ hasFailed }) => hasFailed).length;
      return `${name}: ${signs.length - failed} good, ${failed} failed; ${note.words[0] ?? ''}.`;
    }),
  ];
}
