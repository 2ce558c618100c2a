/** Draws a few log entries inside the outlines of the sets that they belong to, as in a Venn diagram. */
import type { Size, Box, Point } from '../../geometry';
import { widthOf } from '../../text/text-width';
import { box, line, type Ink, type Mark, type Paint } from '../marks';
import { fitText, STRESS_INK } from '../text';
import { cellOf, type Entry, type Rows } from './cell';

const NOTE_HEIGHT = 24;
const MAX_SIZE = { height: 78, cell: 230 };
/** The least height of a stacked entry, the gap between two, and the width of the count of omitted ones. */
const STACK = { least: 15, gap: 2, count: 24 };
const INKS: Partial<Record<Entry['state'], Ink>> = { good: 'ok', harm: 'bad', waits: 'warn', gap: 'bad' };

/** Draws one or two entries above each other, and counts the others. */
function entryMarks(all: readonly Entry[], bounds: Box): Mark[] {
  const capacity = bounds.height >= 2 * STACK.least + STACK.gap ? 2 : 1;
  const entries = all.filter(({ isOverwritten }) => capacity > 1 || !isOverwritten);
  const shown = entries.slice(-capacity);
  const omitted = entries.length - shown.length;
  const width = bounds.width - (omitted > 0 ? STACK.count : 0);
  const height = (bounds.height + STACK.gap) / shown.length - STACK.gap;
  const style = {
    size: height < 18 || omitted > 0 ? 12 : height > 24 && width > 190 ? 16 : 13,
    align: 'middle',
  } as const;
  const cells = shown.flatMap((entry, i) => {
    const top = bounds.y + i * (height + STACK.gap);
    const { marks, ink } = cellOf(entry, { x: bounds.x, y: top, width, height });
    const [x, y] = [bounds.x + width / 2, top + height / 2];
    const textStyle = { ...style, ink, isBold: entry.state !== 'due' };
    const words = fitText((entry.text ?? '').split('|'), { x, y }, width - 4, textStyle);
    const half = widthOf(words[0]?.text ?? '', textStyle) / 2;
    const strike = line(
      [
        [x - half, y],
        [x + half, y],
      ],
      { stroke: ink, thick: 1 },
    );
    return [...marks, ...words, ...(entry.isOverwritten ? [strike] : [])];
  });
  const countAt = { x: bounds.x + width + STACK.count / 2, y: bounds.y + bounds.height / 2 };
  return [
    ...cells,
    ...fitText(omitted > 0 ? [`+${omitted}`, '…'] : [], countAt, STACK.count, { ...style, size: 12 }),
  ];
}

export function drawLoops({ entries, loops = {}, note }: Rows['rows'][number], size: Size): Mark[] {
  const noteHeight = size.height >= 3 * NOTE_HEIGHT ? NOTE_HEIGHT : 0;
  const height = Math.min(MAX_SIZE.height, size.height - noteHeight - 2);
  if (height < STACK.least) return [];
  const middle = { x: size.width / 2, y: (size.height - noteHeight) / 2 };
  const cell = {
    width: Math.min(MAX_SIZE.cell, size.width * (entries.length > 2 ? 0.45 : 0.4)),
    height: Math.max(STACK.least, height * (entries.length > 1 ? 0.8 : 0.6)),
  };
  const reach = cell.width / 2 + height / 4;
  const textStyle = { size: size.width < 520 ? 13 : 16, isBold: true, align: 'middle' } as const;
  const sideWidth = middle.x - reach;
  const sideAt = (isRight: boolean): Point => ({
    x: isRight ? size.width - sideWidth / 2 - 2 : sideWidth / 2 + 2,
    y: middle.y,
  });
  const drawn = [loops.left, loops.right].flatMap((loop, isRight) => {
    if (!loop) return [];
    const ink = INKS[loop.state] ?? 'acc';
    const bounds = {
      x: isRight ? sideWidth : 1,
      y: middle.y - height / 2,
      width: middle.x + reach - 1,
      height,
    };
    const paint: Paint = loop.state === 'gap' ? { dash: [6, 5] } : { fill: ink, tint: 0.16 };
    return [
      box(bounds, height / 2, { ...paint, stroke: ink, thick: 2.5 }),
      ...fitText(loop.text.split('|'), sideAt(isRight > 0), sideWidth - 12, { ...textStyle, ink }),
    ];
  });
  const words = note?.words ?? [];
  const noteStyle = { ...textStyle, size: 13, ink: STRESS_INK[note?.stress ?? 'calm'] };
  return [
    ...drawn,
    ...entryMarks(entries, { ...cell, x: middle.x - cell.width / 2, y: middle.y - cell.height / 2 }),
    // In a low row the note takes a side that has no loop.
    ...(noteHeight > 0
      ? fitText(words, { x: middle.x, y: size.height - 11 }, size.width, { ...noteStyle, size: 15 })
      : fitText(
          loops.left && loops.right ? [] : words,
          sideAt(Boolean(loops.left)),
          sideWidth - 8,
          noteStyle,
        )),
  ];
}
