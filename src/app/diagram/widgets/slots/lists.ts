/** Draws lists of items for the `slots` widget, stacked vertically, each under its heading. */
import type { Box } from '../../canvas/geometry';
import { formatNumber } from '../../../../ui/format';
import type { WidgetData } from '../renderers';
import { group, line, type Mark, type TextStyle } from '../marks';
import { itemMarks, itemWidth } from '../signs';
import { widthOf } from '../../../../ui/text-width';
import { fitText, STRESS_INK } from '../text';

type List = NonNullable<WidgetData<'slots'>['lists']>[number];

const HEADING = 26;
const GAP = 5;
/** The width reserved for the count of omitted items. */
const OVERFLOW_WIDTH = 44;

/** Wraps the items into rows, and returns the centre and row of each. */
function flow({ items }: List, size: number, width: number): { x: number; row: number }[] {
  let [x, row] = [0, 0];
  return items.map((item) => {
    const wide = itemWidth(item, size);
    if (x > 0 && x + wide > width) [x, row] = [0, row + 1];
    x += wide + GAP;
    return { x: x - GAP - wide / 2, row };
  });
}

/** Picks `count` items. Unlabelled items represent proportions, so they are sampled evenly from the whole list. */
function selectItems({ items }: List, count: number): List['items'] {
  if (items.some(({ text }) => text !== '')) return items.slice(0, count);
  return Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)] ?? []).flat();
}

function listMarks(list: List, size: number, rows: number, { x, y, width }: Box): Mark[] {
  const { title, note = '', stress = 'calm', items } = list;
  const textStyle: TextStyle = { size: width > 360 ? 17 : 15, isBold: true, ink: STRESS_INK[stress] };
  const fits = flow(list, size, width).every(({ row }) => row < rows);
  const places = flow(list, size, fits ? width : width - OVERFLOW_WIDTH).filter(({ row }) => row < rows);
  const middleOf = (row: number): number => y + HEADING + row * (size + GAP) + size / 2;
  const beside = widthOf(title, textStyle) + 8;
  const more = { x: x + width - OVERFLOW_WIDTH + 4, y: middleOf(rows - 1) };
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
    ...fitText([note], { x: x + beside, y: y + 11 }, width - beside, { size: width > 360 ? 15 : 13 }),
    ...selectItems(list, places.length).map((item, i) => {
      const { x: left = 0, row = 0 } = places[i] ?? {};
      return group(`${y} ${i}`, { x: x + left, y: middleOf(row) }, itemMarks(item, size, width));
    }),
    ...(fits || rows === 0
      ? []
      : fitText([`+ ${formatNumber(items.length - places.length)}`], more, OVERFLOW_WIDTH - 4)),
  ];
}

export function listsMarks(all: readonly List[], room: Box): Mark[] {
  const lists = all.slice(0, Math.floor(room.height / HEADING));
  const rowsAt = (size: number): number[] =>
    lists.map((list) => (flow(list, size, room.width).at(-1)?.row ?? -1) + 1);
  const heightOf = (rows: readonly number[], size: number): number =>
    rows.reduce((sum, count) => sum + HEADING + count * (size + GAP), 0);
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
