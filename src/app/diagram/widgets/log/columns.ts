/** The columns that the logs of a group share, and their width. Pure. */
import { widthOf } from '../../../../ui/text-width';

/** The positions from `from` to `to`. More than one are a fold. */
export interface Column {
  from: number;
  to: number;
}

/** More columns with words are not read any more. */
export const MOST_COLUMNS = 14;
/** A position that is kept comes with so many others on each side, at most. */
export const AROUND = 2;

export function isFold({ from, to }: Column): boolean {
  return to > from;
}

export interface Window {
  /** The end of the longest log. */
  last: number;
  /** The columns end here, and fold what is newer. */
  end: number;
  /** Positions that stay in sight, the most important first. */
  keep: readonly number[];
}

/** At most `room` columns: the end, what is kept, and then as much as fits before the end. The rest is folded. */
export function columnsFor({ last, end, keep }: Window, room: number): Column[] {
  if (last <= room) return Array.from({ length: last }, (_, i) => ({ from: i + 1, to: i + 1 }));
  let shown: number[] = [];
  const add = (at: number, foldsStart = true): void => {
    if (at < 1 || at > last || shown.includes(at)) return;
    const more = [...shown, at].sort((a, b) => a - b);
    if (withFolds(more, foldsStart ? 1 : Math.min(...more), last).length <= room) shown = more;
  };
  // Where room is short, the numbers above the columns tell that the logs begin earlier.
  for (const at of [end, ...keep]) add(at, false);
  add(end - 1);
  for (const at of keep) add(at + 1);
  add(end - 2);
  for (const at of keep) add(at - 1);
  for (let back = 3; back < room; back++) if (shown.includes(end - back + 1)) add(end - back);
  const all = withFolds(shown, 1, last);
  return all.length <= room ? all : all.slice(1);
}

function withFolds(shown: readonly number[], first: number, last: number): Column[] {
  const columns: Column[] = [];
  let from = first;
  for (const at of shown) {
    if (at > from) columns.push({ from, to: at - 1 });
    columns.push({ from: at, to: at });
    from = at + 1;
  }
  return from <= last ? [...columns, { from, to: last }] : columns;
}

const LEAST_CELL = 40;
const CELL_STEP = 6;
/** Up to so many letters a text has the usual size, and beyond them the small one. */
export const SHORT_TEXT = 4;

/** The width of cells that hold all these texts, in pixels. It grows in steps, so that it seldom changes. */
export function cellWidthFor(texts: readonly string[]): number {
  const widest = Math.max(0, ...texts.map((text) => widthOf(text, { size: 12, isBold: true }))) + 1;
  return LEAST_CELL + CELL_STEP * Math.max(0, Math.ceil((widest - LEAST_CELL) / CELL_STEP));
}
