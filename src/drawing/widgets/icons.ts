/** The icons and pills that widgets and links share. Each has a distinct shape, so nothing depends on colour alone. */
import type { Item } from '../../protocol/messages';
import type { Point } from '../geometry';
import {
  around,
  box,
  line,
  ORIGIN,
  outline,
  text,
  type Ink,
  type PathSegment,
  type Mark,
  type Paint,
} from './marks';
import { widthOf } from '../text/text-width';

export function tick({ x, y }: Point, stroke: Ink = 'acc'): Mark {
  const legs: PathSegment[] = [
    [x - 5, y],
    [x - 1.5, y + 4],
    [x + 5, y - 4],
  ];
  return line(legs, { stroke, thick: 2 });
}

export function cross({ x, y }: Point, radius = 5, stroke: Ink = 'bad'): Mark[] {
  const stroke45 = (direction: number): PathSegment[] => [
    [x - radius, y - direction * radius],
    [x + radius, y + direction * radius],
  ];
  return [1, -1].map((direction) => line(stroke45(direction), { stroke, thick: 2 }));
}

/** The error icon, or with a bar inside, the rejection icon. */
export function diamond({ x, y }: Point, isRejection: boolean, radius = 7): Mark[] {
  const paint: Paint = { stroke: isRejection ? 'warn' : 'bad', thick: 2 };
  const corners: PathSegment[] = [
    [x, y - radius],
    [x + radius, y],
    [x, y + radius],
    [x - radius, y],
  ];
  const bar = box(around({ x, y }, radius - 1, 2), 1, { fill: 'warn' });
  return [outline(corners, { ...paint, fill: 'ground' }), ...(isRejection ? [bar] : [])];
}

/** The ghost icon, for a request whose caller is no longer waiting. */
function ghost(size: number): Mark[] {
  const [r, k] = [size / 2, size * 0.224];
  const hem = [1, 2, 3, 4, 5, 6].map((i): PathSegment => [r - (i * size) / 6, r - (i % 2) * size * 0.18]);
  const legs: PathSegment[] = [
    [-r, 0],
    [-r, -r + k, -r + k, -r, 0, -r],
    [r - k, -r, r, -r + k, r, 0],
    [r, r],
    ...hem,
  ];
  const eyes = [-size * 0.17, -size * 0.08, size * 0.17, -size * 0.08];
  return [
    outline(legs, { fill: 'bad2', stroke: 'bad', thick: size > 36 ? 2 : 1.5 }),
    { is: 'dots', places: eyes, radius: size * 0.07, fill: 'bad' },
  ];
}

const SENDER_INKS: readonly Ink[] = ['r4', 'r3', 'r2', 'r5', 'r6', 'r7'];

export function senderInk(senderIndex: number): Ink {
  return SENDER_INKS[senderIndex % SENDER_INKS.length] ?? 'acc';
}

const INK_BY_LOOK: Readonly<Record<Item['look'], Ink>> = {
  asks: 'acc',
  answers: 'acc',
  repeat: 'warn',
  gone: 'bad',
  wrong: 'bad',
  refused: 'warn',
  failed: 'bad',
  note: 'ink2',
  dim: 'line2',
};

export function inkOf({ look, who }: Pick<Item, 'look' | 'who'>): Ink {
  return who !== undefined && (look === 'asks' || look === 'answers') ? senderInk(who) : INK_BY_LOOK[look];
}

const ICON_LOOKS: readonly Item['look'][] = ['gone', 'refused', 'failed'];
const fontSizeFor = (height: number): number => Math.max(12, Math.round(height * 0.54));

export function itemWidth({ text: words, look }: Omit<Item, 'id'>, height = 24): number {
  if (ICON_LOOKS.includes(look)) return height;
  const width = widthOf(words, { size: fontSizeFor(height), isBold: true });
  return width <= height - 6 ? height : width + 14;
}

/** Draws an item centred on the origin. Its text is omitted if it would be wider than `maxWidth`. */
export function itemMarks(item: Omit<Item, 'id'>, height = 24, maxWidth = Infinity): Mark[] {
  const { look } = item;
  if (look === 'gone') return ghost(height - 2);
  if (look === 'refused' || look === 'failed') return diamond(ORIGIN, look === 'refused', height * 0.36);
  const [ink, isHollow] = [inkOf(item), look === 'answers' || look === 'wrong'];
  const showsText = itemWidth(item, height) <= maxWidth && height >= 16;
  const paint: Paint = isHollow ? { fill: 'ground', stroke: ink, thick: 2 } : { fill: ink };
  const edge = isHollow ? 2 : 0;
  const body = box(
    around(ORIGIN, (showsText ? itemWidth(item, height) : height) - edge, height - edge),
    height,
    paint,
  );
  const textInk = isHollow ? ink : look === 'dim' ? 'ink' : 'on-acc';
  const textStyle = { size: fontSizeFor(height), ink: textInk, isBold: true, align: 'middle' } as const;
  return showsText ? [body, text(item.text, ORIGIN, textStyle)] : [body];
}
