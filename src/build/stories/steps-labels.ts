/** The words of a still chart. They stand in rows of their own, so none covers a curve. */
import { formatTimeTick, pixelOf, timeTicks, type Range } from '../../app/charts/time-axis';
import type { Point } from '../../app/diagram/canvas/geometry';
import {
  box,
  line,
  text,
  type Ink,
  type Mark,
  type Paint,
  type Type,
} from '../../app/diagram/instruments/marks';
import { boxOf, broken } from '../../app/diagram/instruments/type';
import { US_PER_S } from '../../kernel/time';
import { widthOf } from '../../ui/text-width';
import type { Drawing } from './steps-svg';

export interface Chart extends Drawing {
  /** All its texts are among these. */
  marks: readonly Mark[];
}

/** Marks, and the y at which the next part begins. */
interface Part {
  marks: Mark[];
  bottom: number;
}

/** An entry of a legend: a sample of what is drawn, its value and its name. */
export interface Entry {
  swatch?: Paint & { isLine?: boolean };
  number?: string;
  /** The size of the number. */
  size?: number;
  words: string;
  ink?: Ink;
  isBold?: boolean;
  /** It goes on with the phrase of the entry before it. */
  isJoined?: boolean;
}

const ROW = 17;
const SPACE = 5;
const BETWEEN = 12;
const SMALL: Type = { size: 12, ink: 'ink3' };

export const stroke = (from: Point, to: Point, paint: Paint): Mark =>
  line(
    [from, to].map(({ x, y }) => [x, y] as const),
    paint,
  );

function swatchOf({ swatch }: Entry, { x, y }: Point): Mark[] {
  if (!swatch) return [];
  return swatch.isLine
    ? [stroke({ x: x + 1, y }, { x: x + 17, y }, swatch)]
    : [box({ x: x + 1, y: y - 5, width: 10, height: 10 }, 0, swatch)];
}

/** Entries in as many rows as they need. An entry is broken only when it is wider than a row. */
export function legendOf(entries: readonly Entry[], top: number, width: number): Part {
  let [x, y, bottom] = [0, top, top];
  const marks = entries.flatMap((entry) => {
    const { swatch, number = '', size = 13, words, ink, isBold } = entry;
    const large: Type = { size, isBold: true, ink: ink ?? 'ink' };
    const small: Type = { size: 12, isBold, ink };
    const numberX = !swatch ? 0 : SPACE + (swatch.isLine ? 18 : 11);
    const wordsX = numberX + (number === '' ? 0 : widthOf(number, large) + SPACE);
    const wide = wordsX + widthOf(words, small);
    if (x > 0) x += entry.isJoined ? SPACE : BETWEEN;
    if (x === 0 || x + wide > width) {
      const height = Math.max(ROW, size + 4);
      [x, y, bottom] = [0, bottom + height / 2, bottom + height];
    }
    const rows = broken(words, width - x - wordsX + 0.01, small);
    const own = [
      ...swatchOf(entry, { x, y }),
      text(number, { x: x + numberX, y }, large),
      ...rows.map((row, i) => text(row, { x: x + wordsX, y: y + i * ROW }, small)),
    ];
    bottom += (rows.length - 1) * ROW;
    x += wide;
    return own.filter((mark) => mark.is !== 'text' || mark.text !== '');
  });
  return { marks, bottom };
}

const NAME: Type = { size: 12, isBold: true, ink: 'you' };
export const STEM: Paint = { stroke: 'you', thick: 1.5 };

/** The names of moments as flags above a plot. A flag that reaches over the stem of a later one stands higher. */
export function flagsOf(names: readonly { x: number; words: string }[], top: number, width: number): Part {
  const flags: { x: number; words: string; left: number; right: number; row: number }[] = [];
  for (const { x, words } of names.toSorted((a, b) => b.x - a.x)) {
    const wide = widthOf(words, NAME);
    const left = x + SPACE + wide <= width ? x + SPACE : Math.max(0, x - SPACE - wide);
    const right = left + wide;
    const isMet = (other: (typeof flags)[number]): boolean =>
      Math.min(other.x, other.left) < Math.max(x, right) + SPACE &&
      Math.max(other.x, other.right) > Math.min(x, left) - SPACE;
    flags.push({
      x,
      words,
      left,
      right,
      row: Math.max(-1, ...flags.filter(isMet).map(({ row }) => row)) + 1,
    });
  }
  const bottom = top + ROW * Math.max(0, ...flags.map(({ row }) => row + 1));
  const middleOf = (row: number): number => bottom - (row + 0.5) * ROW;
  const stems = flags.map(({ x, row }) => stroke({ x, y: middleOf(row) - 5 }, { x, y: bottom }, STEM));
  // Near the right edge a flag points left, and the stem of a higher one passes behind it.
  const labels = flags.flatMap(({ words, left, row }) => {
    const label = text(words, { x: left, y: middleOf(row) }, NAME);
    return [box({ ...boxOf(label), y: label.y - 7, height: 14 }, 0, { fill: 'panel' }), label];
  });
  return { marks: [...stems, ...labels], bottom };
}

/** The time axis of a plot that ends at the moment of the picture. */
export function timesOf(range: Range, nowUs: number, top: number, width: number): Part {
  const y = top + 12;
  const now = text(`now: ${formatTimeTick(nowUs / US_PER_S)}`, { x: width, y }, { size: 12, align: 'end' });
  const ticks = timeTicks(range, Math.min(10, Math.floor(width / 48))).flatMap((sec) => {
    const [x, words] = [pixelOf(range, width, sec * US_PER_S), formatTimeTick(sec)];
    const wide = widthOf(words, SMALL);
    const left = Math.max(0, x - wide / 2);
    if (left + wide + 2 * SPACE > boxOf(now).x) return [];
    return [
      stroke({ x, y: top }, { x, y: top + 3 }, { stroke: 'ink3', thick: 1 }),
      text(words, { x: left, y }, SMALL),
    ];
  });
  return { marks: [...ticks, now], bottom: y + 8 };
}
