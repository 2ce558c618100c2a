/** Draws the `crowd` widget: exact counts above a field of dots. A label says how many things one dot stands for. */

import type { Box, Point } from '../../geometry';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { around, arrowheadPath, box, disc, line, text, type Ink, type Mark } from '../marks';
import { placeholderMarks } from '../missing';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph } from '../text';
import { dotPositions, countPerDot } from './places';

type Crowd = WidgetData<'crowd'>;
type Part = Crowd['parts'][number];

const INKS: Readonly<Record<Part['state'], Ink>> = {
  calm: 'link',
  reached: 'acc',
  waits: 'warn',
  harmed: 'bad',
  lacks: 'bad',
};
/** The width of the admission gate with and without its labels, and half the height of its gap. */
const GATE = { wide: 104, narrow: 14, half: 13 };
const LINE_HEIGHT = 26;
/** The width of the U-turn arrows for rejected clients, and the minimum field height at which they are drawn. */
const U_TURN = { width: 76, from: 200 };

const formatCount = (count: number): string =>
  Number.isNaN(count) ? '–' : Math.round(count).toLocaleString('en-US');

/** Draws the dots of one state. Those in the state `lacks` are hollow. */
function dots(state: Part['state'], places: readonly number[], radius: number, isSquare = false): Mark[] {
  if (isSquare)
    return places.flatMap((x, i) =>
      i % 2 ? [] : box(around({ x, y: places[i + 1] ?? 0 }, 2.3 * radius), radius / 3, { fill: INKS[state] }),
    );
  const hole: Mark[] =
    state === 'lacks' ? [{ is: 'dots', places, radius: radius * 0.55, fill: 'panel' }] : [];
  return [{ is: 'dots', places, radius, fill: INKS[state] }, ...hole];
}

/** Draws the legend: a dot, the count and a label for each part. */
function legendMarks(parts: readonly Part[], width: number, isSquare?: boolean): Mark[] {
  return parts.flatMap(({ state, count, says }, i) => {
    const [y, ink] = [12 + i * LINE_HEIGHT, state === 'calm' || count === 0 ? 'ink' : INKS[state]] as const;
    const textStyle = { size: 20, ink, isBold: true };
    const x = 22 + widthOf(formatCount(count), textStyle);
    return [
      ...dots(state, [5.5, y], 4.5, isSquare),
      ...fitText([formatCount(count)], { x: 16, y }, width - 16, textStyle),
      ...fitText(says, { x, y: y + 2 }, width - x, { size: width > 260 ? 15 : 13, ink }),
    ];
  });
}

/** Draws U-turn arrows in front of the wall, for the clients that are rejected. */
function rejectionMarks({ x, y, width, height }: Box): Mark[] {
  const [middle, right, paint] = [y + height / 2, x + width - 14, { stroke: 'bad', thick: 2.5 } as const];
  const turns = [-1, 1].flatMap((direction) => {
    const [from, back] = [middle + direction * 22, middle + direction * 50];
    return [
      line(
        [
          [x + 8, from],
          [right, from],
          [right + 18, from, right + 18, back, right, back],
          [x + 8, back],
        ],
        paint,
      ),
      line(arrowheadPath({ x: x + 8, y: back }, -7), paint),
    ];
  });
  const textStyle = { size: 15, ink: 'bad', isBold: true, align: 'middle' } as const;
  return [
    ...turns,
    ...paragraph('rejected, will retry', { x: x + width / 2, y: middle + 70 }, width, 2, textStyle),
  ];
}

/** Draws the admission limit (`door`): a wall with a gap, an arrow through it, and the admitted rate. */
function admissionMarks(
  { inPerSec, mostPerSec, says }: NonNullable<Crowd['door']>,
  { x, y, width, height }: Box,
): Mark[] {
  const middle = y + height / 2;
  const length = height / 2 - GATE.half;
  // Stubs of a wall would be cryptic.
  if (length < GATE.half / 2) return [];
  const posts = [y, y + height - length].map((top) =>
    box({ x: x + 6, y: top, width: 5, height: length }, 2, { fill: 'ink3' }),
  );
  if (width < GATE.wide) return posts;
  const [left, room, end] = [x + 18, width - 18, x + 62];
  const arrowPaint = { stroke: inPerSec > 0 ? 'acc' : 'link', thick: 2.5 } as const;
  const rateMarks = (count: number, what: string, top: number, ink: Ink): Mark[] => [
    ...fitText([`${formatCount(count)}/s`], { x: left, y: top }, room, { size: 17, ink, isBold: true }),
    ...fitText([what], { x: left, y: top + 17 }, room, { size: 15, ink }),
  ];
  const isLow = height < 100;
  const arrow = [
    line(
      [
        [x + 2, middle],
        [isLow ? x + 14 : end, middle],
      ],
      arrowPaint,
    ),
  ];
  if (!isLow) arrow.push(line(arrowheadPath({ x: end, y: middle }, 7), arrowPaint));
  const admittedMarks = rateMarks(
    inPerSec,
    says,
    isLow ? middle - 8 : middle - 38,
    inPerSec > 0 ? 'acc' : 'ink2',
  );
  const capacityText = mostPerSec === undefined || isLow ? '' : `capacity: ${formatCount(mostPerSec)}/s`;
  const limit = capacityText
    ? paragraph(capacityText, { x: left, y: middle + 24 }, room, 2, { size: 15 })
    : [];
  return [...posts, ...arrow, ...(height >= 36 ? admittedMarks : []), ...limit];
}

