/**
 * Finds the column of a list that holds the keys, by its title or its content. When the result is not clear, the user
 * chooses.
 */
import type { KeyColumns } from '../view';
import type { Form, Row } from './form';
import { firstOf, isMark, usual } from './key-rows';
import { isShort } from './key-sequence';

/** Value instead of a column: the whole line is the key. */
export const WHOLE_LINE = -1;
/** Value instead of a column: every cell is a key, row after row. */
export const EVERY_CELL = -2;

/** The result of the analysis of a list. */
export interface ListAnalysis {
  /** Null for a list that contains only keys. */
  columns: KeyColumns | null;
  kinds: readonly ColumnKind[];
  /** Number of the first line with data. The lines before it are titles. */
  fromLine: number;
}

/** The kind of values in a column; `same`: all rows have the same value, or none. */
type ColumnKind = Look | 'same';
/** The kind of value in a cell. */
type Look = 'request' | 'time' | 'operation' | 'client' | 'path' | 'number' | 'text';

const OPERATION =
  /^([rw]s?|read|write|gets?|set|add|replace|append|prepend|cas|delete|incr|decr|head|post|put|patch|options|hit|miss|rest\.\w+\.\w+)$/i;
const LOOKS: readonly [Look, RegExp][] = [
  ['request', /^[A-Z]{3,10} \S+( HTTP\/[\d.]+)?$/],
  ['time', /^(\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/. ]\w{3}[-/. ]\d{4}|\d\d?:\d\d(:\d\d)?\b)/],
  ['operation', OPERATION],
  ['client', /^(\d+ )?(\d{1,3}\.){3}\d{1,3}(:\d+)?$/],
  ['path', /^(\w+:\/)?\/\S*$/],
  ['number', /^[-+]?\d+([.,]\d+)?(e[-+]?\d+)?$/i],
];
/** Words that stand for an empty cell. */
const NOTHING = /^(-|n\/?a|null|none|nan|\\n)?$/i;
/** The share of the cells that must look alike, or of the lines that must differ. */
const NEARLY_ALL = 0.9;
/** The kinds of columns that can hold keys, the most likely first. */
const LIKELY: readonly ColumnKind[] = ['request', 'path', 'text', 'number'];
/** The kinds of columns that only logs have. */
const OF_LOGS: readonly ColumnKind[] = ['request', 'operation', 'client', 'path'];

/**
 * The usual names of columns with keys, the most certain first. In a list with a single column, only the first few
 * names count as a title; the others could be keys themselves.
 */
const KEY_NAMES: readonly RegExp[] = [
  /^((cache|anonymi[sz]ed)[ _-]?)?keys?$/i,
  /^(obj(ect)?|item|content|resource|page|block|file)[ _-]?id$/i,
  /(^|[ _.-])(ur[il]|path|uri[_-]stem|endpoint)s?$/i,
  /^(object|item|resource|page|block|file|lba|offset|address|sector|name|title|id)s?$/i,
];
const SURE_NAMES = 3;
/** The usual names of other columns in such lists. */
const OTHER_NAMES =
  /^(time(stamp)?|ts|date|op(eration)?|cmd|command|method|size|ttl|count|hits?|client|host)$/i;
const HEADER_ROWS = 5;

/**
 * Formats of traces that consist of numbers, so that the content does not identify the columns. `keys` is the column
 * that the readers of Caffeine's simulator use: the UMass repository, MSR Cambridge, ARC, and LRB.
 */
const TRACES: readonly { columns: readonly ('number' | 'operation' | 'rising' | 'any')[]; keys: number }[] = [
  { columns: ['number', 'number', 'number', 'operation', 'number'], keys: 1 },
  { columns: ['number', 'any', 'number', 'operation', 'number', 'number', 'number'], keys: 4 },
  { columns: ['number', 'number', 'number', 'rising'], keys: 0 },
  { columns: ['rising', 'number', 'number'], keys: 1 },
];

const VALUES_SHOWN = 3;

type Cells = readonly string[];

/** Analyses the first rows of a list. */
export function findKeys(form: Form): ListAnalysis {
  const first = firstOf(form);
  const rows = first
    .filter(({ text }) => !isMark(text))
    .map((row) => ({ row, cells: form.cellsOf(row).map((cell) => cell.trim()) }));
  const width = usual(rows.map(({ cells }) => cells.length));
  // Titles above a table can have any number of cells, and so can single lines of a log.
  const full = rows.filter(
    ({ cells }) =>
      cells.length >= Math.min(width, form.kind === 'words' || form.kind === 'monitor' ? 2 : width),
  );
  const headers = form.titles ? 0 : countHeaders(full.map(({ cells }) => cells));
  const body = full.slice(headers);
  const columns = Array.from({ length: width }, (_, place) => body.map(({ cells }) => cells[place] ?? ''));
  const kinds = columns.map(kindOf);
  const found = { kinds, fromLine: body.at(0)?.row.line ?? 1 };
  if (width < 2) return { ...found, columns: null };
  const titles =
    form.titles ?? namesAbove(full.slice(0, headers).map(({ cells }) => cells)) ?? fieldsIn(first);
  const lines = body.map(({ row }) => row.text);
  const keys = form.kind === 'counted' ? 1 : placeOfKeys(form, lines, columns, kinds, titles);
  const all = columns.map((values, place) => ({
    title: titles?.[place] || `column ${place + 1}`,
    values: [...new Set(values)].filter((value) => value !== '').slice(0, VALUES_SHOWN),
  }));
  return { ...found, columns: { all, keys } };
}

