/**
 * Draws the queue of the `seats` widget. It snakes towards the workers, with the oldest request nearest. The middle of
 * a queue that is too long is replaced by a count.
 */
import type { LabelledValue } from '../../../protocol/messages';
import type { Box, Point } from '../../geometry';
import { formatNumber } from '../../text/format';
import { isNearlyFull } from '../fullness';
import type { WidgetData } from '../renderers';
import { around, box, disc, group, line, ORIGIN, text, type PathSegment, type Mark } from '../marks';
import { inkOf, itemMarks, itemWidth } from '../icons';
import { widthOf } from '../../text/text-width';
import { labelledValueMarks, labelledValueWidth } from '../text';

type Queue = WidgetData<'seats'>['queue'];

const MAX_POSITIONS = 54;

/** The words after the queue's length, longest first. They are the same at any length. */
export function queueWordings({ limit, limitSays = 'max', says = 'in the queue' }: Queue): string[] {
  const max = limit === null || limit === 0 ? '' : ` (${limitSays} ${formatNumber(limit)})`;
  return [`${says}${max}`, `queued${max}`, 'queued'];
}

/** Draws the counts above the queue, in at most `lines` lines. They begin left of `x` if they would end beyond `width`. */
export function queueLabelMarks(queue: Queue, { x, y, width }: Box, lines: number): Mark[] {
  const { length, limit, gone } = queue;
  const stress = isNearlyFull(length, limit) ? 'warns' : 'calm';
  const longest = Math.max(length, limit ?? 0, 10);
  const all = queueWordings(queue)
    .filter((says) => says === 'queued' || labelledValueWidth({ value: longest, says }, 20) <= width)
    .map((says): LabelledValue => ({ value: length, says, stress }));
  const abandoned = ['whose callers have timed out', 'in queue timed out', 'timed out'].map(
    (says): LabelledValue => ({
      value: gone,
      says: gone === 1 ? says.replace('callers have', 'caller has') : says,
      stress: 'hurts',
    }),
  );
  const wordings = [all, ...(gone > 0 ? [abandoned] : [])].slice(-lines);
  return wordings.flatMap((some, i) => {
    const said = some.find((one) => labelledValueWidth(one, 20) <= width);
    const left = Math.min(x, width - (said ? labelledValueWidth({ ...said, value: longest }, 20) : 0));
    return said
      ? labelledValueMarks(said, { x: Math.max(0, left), y: y + 12 + (i + lines - wordings.length) * 24 }, 20)
      : [];
  });
}

/** @param exitX the x at which the queue's band ends, next to the workers */
export function queueMarks(queue: Queue, room: Box, exitX: number): Mark[] {
  const { length, limit, oldest, newest, longest = '' } = queue;
  const isRow = room.height < 56;
  const hasWords = longest !== '' || oldest.some((item) => item.text.length > 2);
  const largeSize = room.height >= 280 ? 32 : room.height >= 150 ? 28 : 22;
  const size = isRow ? Math.min(24, room.height - 6) : hasWords ? 22 : largeSize;
  const widest = Math.max(
    size,
    ...[...oldest, ...newest, { text: longest, look: 'asks' } as const].map((item) => itemWidth(item, size)),
  );
  const pitch = {
    x: Math.min(room.width, widest + (isRow ? 3 : hasWords ? 6 : 14)),
    y: isRow ? room.height : size + (size > 28 ? 14 : longest === '' ? 10 : 8),
  };
  const rows = Math.max(1, Math.min(hasWords ? 10 : 6, Math.floor(room.height / pitch.y), limit ?? Infinity));
  const wanted = Math.ceil(Math.min(MAX_POSITIONS, Math.max(length, limit ?? Infinity)) / rows);
  const columns = Math.max(1, Math.min(wanted, Math.floor(room.width / pitch.x)));
  const capacity = Math.min(columns * rows, Math.max(length, limit ?? Infinity));
  const bottom = room.y + (room.height + rows * pitch.y) / 2;
  const positionOf = (i: number): Point => {
    const [column, row] = [Math.floor(i / rows), i % rows];
    const up = column % 2 === 0 ? row : rows - 1 - row;
    return { x: room.x + room.width - (column + 0.5) * pitch.x, y: bottom - (up + 0.5) * pitch.y };
  };
  const all = Array.from({ length: capacity }, (_, i) => positionOf(i));
  const legs: PathSegment[] = [[exitX, positionOf(0).y], ...all.map(({ x, y }): PathSegment => [x, y])];
  const band = line(legs, { stroke: 'hover', thick: size + 6 });
  const middle = { x: room.x + room.width - (columns * pitch.x) / 2, y: bottom - (rows * pitch.y) / 2 };
  const textStyle = { size: 15, ink: 'ink', isBold: true, align: 'middle' } as const;
  const badge = around(middle, widthOf(`${formatNumber(length)} more`, textStyle) + 16, 24);
  const isCovered = ({ x, y }: Point): boolean =>
    length > capacity &&
    Math.abs(x - middle.x) < (badge.width + widest) / 2 &&
    Math.abs(y - middle.y) < (badge.height + size) / 2;
  const uncovered = all.filter((place) => !isCovered(place));
  // A badge alone would only repeat the length.
  if (uncovered.length === 0 && length > capacity) return heapMarks(queue, room, false);
  const headCount = length > capacity ? Math.ceil(uncovered.length / 2) : length;
  const shown = [
    ...oldest.slice(0, headCount),
    ...(headCount < uncovered.length && length > capacity ? newest.slice(headCount - uncovered.length) : []),
  ];
  const free = uncovered.slice(shown.length).flatMap(({ x, y }) => [x, y]);
  const items = shown.map((item, i) =>
    group(
      item.id,
      uncovered[i] ?? middle,
      item.look === 'wrong' && item.text === ''
        ? [disc(ORIGIN, size / 2, { fill: 'bad' })]
        : itemMarks(item, size, pitch.x - 2),
    ),
  );
  const more =
    length > capacity && badge.width <= room.width + 16
      ? [
          box(badge, 8, { fill: 'panel' }),
          text(`${formatNumber(length - shown.length)} more`, middle, textStyle),
        ]
      : [];
  return [band, { is: 'dots', places: free, radius: 1.5, fill: 'link' }, ...items, ...more];
}

/** Draws a queue in little height as a heap of dots, shrunk to fit. Requests that still do not fit get no dot. */
export function heapMarks({ length, oldest }: Queue, room: Box, isFailing: boolean): Mark[] {
  const capacityAt = (pitch: number): number =>
    Math.floor(room.width / pitch) * Math.floor(room.height / pitch);
  const pitch = [18, 14, 12, 10].find((one) => capacityAt(one) >= length) ?? 8;
  const rows = Math.floor(room.height / pitch);
  const dots = Array.from({ length: Math.min(length, capacityAt(pitch)) }, (_, i) => {
    const at = {
      x: room.x + room.width - (Math.floor(i / rows) + 0.5) * pitch,
      y: room.y + room.height / 2 + ((i % rows) + 0.5 - rows / 2) * pitch,
    };
    return disc(at, pitch * 0.4, { fill: isFailing ? 'bad' : inkOf({ look: 'asks', who: oldest[i]?.who }) });
  });
  return [box(room, 8, { fill: 'hover', tint: 0.7 }), ...dots];
}
