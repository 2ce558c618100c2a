/** Draws the `records` widget: rows of cells, with arrows between cells and frames around rows. */
import type { Size, Box } from '../../geometry';
import { arrowMarks } from '../arrows';
import { box, type Mark, type Paint, type TextStyle } from '../marks';
import type { WidgetData, WidgetRenderer } from '../renderers';
import { fitText } from '../text';

type Records = WidgetData<'records'>;
type Row = Records['rows'][number];
type Cell = Row[number] & Box;

const CAPTION_HEIGHT = 28;
const ROW_HEIGHT = { min: 22, max: 44 };
const GAP = 3;
const STYLES: Readonly<Record<Cell['look'], [Paint | null, TextStyle]>> = {
  key: [{ fill: 'acc' }, { ink: 'on-acc', isBold: true }],
  value: [{ fill: 'acc2' }, { ink: 'ink' }],
  absent: [{ stroke: 'line2', thick: 1, dash: [3, 3] }, {}],
  plain: [null, { ink: 'ink' }],
  node: [
    { fill: 'acc2', stroke: 'acc', thick: 2 },
    { ink: 'ink', isBold: true },
  ],
  pending: [
    { fill: 'warn2', stroke: 'warn', dash: [4, 3] },
    { ink: 'warn', isBold: true },
  ],
};

const spanOf = (cells: Row): number => cells.reduce((sum, { span }) => sum + span, 0);

function cellMarks(cell: Cell, size: number): Mark[] {
  const { text, look, x, y, width, height } = cell;
  const [paint, style] = STYLES[look];
  const at = { x: x + (paint ? width / 2 : 0), y: y + height / 2 };
  return [
    ...(paint ? [box(cell, look === 'node' ? height : 3, paint)] : []),
    ...fitText([text], at, width, { ...style, size, align: paint ? 'middle' : 'start' }),
  ];
}

function draw({ caption, rows, arrows = [], frames = [] }: Records, { width, height }: Size): Mark[] {
  const free = Math.max(0, height - CAPTION_HEIGHT);
  const count = Math.min(rows.length, Math.floor(free / ROW_HEIGHT.min));
  const pitch = Math.min(ROW_HEIGHT.max, free / count);
  const column = width / Math.max(...rows.map(spanOf));
  const cells = rows.slice(0, count).flatMap((row, i) =>
    row.map((cell, j): Cell => ({
      ...cell,
      x: spanOf(row.slice(0, j)) * column + 1,
      y: CAPTION_HEIGHT + i * pitch,
      width: cell.span * column - GAP,
      height: pitch - GAP,
    })),
  );
  return [
    ...fitText(caption, { x: 0, y: 9 }, width, { size: 15, isBold: true, ink: 'ink' }),
    ...frames.flatMap(([first, last]) => {
      const size = { width, height: (Math.min(count, last + 1) - first) * pitch - 2 * GAP };
      return first < count
        ? box({ x: 0, y: CAPTION_HEIGHT + first * pitch, ...size }, 10, { fill: 'acc2' })
        : [];
    }),
    ...arrows.flatMap((ends) => {
      const [from, to] = ends.map((end) => cells.find(({ text }) => text === end));
      if (!from || !to) return [];
      const start = { x: from.x + from.width, y: from.y + from.height / 2 };
      return arrowMarks(start, { x: to.x, y: to.y + to.height / 2 }, { text: '', look: 'asks' });
    }),
    ...cells.flatMap((cell) => cellMarks(cell, width >= 260 ? 15 : 12)),
  ];
}

export const drawer: WidgetRenderer<Records> = {
  widthNeeds: () => ({ least: 210, grows: 1 }),
  draw,
  describe: ({ caption, rows, arrows = [] }) => [
    `${caption[0] ?? ''}.`,
    ...rows.map((row) => row.flatMap(({ text }) => text || []).join(', ')),
    ...arrows.map((ends) => ends.join(' points to ')),
  ],
};
