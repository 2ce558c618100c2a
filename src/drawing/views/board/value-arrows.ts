/** Computes the arrows from the responses in a row of the board to the value of the row below. Pure. */
import { widthOf } from '../../text/text-width';
import { arrowMarks } from '../../widgets/arrows';
import { line, type Mark } from '../../widgets/marks';
import { pillSize, TWO_LINES_PX, type BoardLayout, type BoardTable } from './layout';

const ARROW_STYLE = { stroke: 'acc', thick: 2 } as const;

export function valueArrowMarks(
  { rows }: BoardTable,
  { nameW, valueW, left, top, cellW, cellH }: BoardLayout,
): Mark[] {
  return rows.flatMap(({ feeds, marks, of }, i) => {
    const next = rows.at(i + 1);
    const value = next?.values?.at(0);
    const xs = Array.from(marks.at(-1) ?? '').flatMap((letter, column) =>
      letter === feeds ? [left + (column + 0.5) * cellW] : [],
    );
    if (!value || next?.of !== of || xs.length === 0) return [];
    const rowBorderY = top + (i + 1) * cellH;
    const pillBottomY = rowBorderY - (cellH - pillSize(cellW, cellH).height) / 2;
    // The font size of a value grows with its column. A remark under the value moves it up.
    const size = Math.min(20, Math.max(15, valueW / 8.8));
    const isLifted = next?.inFull?.remark !== undefined && cellH >= TWO_LINES_PX;
    const corner = { x: left - 6, y: rowBorderY + cellH / 2 - (isLifted ? 9 : 0) };
    const tip = {
      x: Math.min(corner.x - 10, nameW + widthOf(value.text, { size, isBold: true }) + 21),
      y: corner.y,
    };
    return [
      ...xs.map((x) =>
        line(
          [
            [x, pillBottomY],
            [x, rowBorderY],
          ],
          ARROW_STYLE,
        ),
      ),
      line(
        [
          [Math.max(...xs), rowBorderY],
          [corner.x, rowBorderY],
          [corner.x, corner.y],
        ],
        ARROW_STYLE,
      ),
      ...arrowMarks(corner, tip, { text: '', look: 'asks' }, 0),
    ];
  });
}
