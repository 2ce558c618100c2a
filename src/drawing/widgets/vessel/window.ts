/** Draws a circuit breaker: a switch in the path of the calls, and below it what its trip rule counts. */
import type { Point, Size } from '../../geometry';
import { arrowMarks } from '../arrows';
import type { WidgetData } from '../renderers';
import { box, disc, line, text, type Ink, type Mark } from '../marks';
import { MISSING_TEXT, placeholderBounds, placeholderOutline } from '../missing';
import { noteMarks } from '../note';
import { fitText, STRESS_INK } from '../text';
import { tripRuleMarks } from './trip-rule';

type Vessel = WidgetData<'vessel'>;

/** The height that the trip rule needs at the bottom. */
const TRIP_HEIGHT = 104;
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

/** The switch is in the middle, unless the trip rule needs the space below it. */
function switchLevel(height: number, hasTrip: boolean): number {
  if (height >= 280) return height * 0.46;
  if (hasTrip) return height >= 200 ? 86 : 52;
  return Math.max(height / 2, Math.min(height - 10, 62));
}

/** Without a breaker, the wire runs straight through its placeholder. */
function missingBreakerMarks({ name, note }: Vessel, { width, height }: Size): Mark[] {
  const frame = placeholderBounds({ x: 10, y: 1, width: width - 20, height: height - 2 });
  const [x, room] = [width / 2, frame.width - 8];
  const y = frame.y + Math.max(frame.height / 2 - 6, Math.min(frame.height - 8, 34));
  const lines = Math.floor((frame.y + frame.height - y - 14) / 16);
  return [
    placeholderOutline(frame),
    wire(0, width, y, 'acc'),
    ...fitText([`no ${name}`, 'no breaker'], { x, y: y - 20 }, room, MISSING_TEXT),
    ...noteMarks(note, { x, y: y + 20 }, room, lines, {
      ...CENTRED,
      size: 13,
      ...((note?.stress ?? 'calm') === 'calm' && { ink: 'ink2', isBold: false }),
    }),
  ];
}

export function drawBreaker(data: Vessel, { width, height }: Size): Mark[] {
  if (data.isOff) return missingBreakerMarks(data, { width, height });
  const { name, state, note, trip } = data;
  const [isTall, isLow] = [height >= 280, height < 200];
  const hasTrip = trip !== undefined && height >= 116;
  const [x, y] = [width / 2, switchLevel(height, hasTrip)];
  const frame = { x: 10, y: 1, width: width - 20, height: height - 2 };
  const lines = Math.max(0, Math.min(3, Math.floor((height - y - 20 - (hasTrip ? TRIP_HEIGHT : 0)) / 18)));
  const noteLines = noteMarks(note, { x, y: y + 26 }, frame.width - 16, lines, CENTRED);
  const tripTop = y + 10 + 22 * lines;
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
    ...(!isLow && stress === 'hurts' ? rejectionMarks(data.returns ?? '', { x: x - 42, y }) : []),
    ...switchMarks(stress, width, y, isLow ? 52 : 84),
    ...noteLines,
    ...(hasTrip
      ? tripRuleMarks(trip, { x: 18, y: tripTop, width: width - 36, height: height - tripTop - 6 })
      : []),
  ];
}
