/** The table form of the gates widget: the rows that an input was run against, with the matches highlighted. */
import type { Size } from '../../geometry';
import { widthOf } from '../../text/text-width';
import type { WidgetData } from '../renderers';
import { box, group, type Mark, type TextStyle } from '../marks';
import { fitText } from '../text';

type Table = NonNullable<WidgetData<'gates'>['table']>;

const TITLE_HEIGHT = 24;
const ROW = { least: 18, most: 46 };
const PAD = 12;
const ROW_STYLES = {
  none: [{ fill: 'hover' }, 'ink2'],
  found: [{ fill: 'acc2', stroke: 'acc', thick: 2 }, 'acc'],
  harm: [{ fill: 'bad2', stroke: 'bad', thick: 2 }, 'bad'],
  blocked: [{ fill: 'hover', stroke: 'ok', thick: 2 }, 'ok'],
} as const;

export function tableMarks({ title, empty, rows }: Table, { width, height }: Size): Mark[] {
  const top = height >= 100 ? TITLE_HEIGHT : 0;
  const shown = rows.slice(0, Math.max(0, Math.floor((height - top) / ROW.least)));
  const pitch = Math.min(ROW.most, (height - top) / Math.max(1, shown.length));
  const size = pitch >= 34 && width >= 600 ? 17 : pitch >= 26 && width >= 400 ? 15 : 13;
  const [textStyle, y] = [{ size, isBold: true } satisfies TextStyle, (pitch - 4) / 2];
  const widths = (shown[0]?.cells ?? []).map(
    (_, i) => Math.max(...shown.map(({ cells }) => widthOf(cells[i] ?? '', textStyle))) + width / 24,
  );
  const xOf = (column: number): number => widths.slice(0, column).reduce((sum, one) => sum + one, PAD);
  const drawn = shown.map(({ cells, says, state }, i) => {
    const [paint, ink] = ROW_STYLES[state ?? 'none'];
    return group(i, { x: 0, y: top + i * pitch }, [
      box({ x: 1, y: 0, width: width - 2, height: pitch - 4 }, 7, paint),
      ...cells.flatMap((cell, column) =>
        fitText([cell], { x: xOf(column), y }, width - PAD - xOf(column), {
          ...textStyle,
          ink: state ? 'ink' : 'ink2',
        }),
      ),
      ...fitText(says.split('|'), { x: width - PAD, y }, width - PAD - xOf(cells.length), {
        ...textStyle,
        ink,
        align: 'end',
      }),
    ]);
  });
  const why = fitText([empty], { x: width / 2, y: (top + height) / 2 }, width, { align: 'middle' });
  return [
    ...(top > 0 ? fitText([title], { x: 0, y: 8 }, width, { size: 15 }) : []),
    ...(rows.length > 0 ? drawn : why),
  ];
}
