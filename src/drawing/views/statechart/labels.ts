/** Builds the label of an arrow in several forms of different widths, from which the layout picks one that fits. */
import { spell } from '../../../scenario/text/wording';
import type { ChartArrow } from './arrows';
import { edgeKey } from './arrows';

/** Returns the width of a text in pixels at a font size. */
export type Measure = (text: string, sizePx: number) => number;

/** One line of a label. */
export interface LabelRow {
  text: string;
  /** The keys of the edges that the row names; none for a heading. */
  keys: readonly string[];
  /** The row names the source of the arrow ("from any state"), not an event. */
  caption: boolean;
  /** The distance of the text from the left edge of the label. */
  indentPx: number;
  /** The x offset of the icon that shows a rejecting guard; null without a guard. */
  markPx: number | null;
  /** The width of the row, including the icon. */
  w: number;
  /** The row continues the line of the first row. */
  isInline?: boolean;
}

/** A label with its size. */
export interface LabelForm {
  rows: readonly LabelRow[];
  w: number;
  h: number;
}

export const LABEL_PX = 12;
export const ROW_PX = 15;
/** The width of the icon that shows a rejecting guard. */
export const MARK_PX = 13;
export const PAD_PX = 3;

/** In a narrow form, wider text wraps to two rows. */
const NARROW_PX = 90;
const INDENT_PX = 8;

const FROM_ANYWHERE = 'from any state';

function formOf(rows: readonly LabelRow[]): LabelForm {
  return {
    rows,
    w: Math.max(...rows.map(({ w }) => w)) + 2 * PAD_PX,
    h: rows.filter(({ isInline }) => !isInline).length * ROW_PX + 2,
  };
}

/** All forms of a label: first all in one line, then a line for each text, then narrower ones. */
export function labelForms(arrow: ChartArrow, measure: Measure, marksGuards: boolean): LabelForm[] {
  const width: WidthOf = (text) => Math.ceil(measure(text, LABEL_PX));
  const rowsWithin = (px: number): LabelRow[] => [
    ...captionOf(arrow, width),
    ...descriptionRows(arrow, width, px).map((row) =>
      marksGuards ? row : rowOf(row.text, row.keys, width, row.indentPx, null),
    ),
  ];
  const whole = rowsWithin(Infinity);
  const inline: LabelRow[] = [];
  for (const [index, { text, keys, caption }] of whole.entries()) {
    const indentPx = index === 0 ? 0 : (inline.at(-1)?.w ?? 0) + 4;
    const joined = index === 0 || whole[index - 1]?.caption ? text : `or ${text}`;
    // A line has one icon, at its end, so that its words stand together.
    const isMarked = index === whole.length - 1 && whole.some(({ markPx }) => markPx !== null);
    const row = rowOf(joined, keys, width, indentPx, isMarked ? indentPx + width(joined) + 2 : null);
    inline.push({ ...row, caption, isInline: index > 0 });
  }
  const forms = [inline, whole, rowsWithin(NARROW_PX), rowsWithin(0)].map(formOf);
  return forms.filter(({ w }, index) => w < (forms[index - 1]?.w ?? Infinity));
}

type WidthOf = (text: string) => number;

function rowOf(
  text: string,
  keys: readonly string[],
  width: WidthOf,
  indentPx: number,
  markPx: number | null,
): LabelRow {
  const w = Math.max(indentPx + width(text), markPx === null ? 0 : markPx + MARK_PX - 2);
  return { text, keys, caption: false, indentPx, markPx, w };
}

/** Rows from the edges' descriptions (`says`). Edges with the same description share their rows. */
function descriptionRows({ edges }: ChartArrow, width: WidthOf, maxWidthPx: number): LabelRow[] {
  const texts = [...new Set(edges.map(edgeText))];
  return texts.flatMap((text) => {
    const own = edges.filter((edge) => edgeText(edge) === text);
    const rows = width(text) > maxWidthPx ? splitInTwo(text, width) : [text];
    return rows.map((row, i) => {
      const indentPx = i > 0 && texts.length > 1 ? INDENT_PX : 0;
      const isMarked = i === rows.length - 1 && own.some(({ guard }) => guard !== '');
      return rowOf(row, own.map(edgeKey), width, indentPx, isMarked ? indentPx + width(row) + 2 : null);
    });
  });
}

/** A text in two rows of about the same width. */
function splitInTwo(text: string, width: WidthOf): string[] {
  const widest = (rows: string[]): number => Math.max(...rows.map(width));
  return [...text.matchAll(/ /g)]
    .map(({ index }) => [text.slice(0, index), text.slice(index + 1)])
    .reduce((best, rows) => (widest(rows) < widest(best) ? rows : best), [text]);
}

/** The description of an edge, else `event [guard]` in words. */
export function edgeText({ says, event, guard }: ChartArrow['edges'][number]): string {
  return says ?? spell(guard === '' ? event : `${event} [${guard}]`);
}

function captionOf({ kind }: ChartArrow, width: WidthOf): LabelRow[] {
  if (kind !== 'anywhere') return [];
  return [{ ...rowOf(FROM_ANYWHERE, [], width, 0, null), caption: true }];
}
