/** The loaded rows of the event log: the visible ones, and newer ones buffered while the user reads. Pure. */
import type { TraceRow } from '../../../protocol/messages';

/** The number of rows per request. */
export const PAGE_SIZE = 80;
/** The number of rows that are kept while the user has not scrolled. */
const MAX_LIVE_ROWS = 240;

export interface LogRows {
  /** The visible rows, newest first and without a gap. */
  shown: readonly TraceRow[];
  /** Newer rows, buffered until the user returns to the top. */
  buffered: readonly TraceRow[];
  /** Rows are missing between the waiting and the visible ones, because too many came at once. */
  hasGap: boolean;
  /** The rows of all events up to this number have been requested. */
  upToEvent: number;
  /** The trace has no older rows. */
  isComplete: boolean;
}

export const NO_ROWS: LogRows = { shown: [], buffered: [], hasGap: false, upToEvent: -1, isComplete: true };

/** The first rows of an empty log. */
export function firstRows(rows: readonly TraceRow[], upTo: number): LogRows {
  return {
    shown: rows,
    buffered: [],
    hasGap: false,
    upToEvent: newestEvent(rows, upTo),
    isComplete: rows.length < PAGE_SIZE,
  };
}

/**
 * Adds newly fetched rows, which cover the events up to `upTo`.
 * @param isReading buffers the rows instead of showing them, because the user is reading
 */
export function withNewer(
  log: LogRows,
  rows: readonly TraceRow[],
  upTo: number,
  isReading: boolean,
): LogRows {
  const overflow = rows.length >= PAGE_SIZE;
  const bufferedRows = overflow ? rows : [...rows, ...log.buffered];
  const updated = {
    ...log,
    buffered: bufferedRows,
    hasGap: log.hasGap || overflow,
    upToEvent: newestEvent(rows, upTo),
  };
  return isReading ? updated : flushBuffer(updated);
}

/** Moves the buffered rows into the visible list. */
export function flushBuffer(log: LogRows): LogRows {
  const { buffered: bufferedRows, hasGap: gap } = log;
  if (bufferedRows.length === 0) return log;
  if (gap) return { ...log, shown: bufferedRows, buffered: [], hasGap: false, isComplete: false };
  const shown = [...bufferedRows, ...log.shown];
  const isTruncated = shown.length > MAX_LIVE_ROWS;
  return {
    ...log,
    shown: isTruncated ? shown.slice(0, MAX_LIVE_ROWS) : shown,
    buffered: [],
    isComplete: log.isComplete && !isTruncated,
  };
}

/** Discards the buffered rows. The run was rewound, so they now lie in the future. */
export function withoutBuffer(log: LogRows): LogRows {
  return { ...log, buffered: [], hasGap: false, upToEvent: newestEvent(log.shown, -1) };
}

/** Adds older rows. */
export function withOlder(log: LogRows, rows: readonly TraceRow[]): LogRows {
  return { ...log, shown: [...log.shown, ...rows], isComplete: rows.length < PAGE_SIZE };
}

/** True if the loaded rows cover the position of the run after this number of events. */
export function coversPosition(log: LogRows, events: number): boolean {
  const oldest = log.shown[log.shown.length - 1];
  return events <= log.upToEvent && (log.isComplete || (oldest !== undefined && oldest.event <= events));
}

/** A label with the number of buffered rows; empty for none. */
export function bufferLabel({ buffered: bufferedRows, hasGap: gap }: LogRows): string {
  if (bufferedRows.length === 0) return '';
  return gap ? `${PAGE_SIZE}+ newer` : `${bufferedRows.length} newer`;
}

/**
 * The rows with keys that do not change when other rows are added or removed. A key is the number of the event and
 * the position within it.
 */
export function withKeys(rows: readonly TraceRow[]): { row: TraceRow; key: string }[] {
  const countByEvent = new Map<number, number>();
  return rows
    .toReversed()
    .map((row) => {
      const index = countByEvent.get(row.event) ?? 0;
      countByEvent.set(row.event, index + 1);
      return { row, key: `${row.event}.${index}` };
    })
    .reverse();
}

/** The number of the newest known event. */
export function newestEvent(rows: readonly TraceRow[], upTo: number): number {
  return Math.max(upTo, rows[0]?.event ?? upTo);
}