/** Circles the dot of the followed user, and labels it on the side that has space. */
function followedUserMarks(dot: Point | undefined, field: Box): Mark[] {
  if (!dot || field.height < 60) return [];
  const at = { x: dot.x + (dot.x - field.x > 50 ? -29 : 29), y: Math.max(field.y + 11, dot.y - 6) };
  return [
    disc(dot, 7, { stroke: 'ink', thick: 2.5 }),
    box(around(at, 40, 22), 11, { fill: 'ink' }),
    text('you', at, { size: 14, ink: 'ground', isBold: true, align: 'middle' }),
  ];
}

function draw(data: Crowd, context: DrawContext<Crowd>): Mark[] {
  const { noun, form, parts, door, off } = data;
  const { width, height, alike } = context;
  if (off !== undefined) return placeholderMarks(off, { x: 1, y: 1, width: width - 2, height: height - 2 });
  const peers = alike.filter((one) => one.noun === noun);
  // A short, wide widget has its counts at the left.
  const isLow = height < 130 && width >= 420;
  const lines = Math.min(
    Math.max(...peers.map((one) => one.parts.length)),
    Math.floor(height / (isLow ? LINE_HEIGHT : (data.isSquare ? 1.75 : 3) * LINE_HEIGHT)) || 1,
  );
  const legendParts = parts.filter(({ count }, i) => count > 0 || i === 0).slice(-lines);
  const [left, top] = isLow ? [Math.max(160, Math.min(280, width / 2.2)), 0] : [0, lines * LINE_HEIGHT + 4];
  const hasUnit = height >= 60;
  const doorWidth = door ? (width - left >= 240 ? GATE.wide : GATE.narrow) : 0;
  const turnWidth = door?.refusedPerSec && height - top >= U_TURN.from && width >= 360 ? U_TURN.width : 0;
  const field = {
    x: left,
    y: top,
    width: width - left - doorWidth - turnWidth,
    height: Math.max(0, height - top - (hasUnit && !isLow ? 18 : 0)),
  };
  const size = Math.max(
    ...peers.map((one) =>
      Math.max(
        one.size,
        one.parts.reduce((sum, { count }) => sum + count, 0),
      ),
    ),
  );
  // A small number of machines fit into one row.
  if (data.isSquare && size <= 12) field.height = Math.min(field.height, (1.5 * field.width) / size);
  const perDot = countPerDot(size, field);
  const { places, pitch } = dotPositions(form, Math.ceil(size / perDot), field);
  const coordinates = places.flatMap(({ x, y }) => [x, y]);
  const drawn = parts.flatMap(({ state, count }) =>
    dots(
      state,
      coordinates.splice(0, 2 * (count > 0 ? Math.max(1, Math.round(count / perDot)) : 0)),
      Math.min(11, pitch * 0.36),
      data.isSquare,
    ),
  );
  const free: Mark[] = door ? [] : [{ is: 'dots', places: coordinates, radius: 1, fill: 'line2' }];
  const says = `a dot is ${formatCount(perDot)} ${noun}`;
  return [
    ...legendMarks(legendParts, isLow ? left - 4 : width, data.isSquare),
    ...free,
    ...drawn,
    ...(data.followed === undefined
      ? []
      : followedUserMarks(places[Math.floor(data.followed / perDot)], field)),
    ...(door ? admissionMarks(door, { ...field, x: width - doorWidth, width: doorWidth }) : []),
    ...(turnWidth > 0 ? rejectionMarks({ ...field, x: field.x + field.width, width: turnWidth }) : []),
    ...(hasUnit && perDot > 1
      ? fitText([says], { x: 0, y: height - 7 }, isLow ? left : width, { size: 12 })
      : []),
  ];
}

export const drawer: WidgetRenderer<Crowd> = {
  widthNeeds: ({ door }) => ({ least: door ? 170 : 130, grows: door ? 1.5 : 1 }),
  draw,
  describe: ({ noun, parts, door, off }) => [
    off ?? `The ${noun}.`,
    ...parts.map(({ count, says }) => `${formatCount(count)} ${says[0] ?? ''}.`),
    ...(door
      ? [
          `In a second, ${formatCount(door.inPerSec)} are ${door.says}, and ${formatCount(door.refusedPerSec)} rejected.`,
        ]
      : []),
  ],
};
