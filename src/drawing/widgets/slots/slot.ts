/** Draws one slot of the `slots` widget. A shorter slot shows fewer lines of text. */
import type { Point, Size } from '../../geometry';
import type { WidgetData } from '../renderers';
import { around, box, disc, group, line, ORIGIN, text } from '../marks';
import { MISSING_PAINT, placeholderBounds } from '../missing';
import type { Ink, PathSegment, Mark, Paint, TextStyle } from '../marks';
import { inkOf } from '../icons';
import { widthOf } from '../../text/text-width';
import { wrapText } from '../text';

export type Slot = WidgetData<'slots'>['slots'][number];

const DASH = [4, 4] as const;
const SLOT_STYLES: Readonly<Record<Slot['state'], { paint: Paint; ink: Ink; note?: Ink }>> = {
  held: { paint: { fill: 'acc2' }, ink: 'ink' },
  hit: { paint: { fill: 'acc' }, ink: 'on-acc' },
  dim: { paint: { fill: 'hover' }, ink: 'ink2' },
  warns: { paint: { fill: 'warn2', stroke: 'warn', thick: 2 }, ink: 'warn' },
  stale: { paint: { fill: 'bad2', stroke: 'bad', thick: 2 }, ink: 'bad', note: 'ink' },
  missed: { paint: { stroke: 'bad', thick: 2, dash: DASH }, ink: 'bad' },
  loading: { paint: { stroke: 'acc', thick: 2 }, ink: 'acc', note: 'ink' },
  absent: { paint: { stroke: 'link', thick: 1, dash: DASH }, ink: 'ink2' },
  off: { paint: MISSING_PAINT, ink: 'ink2' },
  fault: { paint: { fill: 'youbg', stroke: 'you', dash: DASH }, ink: 'you' },
};
const FONT_SIZES = [24, 20, 17, 15, 14, 13, 12];
const LINE_GAP = 4;
const PADLOCK_WIDTH = 52;
/** From this height on, a long name is wrapped. */
const TWO_LINES = 46;
const DOT = { most: 16, least: 3 };
/** Below this fraction of remaining lifetime, the bar is amber. */
const EXPIRY_WARNING = 0.2;

type Line = TextStyle & { words: string; size: number };

/** The first wording that fits, in the largest font up to `maxSize`. */
function lineOf(wordings: readonly string[], room: number, maxSize: number, textStyle: TextStyle): Line[] {
  for (const words of wordings) {
    const size = FONT_SIZES.find(
      (one) => one <= maxSize && widthOf(words, { ...textStyle, size: one }) <= room,
    );
    if (size) return [{ ...textStyle, words, size }];
  }
  return [];
}

const heightOf = (lines: readonly Line[]): number =>
  lines.reduce((sum, { size }) => sum + size + LINE_GAP, -LINE_GAP);

/** The most detailed lines of text that fit. */
function linesOf(slot: Slot, room: number, height: number): Line[] {
  const { title, short = title, state, value = slot.was, note = [], isWide } = slot;
  const { ink, note: noteInk = ink } = SLOT_STYLES[state];
  const bold: TextStyle = { ink, isBold: true };
  const noteLine = lineOf(note, room, state === 'held' && room < 160 ? 13 : 15, { ink: noteInk });
  const smallNote = lineOf(note, room, 13, { ink: noteInk });
  const name = (maxSize: number): Line[] => lineOf([title, short], room, maxSize, bold);
  const wrapped = wrapText(title, room, { ...bold, size: 15 }).flatMap((part) =>
    lineOf([part], room, 15, bold),
  );
  const fullTitle = wrapped.map(({ words }) => words).join(' ') === title ? wrapped : name(15);
  const first =
    wrapped.length > 1 || ((state === 'off' || state === 'fault') && room < 160)
      ? fullTitle
      : name(isWide && height > 50 ? 24 : height <= 50 ? 15 : 20 - (room < 90 ? 3 : 0));
  const sentences = value === undefined ? [] : [`${title}: ${value}`, `${short}: ${value}`];
  const oneLine = lineOf(
    [...sentences, ...(slot.column === undefined ? [title, short] : [value ?? title, short])],
    room,
    15,
    bold,
  );
  const choices =
    value === undefined
      ? [[...first, ...noteLine], [...fullTitle, ...smallNote], [...oneLine, ...smallNote], oneLine]
      : [
          [
            ...name(15),
            ...lineOf([value], room, /\d$/.test(value) ? (room < 70 ? 20 : 24) : 17, bold),
            ...noteLine,
          ],
          [...name(13), ...lineOf([value], room, 17, bold), ...smallNote],
          smallNote.length > 0
            ? [...oneLine, ...smallNote]
            : [...name(13), ...lineOf([value], room, 15, bold)],
          oneLine,
        ];
  return choices.find((lines) => lines.length > 0 && heightOf(lines) <= height) ?? [];
}

