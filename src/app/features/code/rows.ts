/** Lays a line out in rows of a monospaced grid: its code, wrapped if need be, and the values below their operands. */
import type { Values } from '../../../run/shared/listing';
import type { CodeLine } from '../../../scenario/lab/story';
import type { PanelLine, Remark } from './lines';

/** The last value, and before it those of a loop's earlier rounds that there is room for. */
export interface ValueLabel {
  earlier: string;
  last: string;
  /** All values in full. */
  title: string;
}

export interface Row {
  /** The columns of the line's text that the row shows, and the spaces before them; null in a row of values. */
  code: { from: number; to: number; indent: number } | null;
  labels: (ValueLabel & { column: number })[];
  /** The first free column. */
  end: number;
  hasRemark: boolean;
}

export const DECIDED_TAG = 'decided';
/** The room for earlier values. Operands share their row. */
const EARLIER_COLUMNS = { operand: 16, result: 36 };
const VALUE_COLUMNS = 40;
/** A parameter's value is cut to fit right of its name, but not below this width. */
const MIN_PARAMETER_COLUMNS = 12;
const HANGING_INDENT = 4;
const GAP = 2;

export function valueLabel(
  values: Values,
  columns: number,
  of: keyof typeof EARLIER_COLUMNS = 'operand',
): ValueLabel {
  const full = values.at(-1) ?? '';
  const room = Math.min(columns, VALUE_COLUMNS);
  const last = full.length > room ? `${full.slice(0, room - 1)}…` : full;
  const before = values.some((value) => value !== full) ? values.slice(0, -1) : [];
  const earlierRoom = Math.min(EARLIER_COLUMNS[of], columns - last.length);
  const choices = before.map((_, skip) => `${skip > 0 ? '… ' : ''}${before.slice(skip).join(', ')}, `);
  const earlier = choices.find(({ length }) => length <= earlierRoom) ?? '';
  return { earlier, last, title: values.join(', ') };
}

/** The result of a remark, and the columns that the whole remark takes. */
export function measureRemark(remark: Remark, columns: number): { result: ValueLabel; width: number } {
  const count = remark.count === '' ? 0 : remark.count.length + (remark.values.length > 0 ? ': '.length : 0);
  const others = count + (remark.isTagged ? DECIDED_TAG.length + GAP : 0);
  const result = valueLabel(remark.values, columns - others, 'result');
  return { result, width: Math.max(remark.reserve, others + result.earlier.length + result.last.length) };
}

/** Breaks after a space where it can. */
function wrap(text: string, columns: number): NonNullable<Row['code']>[] {
  const ownIndent = Math.max(0, text.search(/\S/));
  const hanging = Math.min(ownIndent + HANGING_INDENT, Math.floor(columns / 2));
  const pieces = [];
  let [from, indent] = [0, 0];
  while (text.length - from > columns - indent) {
    const limit = from + columns - indent;
    const space = text.lastIndexOf(' ', limit - 1);
    const to = space > Math.max(from, ownIndent) ? space + 1 : limit;
    pieces.push({ from, to, indent });
    [from, indent] = [to, hanging];
  }
  return [...pieces, { from, to: text.length, indent }];
}

const emptyRow = (): Row => ({ code: null, labels: [], end: 0, hasRemark: false });

/**
 * A value is centred below its operand. It moves right for its neighbour, or down when that would leave the operand.
 * That of a parameter starts below its name.
 */
function valueRows(operands: PanelLine['operands'], columns: number, areParameters: boolean): Row[] {
  const rows: Row[] = [];
  for (const { from, to, values } of operands.toSorted((a, b) => a.from - b.from)) {
    const room = areParameters ? Math.max(columns - from, MIN_PARAMETER_COLUMNS) : columns;
    const label = valueLabel(values, room);
    const width = label.earlier.length + label.last.length;
    const wanted = areParameters ? from : Math.floor((from + to - width) / 2);
    const earliest = Math.max(0, Math.min(wanted, columns - width));
    const latest = Math.min(areParameters ? from : to - 1, columns - width);
    const row = rows.find(({ end }) => end + GAP <= latest) ?? emptyRow();
    if (row.end === 0) rows.push(row);
    const column = row.end === 0 ? earliest : Math.max(earliest, row.end + GAP);
    row.labels.push({ ...label, column });
    row.end = column + width;
  }
  return rows;
}

export function rowsOf({ text, tone, operands, remark }: PanelLine, columns: number): Row[] {
  // Only the signature has values without being a statement.
  const areParameters = tone === 'plain';
  const rows = wrap(text, columns).flatMap((code) => {
    const shift = code.indent - code.from;
    const here = operands
      .filter(({ from }) => from >= code.from && from < code.to)
      .map(({ from, to, values }) => ({ from: from + shift, to: Math.min(to, code.to) + shift, values }));
    return [{ ...emptyRow(), code, end: code.to + shift }, ...valueRows(here, columns, areParameters)];
  });
  if (remark) {
    const last = rows.at(-1) ?? emptyRow();
    const gap = last.code ? 0 : GAP;
    if (last.end + gap + measureRemark(remark, columns).width <= columns) last.hasRemark = true;
    else rows.push({ ...emptyRow(), hasRemark: true });
  }
  return rows;
}

/** A run of characters that look alike. */
export interface Piece {
  text: string;
  /** The kind of its token, which gives its colour. */
  kind: string | null;
  isSkipped: boolean;
  isOperand: boolean;
}

/** Cuts the tokens between two columns wherever an operand or a skipped part begins or ends. */
export function piecesOf(
  tokens: CodeLine,
  { skipped, operands }: Pick<PanelLine, 'skipped' | 'operands'>,
  range: { from: number; to: number },
): Piece[] {
  const edges = [range.from, range.to, ...skipped.flat(), ...operands.flatMap(({ from, to }) => [from, to])];
  let next = 0;
  return tokens.flatMap((token) => {
    const [text, kind] = typeof token === 'string' ? [token, null] : token;
    const start = next;
    next += text.length;
    const cuts = [...new Set([start, ...edges.filter((at) => at > start && at < next)])].sort(
      (a, b) => a - b,
    );
    return cuts.flatMap((at, index) => {
      if (at < range.from || at >= range.to) return [];
      return {
        text: text.slice(at - start, (cuts.at(index + 1) ?? next) - start),
        kind,
        isSkipped: skipped.some(([from, to]) => from <= at && at < to),
        isOperand: operands.some(({ from, to }) => from <= at && at < to),
      };
    });
  });
}
