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
  /** The form without guards. */
  short: boolean;
}

export const LABEL_PX = 12;
export const ROW_PX = 15;
/** The width of the icon that shows a rejecting guard. */
export const MARK_PX = 13;
export const PAD_PX = 3;

/** Wider text wraps to two rows. Otherwise only a corner of the label would be near a slanting arrow. */
const WIDE_PX = 124;
const NARROW_PX = 90;
const INDENT_PX = 8;

const FROM_ANYWHERE = 'from any state';
const GUARD_LEFT_OUT = ' […]';

/** All forms of an arrow's label, the widest first. */
export function labelForms(arrow: ChartArrow, measure: Measure): LabelForm[] {
  const width: WidthOf = (text) => Math.ceil(measure(text, LABEL_PX));
  const hasDescriptions = arrow.edges.every(({ says }) => says !== undefined);
  const forms = hasDescriptions
    ? [descriptionRows(arrow, width, WIDE_PX), descriptionRows(arrow, width, NARROW_PX)]
    : [inlineGuardRows(arrow, width)];
  if (!hasDescriptions && arrow.edges.some(({ guard }) => guard !== ''))
    forms.push(stackedGuardRows(arrow, width), eventOnlyRows(arrow, width));
  return forms.map((own, index) => formOf([...captionOf(arrow, width), ...own], index === 2));
}

function formOf(rows: readonly LabelRow[], short: boolean): LabelForm {
  return {
    rows,
    short,
    w: Math.max(...rows.map(({ w }) => w)) + 2 * PAD_PX,
    h: rows.filter(({ isInline }) => !isInline).length * ROW_PX + 2,
  };
}

/** The forms for a drawing of little height: first all in one line, then a line for each text, then narrower ones. */
export function compactLabelForms(arrow: ChartArrow, measure: Measure, marksGuards: boolean): LabelForm[] {
  if (arrow.edges.some(({ says }) => says === undefined)) return labelForms(arrow, measure);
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
  const forms = [inline, whole, rowsWithin(NARROW_PX), rowsWithin(0)].map((rows) => formOf(rows, false));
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
  const texts = [...new Set(edges.map(({ says = '' }) => says))];
  return texts.flatMap((text) => {
    const own = edges.filter(({ says }) => says === text);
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

/** `event [guard]` in words, for an edge that has no description. */
export function triggerText({ event, guard }: ChartArrow['edges'][number]): string {
  return spell(guard === '' ? event : `${event} [${guard}]`);
}

/** Each row is `event [guard]`. */
function inlineGuardRows(arrow: ChartArrow, width: WidthOf): LabelRow[] {
  const rows = new Map<string, string[]>();
  for (const edge of arrow.edges) {
    const text = triggerText(edge);
    rows.set(text, [...(rows.get(text) ?? []), edgeKey(edge)]);
  }
  return [...rows].map(([text, keys]) =>
    rowOf(text, keys, width, 0, text.endsWith(']') ? width(text) + 2 : null),
  );
}

/** The event is in the first row, and its guards are below it. */
function stackedGuardRows(arrow: ChartArrow, width: WidthOf): LabelRow[] {
  return eventsOf(arrow).flatMap(({ event, edges }) => {
    const unguarded = edges.filter(({ guard }) => guard === '');
    const guarded = edges.filter(({ guard }) => guard !== '');
    return [
      rowOf(spell(event), unguarded.map(edgeKey), width, 0, null),
      ...guarded.map((edge) => rowOf(`[${spell(edge.guard)}]`, [edgeKey(edge)], width, MARK_PX, 0)),
    ];
  });
}

/** Only the event is shown, with dots in place of its guards. */
function eventOnlyRows(arrow: ChartArrow, width: WidthOf): LabelRow[] {
  return eventsOf(arrow).map(({ event, edges }) => {
    const guarded = edges.some(({ guard }) => guard !== '');
    const text = spell(event) + (guarded ? GUARD_LEFT_OUT : '');
    return rowOf(text, edges.map(edgeKey), width, 0, guarded ? width(spell(event)) + 4 : null);
  });
}

/** The text of a row while it shows the rejection icon, which replaces the ellipsis. */
export function textBesideMark(text: string): string {
  return text.endsWith(GUARD_LEFT_OUT) ? text.slice(0, -GUARD_LEFT_OUT.length) : text;
}

function captionOf({ kind }: ChartArrow, width: WidthOf): LabelRow[] {
  if (kind !== 'anywhere') return [];
  return [{ ...rowOf(FROM_ANYWHERE, [], width, 0, null), caption: true }];
}

function eventsOf({ edges }: ChartArrow): { event: string; edges: ChartArrow['edges'] }[] {
  return [...new Set(edges.map(({ event }) => event))].map((event) => ({
    event,
    edges: edges.filter((edge) => edge.event === event),
  }));
}
