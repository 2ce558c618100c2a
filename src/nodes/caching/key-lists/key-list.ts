/** Key traces on which eviction policies are compared: pasted or uploaded by the user, or generated at random. */
import { createStreams, sampleZipf, streamOffset, zipfTable } from '../../../kernel/index';
import { createKeyReader, nextKey } from '../../../patterns/key-order/index';
import { readText } from '../../../patterns/reading/text';
import type { DrawnStream, KeyColumns } from '../view';
import type { Form, Row } from './form';
import { EVERY_CELL, findKeys, WHOLE_LINE, type ListAnalysis } from './key-columns';
import { formOf, isMark } from './key-rows';
import { ListWriter, MOST_READS, type Reason } from './list-writer';
import { keysOfCommand, MONITOR_KEY } from './redis-monitor';

export { MOST_READS };

export interface KeyList {
  /** Names of the keys; the index is the number of the key. */
  names: readonly string[];
  /** The reads, as numbers of keys. */
  reads: Int32Array;
  /** The lines that were left out, with their numbers and the reasons, in sentences. */
  problems: readonly string[];
  /** The columns of a text that holds more than keys. Nothing is read until it is known which column has the keys. */
  columns?: KeyColumns;
}

/**
 * Reads a list in any usual form: one key per line, all keys in one line, a table, a log, counted lines, or JSON.
 * Lines without a key are left out and reported.
 * @param column the column with the keys, if the user has chosen one; otherwise the function looks for it
 * @param onWay called now and then, because a long list takes seconds
 */
export function readKeyList(text: string, column?: number, onWay?: () => void): KeyList {
  const form = formOf(text);
  if (typeof form === 'string') return refused(form);
  const list = new ListWriter(form.notes);
  const found = findKeys(form);
  const columns =
    found.columns && column !== undefined ? { all: found.columns.all, keys: column } : found.columns;
  const place = columns ? columns.keys : 0;
  if (place !== null) readRows(form, found, place, list, onWay);
  return columns ? { ...list.read(), columns } : list.read();
}

/** The list in a file. */
export function readKeyFile(bytes: Uint8Array, column?: number, onWay?: () => void): KeyList {
  const read = readText(bytes);
  return read.ok ? readKeyList(read.value, column, onWay) : refused(read.problem);
}

function refused(why: string): KeyList {
  return { names: [], reads: new Int32Array(0), problems: [`The list was not read: ${why}.`] };
}

const ROWS_BETWEEN_SIGNS = 50_000;
/** The label of the last row that spreadsheets put below a table. */
const TOTAL = /^\s*(grand |sub)?totals?:?\s*$/i;

function readRows(
  form: Form,
  { kinds, fromLine }: ListAnalysis,
  place: number,
  list: ListWriter,
  onWay?: () => void,
): void {
  const isCounted = form.kind === 'counted' && place === 1;
  const isCommand = form.kind === 'monitor' && place === MONITOR_KEY;
  // All words of a command can be keys.
  const most = isCommand || place === EVERY_CELL ? undefined : place + 1;
  for (const row of form.rows()) {
    if (row.line % ROWS_BETWEEN_SIGNS === 0) onWay?.();
    if (list.isFull) {
      list.beyond += 1 + form.countAfter(row);
      return;
    }
    const reason = whyNoData(row, fromLine);
    if (reason !== null) {
      list.leaveOut(reason, row.line);
      continue;
    }
    const cells = place === WHOLE_LINE ? [row.text] : form.cellsOf(row, most);
    if (place === EVERY_CELL) {
      for (const cell of cells) if (cell.trim() !== '') list.take(cell.trim(), row.line);
      continue;
    }
    const key = cells.at(place)?.trim() ?? '';
    const keys = isCommand ? keysOfCommand(cells) : [kinds[place] === 'request' ? addressIn(key) : key];
    // A dash stands for an empty cell of a table.
    if (keys.length === 0 || keys[0] === '' || (form.kind === 'table' && key === '-'))
      list.leaveOut('keyless', row.line);
    else if (form.kind === 'table' && TOTAL.test(cells[0])) list.leaveOut('total', row.line);
    else if (isCounted) list.takeCounted(key, row.line, Number(cells[0]));
    else for (const one of keys) list.take(one, row.line);
  }
}

/** The address in a request line: `/a` in `GET /a HTTP/1.1`. */
function addressIn(request: string): string {
  return request.split(' ', 2).at(1) ?? request;
}

/** The reason why a line holds no data, or null. */
function whyNoData({ text, line }: Row, fromLine: number): Reason | null {
  if (text === '') return 'empty';
  if (text === '*') return 'mark';
  if (isMark(text)) return 'comment';
  return line < fromLine ? 'header' : null;
}

/**
 * Draws a random stream. Its keys are numbered in the order of their first read and have the names of the generator.
 */
export function drawKeyList({ skew, count, seed, ...plan }: DrawnStream): KeyList {
  const streams = createStreams();
  const offset = streamOffset(streams, seed, 'keys');
  const table = zipfTable(plan.keys, skew);
  const reader = createKeyReader();
  const rank = (): number => sampleZipf(streams.words, offset, table);
  const numbers = new Map<number, number>();
  const names: string[] = [];
  const reads = new Int32Array(Math.min(count, MOST_READS));
  for (let i = 0; i < reads.length; i++) {
    const key = nextKey(reader, plan, rank);
    let number = numbers.get(key);
    if (number === undefined) {
      number = names.length;
      names.push(String(key));
      numbers.set(key, number);
    }
    reads[i] = number;
  }
  return { names, reads, problems: [] };
}
