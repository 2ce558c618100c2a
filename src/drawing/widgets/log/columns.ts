/** Chooses the columns that the logs of a group share, and their width. Pure. */
import { widthOf } from '../../text/text-width';

/** The log positions from `from` to `to`. A column of several positions is a fold: its entries are collapsed. */
export interface Column {
  from: number;
  to: number;
}

/** More labelled columns than this are too many to read. */
export const MAX_COLUMNS = 14;
/** The maximum number of neighbours shown on each side of a kept position. */
export const MAX_NEIGHBOURS = 2;

export function isFold({ from, to }: Column): boolean {
  return to > from;
}

export interface LogWindow {
  /** The end of the longest log. */
  last: number;
  /** The last position that gets its own column. Newer ones are folded. */
  end: number;
  /** Positions that must stay visible, the most important first. */
  keep: readonly number[];
}

/** Chooses at most `maxColumns` columns: the end, the kept positions, then those before the end. The rest are folded. */
export function columnsFor({ last, end, keep }: LogWindow, maxColumns: number): Column[] {
  if (last <= maxColumns) return Array.from({ length: last }, (_, i) => ({ from: i + 1, to: i + 1 }));
  let shown: number[] = [];
  const add = (position: number, foldsStart = true): void => {
    if (position < 1 || position > last || shown.includes(position)) return;
    const candidate = [...shown, position].sort((a, b) => a - b);
    if (withFolds(candidate, foldsStart ? 1 : Math.min(...candidate), last).length <= maxColumns)
      shown = candidate;
  };
  // If space is short, omit the leading fold: the column numbers already show that the logs start earlier.
  for (const position of [end, ...keep]) add(position, false);
  add(end - 1);
  for (const position of keep) add(position + 1);
  add(end - 2);
  for (const position of keep) add(position - 1);
  for (let back = 3; back < maxColumns; back++) if (shown.includes(end - back + 1)) add(end - back);
  const all = withFolds(shown, 1, last);
  return all.length <= maxColumns ? all : all.slice(1);
}

function withFolds(shown: readonly number[], first: number, last: number): Column[] {
  const columns: Column[] = [];
  let from = first;
  for (const position of shown) {
    if (position > from) columns.push({ from, to: position - 1 });
    columns.push({ from: position, to: position });
    from = position + 1;
  }
  return from <= last ? [...columns, { from, to: last }] : columns;
}

const MIN_CELL_WIDTH = 40;
const CELL_STEP = 6;
/** Text of up to this many characters uses the normal font size, and longer text the small one. */
export const SHORT_TEXT = 4;

/** The width of cells that hold all these texts, in pixels. It grows in steps, so that it seldom changes. */
export function cellWidthFor(texts: readonly string[]): number {
  const widest = Math.max(0, ...texts.map((text) => widthOf(text, { size: 12, isBold: true }))) + 1;
  return MIN_CELL_WIDTH + CELL_STEP * Math.max(0, Math.ceil((widest - MIN_CELL_WIDTH) / CELL_STEP));
}
