/** Draws lists of items for the `slots` widget, stacked vertically, each under its heading. */
import type { Box } from '../../geometry';
import { formatNumber } from '../../text/format';
import type { WidgetData } from '../renderers';
import { group, line, type Mark, type TextStyle } from '../marks';
import { itemMarks, itemWidth } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText, STRESS_INK } from '../text';

type List = NonNullable<WidgetData<'slots'>['lists']>[number];

const HEADING_HEIGHT = 26;
const GAP = 5;
/** The width reserved for the count of omitted items. */
const OVERFLOW_WIDTH = 44;

/** Wraps the items into rows, and returns the centre and row of each. */
function wrapItems({ items }: List, size: number, width: number): { x: number; row: number }[] {
  let [x, row] = [0, 0];
  return items.map((item) => {
    const ownWidth = itemWidth(item, size);
    if (x > 0 && x + ownWidth > width) [x, row] = [0, row + 1];
    x += ownWidth + GAP;
    return { x: x - GAP - ownWidth / 2, row };
  });
}

/** Picks `count` items. Unlabelled items represent proportions, so they are sampled evenly from the whole list. */
function selectItems({ items }: List, count: number): List['items'] {
  if (items.some(({ text }) => text !== '')) return items.slice(0, count);
  return Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)] ?? []).flat();
}

function listMarks(list: List, size: number, rows: number, { x, y, width }: Box): Mark[] {
  const { title, note = '', stress = 'calm', items, total = items.length } = list;
  const textStyle: TextStyle = { size: width > 360 ? 17 : 15, isBold: true, ink: STRESS_INK[stress] };
  const fits = total === items.length && wrapItems(list, size, width).every(({ row }) => row < rows);
  const positions = wrapItems(list, size, fits ? width : width - OVERFLOW_WIDTH).filter(
    ({ row }) => row < rows,
  );
  const middleOf = (row: number): number => y + HEADING_HEIGHT + row * (size + GAP) + size / 2;
  const noteOffset = widthOf(title, textStyle) + 8;
  const overflowAt = { x: x + width - OVERFLOW_WIDTH + 4, y: middleOf(rows - 1) };
  return [
    ...(list.isCut
      ? [
          line(
            [
              [x, y - 6],
              [x + width, y - 6],
            ],
            { stroke: textStyle.ink, thick: 2, dash: [8, 5] },
          ),
        ]
      : []),
    ...fitText([title], { x, y: y + 10 }, width, textStyle),
    ...fitText([note], { x: x + noteOffset, y: y + 11 }, width - noteOffset, { size: width > 360 ? 15 : 13 }),
    ...selectItems(list, positions.length).map((item, i) => {
      const { x: left = 0, row = 0 } = positions[i] ?? {};
      return group(`${y} ${i}`, { x: x + left, y: middleOf(row) }, itemMarks(item, size, width));
    }),
    ...(fits || rows === 0
      ? []
      : fitText([`+ ${formatNumber(total - positions.length)}`], overflowAt, OVERFLOW_WIDTH - 4)),
  ];
}

export function listsMarks(allLists: readonly List[], room: Box): Mark[] {
  const lists = allLists.slice(0, Math.floor(room.height / HEADING_HEIGHT));
  const rowsAt = (size: number): number[] =>
    lists.map((list) => (wrapItems(list, size, room.width).at(-1)?.row ?? -1) + 1);
  const heightOf = (rows: readonly number[], size: number): number =>
    rows.reduce((sum, count) => sum + HEADING_HEIGHT + count * (size + GAP), 0);
  const size =
    [28, 24].find((one) => heightOf(rowsAt(one), one) + 8 * (lists.length - 1) <= room.height) ?? 20;
  const rows = rowsAt(size);
  while (heightOf(rows, size) > room.height)
    rows[rows.lastIndexOf(Math.max(...rows))] = Math.max(...rows) - 1;
  const spare = lists.length > 1 ? Math.min(60, (room.height - heightOf(rows, size)) / lists.length) : 0;
  return lists.flatMap((list, i) => {
    const y = room.y + heightOf(rows.slice(0, i), size) + (i + 0.5) * spare;
    return listMarks(list, size, rows[i] ?? 0, { ...room, y });
  });
}
