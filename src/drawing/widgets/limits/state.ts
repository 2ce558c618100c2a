/** Draws what one rate limiter stores. Time runs from left to right. */
import { formatNumber } from '../../text/format';
import type { Size, Box } from '../../geometry';
import { around, box, disc, line, type Ink, type Mark, type Paint } from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

export type Row = WidgetData<'limits'>['rows'][number];
type RowOf<F extends Row['form']> = Extract<Row, { form: F }>;

/** The share of the width for the window of a log, and up to the reset of a single counter. */
const WINDOW_SHARE = 0.8;
const OUTLET_WIDTH = 60;

const inkOfRow = ({ isNearLimit }: Row): Ink => (isNearLimit ? 'warn' : 'acc');

function vertical(x: number, top: number, bottom: number, paint: Paint): Mark {
  return line(
    [
      [x, top],
      [x, bottom],
    ],
    paint,
  );
}

function slidingFrame(x: number, width: number, height: number): Mark {
  return box({ x, y: -2, width, height: height + 4 }, 5, { stroke: 'ink', thick: 2 });
}

function fillLevel(bounds: Box, fraction: number, fill: Ink): Mark {
  const height = bounds.height * Math.min(1, fraction);
  return box({ ...bounds, y: bounds.height - height, height }, 0, { fill, tint: 0.4 });
}

/** @param cursorX a line that crosses the box. The number stands on its wider side. */
function counterBox(count: number, bounds: Box, cursorX: number, dash?: Paint['dash']): Mark[] {
  const { x, width, height } = bounds;
  const [left, right] = cursorX > x + width / 2 ? [x, cursorX] : [cursorX, x + width];
  const style = { size: 15, ink: 'ink', isBold: true, align: 'middle' } as const;
  const at = { x: (left + right) / 2, y: height / 2 };
  return [
    box(bounds, 2, { stroke: 'ink3', thick: 1, dash }),
    ...(height >= 15 ? fitText([formatNumber(count)], at, right - left, style) : []),
  ];
}

function timestampMarks(row: RowOf<'timestamps'>, { width, height }: Size): Mark[] {
  const windowWidth = width * WINDOW_SHARE;
  const pins = row.entries.flatMap(({ index, age }) => {
    // Different heights keep the timestamps of a burst apart.
    const head = { x: width - 2 - age * (windowWidth - 2), y: 4 + ((index % 4) * (height - 6)) / 4 };
    const ink = age < 1 ? inkOfRow(row) : 'link';
    return head.x < 2
      ? []
      : [vertical(head.x, head.y, height, { stroke: ink, thick: 1 }), disc(head, 2.8, { fill: ink })];
  });
  return [...pins, slidingFrame(width - windowWidth, windowWidth, height)];
}

function twoCounterMarks(row: RowOf<'two-counters'>, { width, height }: Size): Mark[] {
  const { previous, current, elapsed, limit } = row;
  const half = width / 2;
  const start = elapsed * half;
  const span = (left: number, right: number): Box => ({ x: left, y: 0, width: right - left, height });
  return [
    fillLevel(span(0, start), previous / limit, 'link'),
    fillLevel(span(start, half), previous / limit, inkOfRow(row)),
    fillLevel(span(half, half + start), current / limit, inkOfRow(row)),
    ...counterBox(previous, span(0, half), start),
    ...counterBox(current, span(half, width), half + start),
    slidingFrame(start, half, height),
  ];
}

function counterMarks(row: RowOf<'counter'>, { width, height }: Size): Mark[] {
  const [start, end] = [width * (1 - WINDOW_SHARE), width * WINDOW_SHARE];
  const bounds = { x: start, y: 0, width: end - start, height };
  const [before, nowX] = [{ ...bounds, x: 0, width: start }, start + row.elapsed * bounds.width];
  return [
    fillLevel(before, row.previous / row.limit, 'link'),
    ...counterBox(row.previous, before, 0, [3, 3]),
    fillLevel(bounds, row.current / row.limit, inkOfRow(row)),
    ...counterBox(row.current, bounds, nowX),
    ...counterBox(0, { ...bounds, x: end, width: width - end }, end, [3, 3]),
    vertical(nowX, 0, height, { stroke: inkOfRow(row), thick: 2 }),
    ...[start, end].map((x) => vertical(x, -1, height + 1, { stroke: 'ink', thick: 3.5 })),
  ];
}

function queueMarks(row: RowOf<'queue'>, { width, height }: Size): Mark[] {
  const { used, limit, progress } = row;
  const [end, y, fill] = [width - OUTLET_WIDTH, height / 2, inkOfRow(row)];
  const pitch = end / Math.max(1, limit, used);
  const radius = Math.min(y, 16);
  const wall = (side: number): Mark =>
    line(
      [
        [0, y + side * radius],
        [end, y + side * radius],
        [end + 12, y + side * 4],
        [end + 18, y + side * 4],
      ],
      { stroke: 'ink3', thick: 2.5 },
    );
  const block = (middle: number, length: number): Mark =>
    box(around({ x: end - middle * pitch, y }, length, 1.3 * radius), 3, { fill });
  const waiting =
    pitch < 5
      ? [block(used / 2, used * pitch)]
      : Array.from({ length: used }, (_, i) => block(i + 0.5, pitch * 0.78));
  const drops = Array.from({ length: Math.min(3, used) }, (_, i) =>
    disc({ x: end + 18 + (i + progress) * 13, y }, 3, { fill }),
  );
  return [wall(-1), wall(1), ...waiting, ...drops];
}

function usageMarks(row: Row, { width, height }: Size): Mark[] {
  const bar = { x: 0, y: 0, width, height: Math.min(12, height) };
  return [
    box(bar, 4, { fill: 'line' }),
    box({ ...bar, width: (width * row.used) / row.limit }, 4, { fill: inkOfRow(row) }),
  ];
}

export function stateMarks(row: Row, size: Size): Mark[] {
  switch (row.form) {
    case 'timestamps':
      return timestampMarks(row, size);
    case 'two-counters':
      return twoCounterMarks(row, size);
    case 'counter':
      return counterMarks(row, size);
    case 'queue':
      return queueMarks(row, size);
    case 'usage':
      return usageMarks(row, size);
  }
}
