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
  waiting: readonly TraceRow[];
  /** Rows are missing between the waiting and the visible ones, because too many came at once. */
  gap: boolean;
  /** The rows of all events up to this number have been requested. */
  upTo: number;
  /** The trace has no older rows. */
  ended: boolean;
}

export const NO_ROWS: LogRows = { shown: [], waiting: [], gap: false, upTo: -1, ended: true };

/** The first rows of an empty log. */
export function firstRows(rows: readonly TraceRow[], upTo: number): LogRows {
  return {
    shown: rows,
    waiting: [],
    gap: false,
    upTo: newestEvent(rows, upTo),
    ended: rows.length < PAGE_SIZE,
  };
}

/**
 * Adds newly fetched rows, which cover the events up to `upTo`.
 * @param reading buffers the rows instead of showing them, because the user is reading
 */
export function withNewer(log: LogRows, rows: readonly TraceRow[], upTo: number, reading: boolean): LogRows {
  const overflow = rows.length >= PAGE_SIZE;
  const waiting = overflow ? rows : [...rows, ...log.waiting];
  const buffered = { ...log, waiting, gap: log.gap || overflow, upTo: newestEvent(rows, upTo) };
  return reading ? buffered : flushWaiting(buffered);
}

/** Moves the buffered rows into the visible list. */
export function flushWaiting(log: LogRows): LogRows {
  const { waiting, gap } = log;
  if (waiting.length === 0) return log;
  if (gap) return { ...log, shown: waiting, waiting: [], gap: false, ended: false };
  const shown = [...waiting, ...log.shown];
  const cut = shown.length > MAX_LIVE_ROWS;
  return {
    ...log,
    shown: cut ? shown.slice(0, MAX_LIVE_ROWS) : shown,
    waiting: [],
    ended: log.ended && !cut,
  };
}

/** Discards the buffered rows. The run was rewound, so they now lie in the future. */
export function withoutWaiting(log: LogRows): LogRows {
  return { ...log, waiting: [], gap: false, upTo: newestEvent(log.shown, -1) };
}

/** Adds older rows. */
export function withOlder(log: LogRows, rows: readonly TraceRow[]): LogRows {
  return { ...log, shown: [...log.shown, ...rows], ended: rows.length < PAGE_SIZE };
}

/** True if the loaded rows cover the position of the run after this number of events. */
export function coversPosition(log: LogRows, events: number): boolean {
  const oldest = log.shown[log.shown.length - 1];
  return events <= log.upTo && (log.ended || (oldest !== undefined && oldest.event <= events));
}

/** A label with the number of buffered rows; empty for none. */
export function waitingLabel({ waiting, gap }: LogRows): string {
  if (waiting.length === 0) return '';
  return gap ? `${PAGE_SIZE}+ newer` : `${waiting.length} newer`;
}

/**
 * The rows with keys that do not change when other rows are added or removed. A key is the number of the event and
 * the position within it.
 */
export function withKeys(rows: readonly TraceRow[]): { row: TraceRow; key: string }[] {
  const seen = new Map<number, number>();
  return rows
    .toReversed()
    .map((row) => {
      const place = seen.get(row.event) ?? 0;
      seen.set(row.event, place + 1);
      return { row, key: `${row.event}.${place}` };
    })
    .reverse();
}

/** The number of the newest known event. */
export function newestEvent(rows: readonly TraceRow[], upTo: number): number {
  return Math.max(upTo, rows[0]?.event ?? upTo);
}
