/** Draws a labelled icon of a database's data model: tables, documents, key-value pairs or wide rows. */
import type { WidgetData } from '../renderers';
import { box, type Mark } from '../marks';
import { fitText } from '../text';

type DataModel = NonNullable<WidgetData<'coins'>['shape']>;
/** One rectangle of the icon. Keys are highlighted. */
type Cell = readonly [x: number, row: number, width: number, isKey?: true];

const ROWS = [0, 1, 2];
const DATA_MODELS: Readonly<Record<DataModel, { words: string[]; cells: Cell[] }>> = {
  table: {
    words: ['rows in tables', 'tables'],
    cells: ROWS.flatMap((row) =>
      [0, 19, 38].map((x): Cell => (row === 0 ? [x, row, 17, true] : [x, row, 17])),
    ),
  },
  document: {
    words: ['nested documents', 'documents'],
    cells: [
      [0, 0, 26, true],
      [10, 1, 36],
      [20, 2, 35],
    ],
  },
  pairs: {
    words: ['a value for each key', 'values'],
    cells: ROWS.flatMap((row): Cell[] => [
      [0, row, 12, true],
      [20, row, 35],
    ]),
  },
  row: {
    words: ['rows of any width', 'wide rows'],
    cells: [6, 2, 4].flatMap((count, row): Cell[] => [
      [0, row, 8, true],
      ...Array.from({ length: count }, (_, i): Cell => [10 + 8 * i, row, 6]),
    ]),
  },
};

export const DATA_MODEL_HEIGHT = 32;

export function dataModelMarks(shape: DataModel, width: number): Mark[] {
  const { words, cells } = DATA_MODELS[shape];
  return [
    ...cells.map(([x, row, cellWidth, isKey]) =>
      box({ x, y: row * 8, width: cellWidth, height: 6 }, 1.5, { fill: isKey ? 'ink' : 'link' }),
    ),
    ...fitText(words, { x: 66, y: 11 }, width - 66),
  ];
}
