/**
 * Draws messages as a row of envelopes. The first slot, above them, names who reads their headers; the second, below
 * them, is a rule.
 */
import type { Size } from '../../../../ui/use-size';
import type { WidgetData } from '../renderers';
import { around, box, group, line, ORIGIN, type Mark } from '../marks';
import { fitText } from '../text';
import { slotMarks, type Slot } from './slot';

type Envelope = NonNullable<WidgetData<'slots'>['envelopes']>[number];

const MIN_WIDTH = 150;
const NOTE_HEIGHT = 24;

/** Draws an envelope centred on the origin. Its flap points at the content. */
function envelopeMarks({ outside, inside }: Envelope, { width, height }: Size): Mark[] {
  const [left, top, part] = [-width / 2, -height / 2, height * 0.3];
  const flap = line(
    [
      [left, top + part + 10],
      [0, height * 0.07],
      [-left, top + part + 10],
    ],
    { stroke: 'ink3' },
  );
  return [
    box(around(ORIGIN, width, height), 8, { fill: 'raised', stroke: 'ink3', thick: 2 }),
    flap,
    group(
      'outside',
      { x: 0, y: top + 6 + part / 2 },
      slotMarks(outside, { width: width - 12, height: part }),
    ),
    group(
      'inside',
      { x: 0, y: -top - 6 - height * 0.17 },
      slotMarks(inside, { width: width - 12, height: height * 0.34 }),
    ),
  ];
}

export function envelopesMarks(
  slots: readonly Slot[],
  all: readonly Envelope[],
  { width, height }: Size,
): Mark[] {
  const [reader, rule] = slots;
  const isHigh = height >= 260;
  const [bar, gap, foot] = isHigh ? [58, 30, 58 + NOTE_HEIGHT] : [height >= 130 ? 40 : 0, 10, 0];
  const size = { width: 0, height: Math.min(200, height - bar - gap - foot) };
  const shown = all.slice(-Math.max(1, Math.floor(width / MIN_WIDTH)));
  size.width = Math.min(240, width / Math.max(1, shown.length) - 12);
  const y = bar + gap + size.height / 2 - 2;
  const barOf = (slot: Slot | undefined, middle: number, high: number): Mark[] =>
    slot
      ? [group(`slot ${slot.id}`, { x: width / 2, y: middle }, slotMarks(slot, { width, height: high }))]
      : [];
  const marks = shown.flatMap((envelope, i) => {
    const [x, paint] = [((i + 0.5) * width) / shown.length, { stroke: 'ink2', thick: 2 } as const];
    const arrow = [
      line(
        [
          [x, bar + gap - 3],
          [x, bar + 3],
        ],
        paint,
      ),
      line(
        [
          [x - 6, bar + 10],
          [x, bar + 3],
          [x + 6, bar + 10],
        ],
        paint,
      ),
    ];
    const note = fitText([envelope.note ?? ''], { x, y: y + size.height / 2 + 15 }, size.width, {
      size: 15,
      ink: 'warn',
      isBold: true,
      align: 'middle',
    });
    return [
      group(`envelope ${i}`, { x, y }, envelopeMarks(envelope, size)),
      ...(isHigh ? [...arrow, ...note] : []),
    ];
  });
  return [
    ...(bar > 0 ? barOf(reader, bar / 2, bar) : []),
    ...marks,
    ...(isHigh ? barOf(rule, height - 26, 52) : []),
  ];
}
