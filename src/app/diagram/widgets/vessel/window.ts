/** Draws a circuit breaker: a switch in the path of the calls, and below it the sliding window of recent calls. */
import type { Item } from '../../../../protocol/messages';
import type { Box, Point } from '../../canvas/geometry';
import type { Size } from '../../../../ui/use-size';
import { formatNumber } from '../../../../ui/format';
import { arrowMarks } from '../arrows';
import type { WidgetData } from '../renderers';
import { box, disc, line, text, type Ink, type Mark } from '../marks';
import { noteMarks } from '../note';
import { cross, tick } from '../icons';
import { fitText, STRESS_INK } from '../text';
import { DISABLED_PAINT } from './outline';

type Vessel = WidgetData<'vessel'>;

const CALLS_PER_ROW = 10;
const CENTRED = { align: 'middle' } as const;
const TITLE = { ...CENTRED, size: 17, isBold: true } as const;
/** The tip of the switch's lever by the severity of the breaker's state, in fractions of the lever's length. */
const LEVER_TIPS = { calm: [1, 0], warns: [0.98, -0.2], hurts: [0.87, -0.5] } as const;

const wire = (from: number, to: number, y: number, stroke: Ink): Mark =>
  line(
    [
      [from, y],
      [to, y],
    ],
    { stroke, thick: 5 },
  );

function callMarks(look: Item['look'] | undefined, at: Point, cell: number): Mark[] {
  if (look === undefined) return [disc(at, 1.5, { fill: 'link' })];
  if (look === 'failed') return [disc(at, cell / 2 - 1.5, { fill: 'bad' }), ...cross(at, cell / 6, 'on-acc')];
  return [tick(at, look === 'repeat' ? 'warn' : 'acc')];
}

function windowMarks(
  { level, limit, items = [], calls = 0, mark }: Vessel,
  { x, y, width, height }: Box,
): Mark[] {
  const [windowSize, middle] = [limit ?? 0, x + width / 2];
  const rows = Math.ceil(windowSize / CALLS_PER_ROW);
  const cell = Math.min(24, width / CALLS_PER_ROW, (height - 40) / rows);
  const callIcons = Array.from({ length: cell >= 13 && rows <= 4 ? windowSize : 0 }, (_, i) =>
    callMarks(
      items[i]?.look,
      {
        x: middle + ((i % CALLS_PER_ROW) + 0.5 - CALLS_PER_ROW / 2) * cell,
        y: y + (Math.floor(i / CALLS_PER_ROW) + 0.5) * cell,
      },
      cell,
    ),
  );
  const [failed, all] = [formatNumber(level), formatNumber(calls)];
  return [
    ...callIcons.flat(),
    ...fitText(
      [...(calls > 1 ? [`${failed} of the last ${all} calls failed`] : []), `${failed} of ${all} failed`],
      { x: middle, y: y + height - 28 },
      width,
      { ...CENTRED, ink: 'ink' },
    ),
    ...fitText([mark?.says ?? ''], { x: middle, y: y + height - 10 }, width, CENTRED),
  ];
}

function switchMarks(stress: keyof typeof LEVER_TIPS, width: number, y: number, length: number): Mark[] {
  const [from, to] = [(width - length) / 2, (width + length) / 2];
  const ink = stress === 'calm' ? 'acc' : 'warn';
  return [
    wire(0, from, y, 'acc'),
    wire(to, width, y, stress === 'hurts' ? 'link' : 'acc'),
    line(
      [
        [from, y],
        [from + length * LEVER_TIPS[stress][0], y + length * LEVER_TIPS[stress][1]],
      ],
      { stroke: ink, thick: 5 },
    ),
    ...[from, to].map((x) => disc({ x, y }, 7, { fill: 'panel', stroke: ink, thick: 3 })),
  ];
}

/** Draws rejected calls turning back at the hinge of the open switch. */
function rejectionMarks(words: string, { x, y }: Point): Mark[] {
  const top = y - 30;
  return [
    line(
      [
        [x, y],
        [x, top],
      ],
      { stroke: 'warn', thick: 2 },
    ),
    ...arrowMarks({ x, y: top }, { x: 0, y: top }, { text: '', look: 'repeat' }),
    ...fitText([words], { x: (x + 14) / 2, y: top - 14 }, x - 10, {
      ...CENTRED,
      size: 15,
      ink: 'warn',
      isBold: true,
    }),
  ];
}

export function drawBreaker(data: Vessel, { width, height }: Size): Mark[] {
  const { name, state, note, isOff } = data;
  const isTall = height >= 250;
  const [x, y] = [width / 2, isTall ? height * 0.46 : Math.max(height / 2, Math.min(height - 10, 62))];
  const frame = { x: 10, y: 1, width: width - 20, height: height - 2 };
  const noteLines = noteMarks(
    note,
    { x, y: y + 26 },
    frame.width - 16,
    Math.min(3, Math.floor((height - y - 20) / 18)),
    CENTRED,
  );
  if (isOff)
    return [
      box(frame, 14, DISABLED_PAINT),
      wire(0, width, y, 'acc'),
      ...fitText([`no ${name}`, 'no breaker'], { x, y: y - 24 }, frame.width - 8, { ...TITLE, ink: 'you' }),
      ...noteLines,
    ];
  const [stateLabel, stress] = [String(state?.value ?? ''), state?.stress ?? 'calm'];
  const ink = STRESS_INK[stress === 'calm' ? stress : 'warns'];
  const titles = isTall
    ? [
        ...fitText([name], { x, y: 24 }, frame.width, { ...TITLE, ink: 'ink' }),
        text(stateLabel, { x, y: 52 }, { ...TITLE, size: 24, ink }),
      ]
    : fitText(
        [`${name}: ${stateLabel}`, `breaker: ${stateLabel}`, stateLabel],
        { x, y: 16 },
        frame.width - 8,
        {
          ...TITLE,
          size: 15,
          ink,
        },
      );
  return [
    box(frame, 14, { stroke: 'ink', thick: 2 }),
    ...titles,
    ...(isTall && stress === 'hurts' ? rejectionMarks(data.returns ?? '', { x: x - 42, y }) : []),
    ...switchMarks(stress, width, y, isTall ? 84 : 52),
    ...noteLines,
    ...(isTall
      ? windowMarks(data, {
          x: 18,
          y: Math.max(y + 76, height - 98),
          width: width - 36,
          height: Math.min(92, height - y - 82),
        })
      : []),
  ];
}
