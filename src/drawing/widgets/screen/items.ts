/** Draws the items of the `screen` widget. Each is drawn from 0, 0 and returned with its height. */
import type { Point } from '../../geometry';
import type { WidgetData } from '../renderers';
import {
  box,
  disc,
  line,
  text,
  type Ink,
  type PathSegment,
  type Mark,
  type Paint,
  type TextStyle,
} from '../marks';
import { tick } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph } from '../text';

export type Item = WidgetData<'screen'>['items'][number];
export interface DrawnItem {
  height: number;
  marks: Mark[];
}

const PAD = 10;
const BAR_HEIGHT = 30;
/** A value of up to this many characters uses the larger font. */
const SHORT_VALUE_LENGTH = 7;
const INKS = { harm: 'bad', waits: 'warn', good: 'ok', own: 'ink' } as const;

export const inkOf = ({ state }: Item): Ink => (state ? INKS[state] : 'ink');

function backgroundMark({ state }: Item, width: number, height: number, x = 0): Mark {
  const plain: Paint = { fill: state === 'own' ? 'acc2' : 'hover', stroke: 'line', thick: 1 };
  return box({ x, y: 0, width, height }, 10, state === 'harm' ? { fill: 'bad2', stroke: 'bad' } : plain);
}

/** Draws secondary text, in the smallest font if it would not otherwise fit. */
function shrinkToFit(words: string, at: Point, room: number, textStyle: TextStyle = {}): Mark[] {
  return fitText(
    [words],
    at,
    room,
    widthOf(words, textStyle) <= room ? textStyle : { ...textStyle, size: 12 },
  );
}

/** Draws secondary text in the colour of the item's state, after a tick if that state is `good`. */
function remarkMarks(item: Item, words: string | undefined, y: number, width: number): Mark[] {
  if (!words) return [];
  const [isGood, ink] = [item.state === 'good', item.state ? inkOf(item) : 'ink2'];
  const x = PAD + (isGood ? 16 : 0);
  const marks = shrinkToFit(words, { x, y }, width - x - 4, { ink });
  return isGood && marks.length > 0 ? [tick({ x: PAD + 5, y }, 'ok'), ...marks] : marks;
}

function drawRow(item: Item, width: number): DrawnItem {
  const height = item.small ? 50 : 34;
  const fullText = item.text + (item.end ?? '');
  const size = [15, 13].find(
    (one) => widthOf(fullText, { size: one, isBold: true }) <= width - 2 * PAD - (item.end ? 4 : 0),
  );
  const textStyle: TextStyle = { size: size ?? 12, ink: 'ink', isBold: true };
  const left = fitText([item.text], { x: PAD, y: 17 }, width - PAD - 2, textStyle);
  const endStyle: TextStyle = { ...textStyle, ink: inkOf(item), align: 'end' };
  const room = width - 2 * PAD - widthOf(item.text, textStyle) - 4;
  const end = fitText([item.end ?? ''], { x: width - PAD, y: 17 }, room, endStyle);
  return {
    height,
    marks: [
      backgroundMark(item, width, height),
      ...left,
      ...end,
      ...remarkMarks(item, item.small, 36, width),
    ],
  };
}

function timeBar(waitedFraction: number, y: number, width: number): Mark[] {
  const barWidth = width - 2 * PAD;
  const workedWidth = barWidth * (1 - waitedFraction);
  return [
    box({ x: PAD, y, width: Math.max(0, workedWidth - 2), height: BAR_HEIGHT - 8 }, 4, { fill: 'acc' }),
    box({ x: PAD + workedWidth, y, width: barWidth - workedWidth, height: BAR_HEIGHT - 8 }, 4, {
      fill: 'warn',
    }),
  ];
}

function drawValue(item: Item, width: number): DrawnItem {
  const bar = item.waited === undefined ? 0 : BAR_HEIGHT;
  const extraPadding = item.isLarge ? 10 : 0;
  const y = extraPadding + (item.small ? 41 : 22);
  const height = y + extraPadding + bar + (item.end ? 38 : 22);
  const size = [...(item.isLarge ? [44] : []), item.text.length > SHORT_VALUE_LENGTH ? 22 : 28, 18].find(
    (one) => widthOf(item.text, { size: one, isBold: true }) <= width - 2 * PAD,
  );
  const textStyle: TextStyle = {
    size: size ?? 15,
    isBold: true,
    ink: item.state === 'good' ? 'ink' : inkOf(item),
  };
  const marks = [
    backgroundMark(item, width, height),
    ...shrinkToFit(item.small ?? '', { x: PAD, y: 16 }, width - PAD - 4),
    ...fitText([item.text], { x: PAD, y }, width - PAD - 4, textStyle),
    ...(item.waited === undefined ? [] : timeBar(item.waited, y + extraPadding + 19, width)),
    ...remarkMarks(item, item.end, y + extraPadding + bar + 24, width),
  ];
  return { height, marks };
}

function drawBubble(item: Item, width: number): DrawnItem {
  const [textStyle, small] = [
    { size: 15, ink: 'ink' } as const,
    [item.small, item.end].filter(Boolean).join(' · '),
  ];
  const bubbleWidth = Math.min(
    width,
    2 * PAD + 1 + Math.max(widthOf(item.text, textStyle), widthOf(small, { size: 12 })),
  );
  const [x, y] = [item.state === 'own' ? width - bubbleWidth : 0, small ? 31 : 16];
  const lines = paragraph(item.text, { x: x + PAD, y }, bubbleWidth - 2 * PAD, 3, textStyle);
  const height = y + 18 * Math.max(1, lines.length) - 3;
  const above = fitText([small], { x: x + PAD, y: 13 }, bubbleWidth - PAD, { size: 12 });
  return { height, marks: [backgroundMark(item, bubbleWidth, height, x), ...above, ...lines] };
}

function drawPhoto(item: Item, width: number): DrawnItem {
  const [height, x, y] = [76, width / 2, 50];
  const hills: PathSegment[] = [
    [x - 16, y + 10],
    [x - 6, y - 3],
    [x + 1, y + 5],
    [x + 6, y],
    [x + 16, y + 10],
  ];
  const marks = [
    backgroundMark(item, width, height),
    ...drawRow({ ...item, small: undefined }, width).marks.slice(1),
    box({ x: PAD, y: 32, width: width - 2 * PAD, height: 36 }, 6, { fill: 'acc2' }),
    line(hills, { stroke: 'acc', thick: 2 }),
    disc({ x: x + 10, y: y - 8 }, 3, { fill: 'acc' }),
  ];
  return { height, marks };
}

function drawMissingItem(item: Item, width: number): DrawnItem {
  const ink = item.state === 'waits' ? 'warn' : 'bad';
  const textStyle: TextStyle = { size: 15, ink, isBold: true, align: 'middle' };
  const lines = paragraph(item.text, { x: width / 2, y: 20 }, width - 2 * PAD, 3, textStyle);
  const y = 20 + 18 * lines.length;
  const height = y + (item.small ? 16 : 2);
  const small = item.small && widthOf(item.small) <= width - 8 ? item.small : '';
  const frame = box({ x: 0, y: 0, width, height }, 10, { stroke: ink, dash: [4, 4] });
  return { height, marks: [frame, ...lines, text(small, { x: width / 2, y }, { align: 'middle' })] };
}

const DRAW_BY_FORM = {
  row: drawRow,
  value: drawValue,
  bubble: drawBubble,
  photo: drawPhoto,
  hole: drawMissingItem,
};

export function drawItem(item: Item, width: number): DrawnItem {
  return DRAW_BY_FORM[item.form](item, width);
}