/** Draws rows of dots from `top` down, as large as fit. Draws none if even the smallest do not fit. */
function dotMarks({ dots = [], dotRoom = 0 }: Slot, { width, height }: Size, top: number): Mark[] {
  const dotCount = dots.reduce((sum, { count }) => sum + count, 0);
  let pitch = DOT.most;
  while (
    pitch >= DOT.least &&
    Math.floor(width / pitch) * Math.floor(height / pitch) < Math.max(dotCount, dotRoom)
  )
    pitch--;
  if (pitch < DOT.least) return [];
  const columns = Math.min(dotCount, Math.floor(width / pitch));
  let next = 0;
  return dots.map(({ look, count }) => {
    const places = Array.from({ length: count }, () => next++).flatMap((i) => [
      ((i % columns) + 0.5 - columns / 2) * pitch,
      top + (Math.floor(i / columns) + 0.5) * pitch,
    ]);
    return { is: 'dots', places, radius: pitch * 0.38, fill: inkOf({ look }) };
  });
}

function padlock({ x, y }: Point, ink: Ink): Mark[] {
  const shackle: PathSegment[] = [
    [x - 9, y - 4],
    [x - 9, y - 25, x + 9, y - 25, x + 9, y - 4],
  ];
  return [
    line(shackle, { stroke: ink, thick: 4 }),
    box(around({ x, y: y + 8 }, 32, 26), 5, { fill: ink }),
    disc({ x, y: y + 8 }, 3.5, { fill: 'ground' }),
  ];
}

/** Draws a slot centred on the origin. */
export function slotMarks(slot: Slot, room: Size): Mark[] {
  const size = slot.state === 'off' ? placeholderBounds({ ...room, ...ORIGIN }) : room;
  const { width, height } = size;
  const { paint, ink } = SLOT_STYLES[slot.state];
  const body = box(around(ORIGIN, width - 2, height - 2), Math.min(10, height / 4), paint);
  if (!slot.hasLock || width < 160 || height < 56) return [body, ...contentOf(slot, size)];
  const content = group(
    'content',
    { x: PADLOCK_WIDTH / 2, y: 0 },
    contentOf(slot, { width: width - PADLOCK_WIDTH, height }),
  );
  return [body, ...padlock({ x: 32 - width / 2, y: 0 }, ink), content];
}

/** Draws the previous value struck through and right-aligned at a point, if it fits into the slot. */
function struckValueMarks(previous: string | undefined, { x, y }: Point, width: number): Mark[] {
  const textStyle: TextStyle = { size: 15, ink: 'ink2', align: 'end' };
  const left = x - widthOf(previous ?? '', textStyle) - 2;
  if (previous === undefined || left < 4 - width / 2) return [];
  return [
    text(previous, { x, y }, textStyle),
    line(
      [
        [left, y + 3],
        [x + 2, y - 3],
      ],
      { stroke: 'ok', thick: 2 },
    ),
  ];
}

