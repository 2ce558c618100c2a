/**
 * Draws messages as a row of envelopes. The first slot, above them, names who reads their headers; the second, below
 * them, is a rule.
 */
import type { Size } from '../../geometry';
import type { WidgetData } from '../renderers';
import { around, box, group, line, ORIGIN, type Mark } from '../marks';
import { fitText } from '../text';
import { slotMarks, type Slot } from './slot';

type Envelope = NonNullable<WidgetData<'slots'>['envelopes']>[number];

const MIN_WIDTH = 150;
const NOTE_HEIGHT = 24;

/** Draws an envelope centred on the origin. Its flap points at the content. */
function envelopeMarks({ outside, inside }: Envelope, { width, height }: Size): Mark[] {
  const [left, top, headerHeight] = [-width / 2, -height / 2, height * 0.3];
  const flap = line(
    [
      [left, top + headerHeight + 10],
      [0, height * 0.07],
      [-left, top + headerHeight + 10],
    ],
    { stroke: 'ink3' },
  );
  return [
    box(around(ORIGIN, width, height), 8, { fill: 'raised', stroke: 'ink3', thick: 2 }),
    flap,
    group(
      'outside',
      { x: 0, y: top + 6 + headerHeight / 2 },
      slotMarks(outside, { width: width - 12, height: headerHeight }),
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
  envelopes: readonly Envelope[],
  { width, height }: Size,
): Mark[] {
  const [reader, rule] = slots;
  const isTall = height >= 260;
  const [readerHeight, gap, footerHeight] = isTall
    ? [58, 30, 58 + NOTE_HEIGHT]
    : [height >= 130 ? 40 : 0, 10, 0];
  const size = { width: 0, height: Math.min(200, height - readerHeight - gap - footerHeight) };
  const shown = envelopes.slice(-Math.max(1, Math.floor(width / MIN_WIDTH)));
  size.width = Math.min(240, width / Math.max(1, shown.length) - 12);
  const y = readerHeight + gap + size.height / 2 - 2;
  const slotBar = (slot: Slot | undefined, middle: number, slotHeight: number): Mark[] =>
    slot
      ? [
          group(
            `slot ${slot.id}`,
            { x: width / 2, y: middle },
            slotMarks(slot, { width, height: slotHeight }),
          ),
        ]
      : [];
  const marks = shown.flatMap((envelope, i) => {
    const [x, paint] = [((i + 0.5) * width) / shown.length, { stroke: 'ink2', thick: 2 } as const];
    const arrow = [
      line(
        [
          [x, readerHeight + gap - 3],
          [x, readerHeight + 3],
        ],
        paint,
      ),
      line(
        [
          [x - 6, readerHeight + 10],
          [x, readerHeight + 3],
          [x + 6, readerHeight + 10],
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
      ...(isTall ? [...arrow, ...note] : []),
    ];
  });
  return [
    ...(readerHeight > 0 ? slotBar(reader, readerHeight / 2, readerHeight) : []),
    ...marks,
    ...(isTall ? slotBar(rule, height - 26, 52) : []),
  ];
}