/** The number of title rows at the top: up to the last row that names the columns or their units. */
function countHeaders(all: readonly Cells[]): number {
  let count = Math.min(HEADER_ROWS, all.length - 1);
  while (count > 0 && !isHeader(all[count - 1], all.slice(count))) count--;
  return Math.max(0, count);
}

function isHeader(cells: Cells, below: readonly Cells[]): boolean {
  const under = cells.map((_, place) => below.map((row) => row[place] ?? ''));
  if (cells.some((cell, place) => cell !== '' && under[place].includes(cell))) return false;
  const known = cells.length > 1 ? [...KEY_NAMES, OTHER_NAMES] : KEY_NAMES.slice(0, SURE_NAMES);
  if (cells.some((cell) => known.some((name) => name.test(cell)))) return true;
  // The row has words, and the rows below it have numbers.
  return (
    cells.every((cell) => lookOf(cell) === 'text') &&
    cells.some((cell, place) => !NOTHING.test(cell) && areNumbers(under[place]))
  );
}

/** The row that names the columns, of several rows above a table. */
function namesAbove(headers: readonly Cells[]): Cells | null {
  const named = headers.find((cells) => cells.some((cell) => KEY_NAMES.some((name) => name.test(cell))));
  return named ?? headers.at(0) ?? null;
}

/** The column names that logs of web servers give in a comment: `#Fields: date time cs-uri-stem`. */
function fieldsIn(first: readonly Row[]): Cells | null {
  const line = first.find(({ text }) => /^#fields:/i.test(text));
  return line ? line.text.split(/\s+/).slice(1) : null;
}

function lookOf(cell: string): Look {
  return LOOKS.find(([, pattern]) => pattern.test(cell))?.[0] ?? 'text';
}

function kindOf(values: Cells): ColumnKind {
  const filled = filledOf(values);
  if (filled.length === 0 || (values.length > 1 && new Set(values).size === 1)) return 'same';
  if (rises(values)) return 'time';
  return LOOKS.find(([look]) => areNearlyAll(filled, (value) => lookOf(value) === look))?.[0] ?? 'text';
}

/** The cells that are not empty. */
function filledOf(values: Cells): Cells {
  return values.filter((value) => !NOTHING.test(value));
}

/** Tells whether nearly all values pass a test. A few wrong values are allowed, because tables contain errors. */
function areNearlyAll(values: Cells, areSo: (value: string) => boolean): boolean {
  return values.length > 0 && values.filter(areSo).length >= NEARLY_ALL * values.length;
}

function areNumbers(values: Cells): boolean {
  return areNearlyAll(filledOf(values), (value) => lookOf(value) === 'number');
}

/** Tells whether numbers never fall, as times and counters do. */
function rises(values: Cells): boolean {
  if (!areNumbers(values)) return false;
  const numbers = values
    .filter((value) => lookOf(value) === 'number')
    .map((one) => Number(one.replace(',', '.')));
  return numbers[0] < (numbers.at(-1) ?? 0) && numbers.every((one, i) => i === 0 || one >= numbers[i - 1]);
}

function placeOfKeys(
  form: Form,
  lines: readonly string[],
  columns: readonly Cells[],
  kinds: readonly ColumnKind[],
  titles: Cells | null,
): number | null {
  for (const name of titles ? KEY_NAMES : []) {
    const named = titles?.flatMap((title, place) => (name.test(title) ? [place] : [])) ?? [];
    if (named.length === 1) return named[0];
  }
  // Rows of small numbers or letters can be one list that a book has wrapped.
  const isSmall = (cell: string): boolean =>
    isShort(cell) && (cell.length < 3 || columns.length > lines.length);
  if (titles === null && columns.length > 2 && columns.every((cells) => cells.every(isSmall)))
    return lines.length > 2 ? placeInTrace(columns) : null;
  if (form.kind === 'words' && !OF_LOGS.some((kind) => kinds.includes(kind))) {
    const numbers = columns.filter(areNumbers).length;
    const repeat = new Set(lines).size < NEARLY_ALL * lines.length;
    const vary = kinds.filter((kind) => kind !== 'same').length;
    if (numbers < columns.length && (numbers === 0 || vary < 2 || repeat)) return WHOLE_LINE;
    if (numbers < columns.length && kinds[0] !== 'time') return null;
  }
  // Names of people contain a comma: `Lovelace, Ada`.
  if (kinds.every((kind) => kind === 'text') && !lines.some((line) => /[,;|\t]\S/.test(line)))
    return WHOLE_LINE;
  return placeInTrace(columns) ?? likelyPlace(kinds);
}

function placeInTrace(columns: readonly Cells[]): number | null {
  const fits = (wanted: (typeof TRACES)[number]['columns'][number], values: Cells): boolean => {
    if (wanted === 'number') return areNumbers(values);
    if (wanted === 'rising') return rises(values);
    return wanted === 'any' || areNearlyAll(filledOf(values), (value) => OPERATION.test(value));
  };
  const trace = TRACES.find(
    ({ columns: wanted }) =>
      wanted.length === columns.length && wanted.every((one, place) => fits(one, columns[place])),
  );
  return trace?.keys ?? null;
}

/** The only column of the most likely kind, or the only such column whose rows differ. */
function likelyPlace(kinds: readonly ColumnKind[]): number | null {
  const wanted = LIKELY.find((kind) => kinds.includes(kind));
  const places = kinds.flatMap((kind, place) =>
    (wanted ? kind === wanted : kind !== 'same') ? [place] : [],
  );
  return places.length === 1 ? places[0] : null;
}