/** Draws the remaining lifetime along the bottom. What hits have added to it is an arrow. */
function lifeMarks(
  { life = 0, lifeMark, lifeLabel = '', lifeRenewed = 0, isLoad, state }: Slot,
  { width, height }: Size,
): Mark[] {
  const textStyle: TextStyle = { size: 12, ink: state === 'hit' ? 'on-acc' : 'ink', align: 'end' };
  const labelWidth = widthOf(lifeLabel, textStyle) + 5;
  const hasLabel = lifeLabel !== '' && labelWidth <= width - 44;
  const bar = {
    x: 10 - width / 2,
    y: height / 2 - 12,
    width: width - 20 - (hasLabel ? labelWidth : 0),
    height: 4,
  };
  const [end, y] = [bar.x + bar.width * life, bar.y + 2];
  const isPastMark = isLoad ? life >= (lifeMark ?? 1) : life < (lifeMark ?? EXPIRY_WARNING);
  const fill = state === 'stale' ? 'bad' : state === 'warns' || isPastMark ? 'warn' : 'acc';
  const arrow: PathSegment[] = [
    [end - bar.width * lifeRenewed, y],
    [end - 2, y],
    [end - 7, y - 4],
    [end - 7, y + 4],
    [end - 2, y],
  ];
  return [
    box(bar, 2, { fill: 'ground' }),
    box({ ...bar, width: bar.width * (life - lifeRenewed) }, 2, { fill }),
    ...(lifeRenewed > 0 ? [line(arrow, { stroke: 'ok', thick: 4 })] : []),
    ...(lifeMark === undefined
      ? []
      : [box(around({ x: bar.x + bar.width * lifeMark, y }, 2, 12), 1, { fill: 'ink' })]),
    ...(hasLabel ? [text(lifeLabel, { x: width / 2 - 8, y: y - 1 }, textStyle)] : []),
  ];
}

function contentOf(slot: Slot, { width, height }: Size): Mark[] {
  const { life, lifeMark, lifeLabel, dots } = slot;
  const hasBar = life !== undefined && height >= ((lifeMark ?? lifeLabel) === undefined ? 72 : 40);
  const labelHeight = lifeLabel === undefined ? 0 : 6;
  const linesWithin = (room: number): Line[] => linesOf(slot, width - (width > 100 ? 16 : 8), room);
  const free = height - 6 - (hasBar ? 12 + labelHeight : 0);
  const lines = linesWithin(dots && height >= 64 ? Math.max(36, Math.min(free - 24, free * 0.6)) : free);
  const dotsHeight = dots && height >= 64 ? Math.min(64, free - heightOf(lines) - 10) : 0;
  let y = -(heightOf(lines) + dotsHeight + (hasBar ? 10 + labelHeight : 0)) / 2;
  const marks: Mark[] = [];
  for (const { words: one, ...textStyle } of lines) {
    marks.push(text(one, { x: 0, y: y + textStyle.size / 2 }, { ...textStyle, align: 'middle' }));
    if (one === slot.value)
      marks.push(
        ...struckValueMarks(
          slot.was,
          { x: -widthOf(one, textStyle) / 2 - 8, y: y + textStyle.size / 2 },
          width,
        ),
      );
    else if (slot.value === undefined && slot.was !== undefined && one.endsWith(slot.was))
      marks.push(
        box(around({ x: 0, y: y + textStyle.size / 2 }, widthOf(one, textStyle) + 6, 2), 1, { fill: 'ink' }),
      );
    y += textStyle.size + LINE_GAP;
  }
  if (dotsHeight > 0) marks.push(...dotMarks(slot, { width: width - 16, height: dotsHeight }, y));
  return hasBar ? [...marks, ...lifeMarks(slot, { width, height })] : marks;
}

/** The minimum width at which a slot can show its name. */
export function minSlotWidth({ title, short, value = '' }: Slot, height: number): number {
  const parts = height < TWO_LINES || value !== '' ? [title] : title.split(' ');
  const lines = short === undefined ? [...parts, value] : [`${short}: ${value}`];
  const longest = Math.max(...lines.map((one) => widthOf(one, { size: short ? 12 : 13, isBold: true })));
  return Math.max(value === '' ? 54 : 62, longest + 10);
}

export function describeSlot({ title, state, value, note = [], tag, lifeLabel }: Slot): string {
  const facts = [title, value, state === 'stale' ? 'wrong' : '', note[0], tag, lifeLabel];
  return `${facts.flatMap((fact) => (fact ? fact.replace(/\.$/, '') : [])).join(', ')}.`;
}
