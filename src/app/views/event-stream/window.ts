/** Computes the visible events of a stream and the positions of their rows. Pure. */

export const ROW_H = 28;
/** The number of additional rows before and after the visible ones. */
const OVERSCAN_ROWS = 8;
/** The first row is always a multiple of this number, so that scrolling does not cause a request for every row. */
const FIRST_ROW_STEP = 8;

/** The upper edge of an event's row, in pixels. */
export function topOf(version: number): number {
  return (version - 1) * ROW_H;
}

/** The id of an event's row in the document. */
export function rowId(version: number): string {
  return `event-${version}`;
}

/** The first event and the number of events to show, with a few more around the visible ones. */
export function windowAt(scrollPx: number, heightPx: number): { from: number; count: number } {
  const first = Math.floor(scrollPx / ROW_H) + 1 - OVERSCAN_ROWS;
  const from = Math.max(1, Math.floor(first / FIRST_ROW_STEP) * FIRST_ROW_STEP);
  return { from, count: Math.ceil(heightPx / ROW_H) + 2 * OVERSCAN_ROWS + FIRST_ROW_STEP };
}

/** The scroll position at which an event becomes visible; null when it is visible already. */
export function scrollTopToReveal(version: number, scrollPx: number, heightPx: number): number | null {
  const top = topOf(Math.max(1, version));
  if (top < scrollPx) return top;
  return top + ROW_H > scrollPx + heightPx ? top + ROW_H - heightPx : null;
}

/** The version to which a key moves the selection; null for other keys. */
export function versionByKey(key: string, version: number, last: number, pageRows: number): number | null {
  const to = KEY_MOVES[key]?.(version, last, Math.max(1, pageRows));
  return to === undefined ? null : Math.min(last, Math.max(0, to));
}

const KEY_MOVES: Readonly<Record<string, (version: number, last: number, rows: number) => number>> = {
  ArrowUp: (version) => version - 1,
  ArrowDown: (version) => version + 1,
  PageUp: (version, _last, rows) => version - rows,
  PageDown: (version, _last, rows) => version + rows,
  Home: () => 0,
  End: (_version, last) => last,
};
