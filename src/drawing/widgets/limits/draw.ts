/** Draws the `limits` widget: for each client a name, a reading, and the state of its rate limiter. */
import { widthOf } from '../../text/text-width';
import type { Size } from '../../geometry';
import { group, type Mark, type TextStyle } from '../marks';
import { noteMarks } from '../note';
import type { WidgetData, WidgetRenderer } from '../renderers';
import { fitText } from '../text';
import { stateMarks, type Row } from './state';

type Limits = WidgetData<'limits'>;

const LINE = 18;
const ROW = { least: 50, most: 92 };
const NAME_STYLE: TextStyle = { size: 15, ink: 'ink', isBold: true };

function rowMarks(row: Row, { width, height }: Size): Mark[] {
  const style: TextStyle = { align: 'end', ink: row.isNearLimit ? 'warn' : 'ink', isBold: row.isNearLimit };
  const body = { width: width - 4, height: height - LINE - 9 };
  return [
    ...fitText([row.name], { x: 0, y: 8 }, width, NAME_STYLE),
    ...fitText(row.reading, { x: width, y: 8 }, width - widthOf(row.name, NAME_STYLE) - 8, style),
    ...(body.height >= 8 ? [group(row.form, { x: 2, y: LINE + 2 }, stateMarks(row, body))] : []),
  ];
}

function draw({ note, rows, count, axis: [left, right] }: Limits, { width, height }: Size): Mark[] {
  const top = height >= 130 ? 26 : 0;
  const axisHeight = height >= 60 ? 14 : 0;
  const free = height - top - axisHeight;
  const moreHeight = top > 0 && count > Math.min(rows.length, free / ROW.least) ? LINE : 0;
  // The first is at the bottom, as among token buckets.
  const shown = rows.slice(0, Math.max(1, Math.floor((free - moreHeight) / ROW.least))).reverse();
  const pitch = Math.min(ROW.most, (free - moreHeight) / shown.length);
  const y = top + shown.length * pitch + 6;
  const axis = [
    ...fitText([left], { x: 0, y }, width - widthOf(right, {}) - 8),
    ...fitText([right], { x: width, y }, width, { align: 'end' }),
  ];
  return [
    ...(top > 0 ? noteMarks(note, { x: 0, y: 9 }, width) : []),
    ...shown.map((row, i) => group(i, { x: 0, y: top + i * pitch }, rowMarks(row, { width, height: pitch }))),
    ...(axisHeight > 0 ? axis : []),
    ...(moreHeight > 0 ? fitText([`and ${count - shown.length} more`], { x: 0, y: y + LINE }, width) : []),
  ];
}

export const drawer: WidgetRenderer<Limits> = {
  widthNeeds: () => ({ least: 170, grows: 1 }),
  draw,
  describe: ({ note, rows }) => [
    `${note.words[0] ?? ''}.`,
    ...rows.map(({ name, reading }) => `${name}: ${reading[0] ?? ''}.`),
  ],
};
