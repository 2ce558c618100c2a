/**
 * Finds the column of a list that holds the keys, by its title or its content. When the result is not clear, the user
 * chooses.
 */
import type { KeyColumns } from '../view';
import type { Form, Row } from './form';
import { chooseColumn, CLEARLY, HANDFUL, type Choice, type Column, type Hint } from './key-ranking';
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
type ColumnKind = Look | 'address' | 'same';
/** The kind of value in a cell. */
type Look = 'request' | 'time' | 'operation' | 'client' | 'path' | 'number' | 'text';

const OPERATION =
  /^([rw]s?|[ilms]|read|write|load|store|gets?|set|add|replace|append|prepend|cas|delete|incr|decr|head|post|put|patch|options|hit|miss|rest\.\w+\.\w+)$/i;
const LOOKS: readonly [Look, RegExp][] = [
  ['request', /^[A-Z]{3,10} \S+( HTTP\/[\d.]+)?$/],
  ['time', /^(\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/. ](\w{3}|\d\d?)[-/. ]\d{4}(?!\d)|\d\d?:\d\d(:\d\d)?\b)/],
  ['operation', OPERATION],
  ['client', /^(\d+ )?(\d{1,3}\.){3}\d{1,3}(:\d+)?$/],
  ['path', /^(\w+:\/)?\/\S*$/],
  ['number', /^[-+]?\d+([.,]\d+)?(e[-+]?\d+)?$/i],
];
/** A hexadecimal number. Without its prefix it needs more digits than a short word or a code has. */
const ADDRESS = /^(0x[\da-f]+:?|[\da-f]{6,16})$/i;
/** Words that stand for an empty cell. */
const NOTHING = /^(-|n\/?a|null|none|nan|\\n)?$/i;
/** The share of the cells that must look alike, or of the lines that must differ. */
const NEARLY_ALL = 0.9;
/** A number with a fraction or a unit. Three digits after the point could be thousands, unless a zero leads. */
const MEASUREMENT =
  /^-?(0[.,]\d*[1-9]\d*|\d+[.,](?!0+$|\d{3}$)\d+(e-\d+|e\+?0+)?|[\d.,]+ ?([mnuµ]s|[kmg]i?b))$/i;
/** Seconds, or their thousandths or less, between 2001 and 2033. */
const UNIX_TIME = /^1\d{9}(\d{3})*([.,]\d+)?$/;
const NEVER_KEYS: readonly ColumnKind[] = ['operation', 'client'];
/** The kinds of columns that only logs have. */
const OF_LOGS: readonly ColumnKind[] = ['request', 'operation', 'client', 'path', 'address'];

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
/** The margin of the hint that each of these names gives. */
const NAME_MARGINS = [Infinity, CLEARLY, Infinity, 1];
/** The usual names of other columns in such lists. */
const OTHER_WORDS = 'time(stamp)?|ts|date|op(eration)?|cmd|command|method|size|ttl|count|hits?|client|host';
const OTHER_NAMES = new RegExp(`^(${OTHER_WORDS})$`, 'i');
/** The end of a title that names no key, as in `value size`, `client id` or `latency ms`. */
const OTHER_TITLE = new RegExp(
  `\\b(${OTHER_WORDS}|len(gth)?|bytes|latency|duration|status|referr?er|agent|(request|trace) id)( (id|url|code|[mnu]?s))?$`,
  'i',
);
const HEADER_ROWS = 5;

type Layout = readonly ('number' | 'text' | 'operation' | 'address' | 'rising' | 'few')[];

/**
 * Formats of traces without titles: the UMass repository, MSR Cambridge, ARC, LRB, Twitter and memory accesses. `keys`
 * is the column that the readers of Caffeine's simulator use. Other tables can have a short layout by chance, so its
 * margin is small.
 */
const TRACES: readonly { columns: Layout; keys: number; margin?: number }[] = [
  { columns: ['number', 'number', 'number', 'operation', 'number'], keys: 1 },
  { columns: ['rising', 'few', 'few', 'operation', 'number', 'number', 'number'], keys: 4, margin: Infinity },
  { columns: ['number', 'number', 'number', 'rising'], keys: 0 },
  { columns: ['rising', 'number', 'number'], keys: 1 },
  { columns: ['number', 'text', 'number', 'number', 'number', 'operation', 'number'], keys: 1, margin: 1 },
  { columns: ['operation', 'address', 'number'], keys: 1, margin: 1 },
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
  const isUneven = rows.filter(({ cells }) => cells.length === width).length < NEARLY_ALL * rows.length;
  const headers = form.titles
    ? 0
    : countHeaders(
        full.map(({ cells }) => cells),
        form.kind === 'words' && isUneven,
      );
  const body = full.slice(headers);
  const columns = Array.from({ length: width }, (_, place) => body.map(({ cells }) => cells[place] ?? ''));
  const kinds = columns.map(kindOf);
  const found = { kinds, fromLine: body.at(0)?.row.line ?? 1 };
  if (width < 2) return { ...found, columns: null };
  const titles =
    form.titles ?? namesAbove(full.slice(0, headers).map(({ cells }) => cells)) ?? fieldsIn(first);
  const lines = body.map(({ row }) => row.text);
  const choice = form.kind === 'counted' ? { keys: 1 } : placeOfKeys(form, lines, columns, kinds, titles);
  const all = columns.map((values, place) => ({
    title: titles?.[place] || `column ${place + 1}`,
    values: [...new Set(values)].filter((value) => value !== '').slice(0, VALUES_SHOWN),
  }));
  if (choice.keys === WHOLE_LINE && headers === 0) {
    // A phrase of one word at the top is no title.
    const titleLines = countHeaders(rows.map(({ row }) => [row.text]));
    found.fromLine = rows[titleLines].row.line;
  }
  return { ...found, columns: { all, ...choice } };
}

/**
 * The number of title rows at the top: up to the last row that names the columns or their units.
 * @param mayBePhrases one name of a column makes no header, as in `key lime pie`
 */
function countHeaders(all: readonly Cells[], mayBePhrases = false): number {
  let count = Math.min(HEADER_ROWS, all.length - 1);
  while (count > 0 && !isHeader(all[count - 1], all.slice(count), mayBePhrases)) count--;
  return Math.max(0, count);
}

function isHeader(cells: Cells, below: readonly Cells[], mayBePhrases: boolean): boolean {
  const under = cells.map((_, place) => below.map((row) => row[place] ?? ''));
  if (cells.some((cell, place) => cell !== '' && under[place].includes(cell))) return false;
  const known = cells.length > 1 ? [...KEY_NAMES, OTHER_NAMES] : KEY_NAMES.slice(0, SURE_NAMES);
  const names = cells.filter((cell) => known.some((name) => name.test(cell))).length;
  if (names > (mayBePhrases ? cells.length / 2 : 0)) return true;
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
  const shared = LOOKS.find(([look]) => areNearlyAll(filled, (value) => lookOf(value) === look))?.[0];
  return shared ?? (areNearlyAll(filled, (value) => ADDRESS.test(value)) ? 'address' : 'text');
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

/** Tells whether the first and the last third of many numbers lie apart, as times do that are not quite in order. */
function drifts(values: Cells): boolean {
  const third = Math.floor(values.length / 3);
  const [early, late] = [values.slice(0, third), values.slice(-third)].map((part) => part.map(Number));
  const isBelow = (low: number[], high: number[]): boolean => Math.max(...low) < Math.min(...high);
  return third > HANDFUL && (isBelow(early, late) || isBelow(late, early));
}

function placeOfKeys(
  form: Form,
  lines: readonly string[],
  columns: readonly Cells[],
  kinds: readonly ColumnKind[],
  titles: Cells | null,
): Choice {
  const described = columns.map((cells, place) => columnOf(cells, kinds[place], titles?.[place] ?? ''));
  const only = (fits: (place: number) => boolean, margin: number): Hint | null => {
    const places = described.flatMap(({ hasOtherTitle }, place) =>
      fits(place) && !hasOtherTitle ? [place] : [],
    );
    return places.length === 1 ? { place: places[0], margin } : null;
  };
  for (const [rank, name] of KEY_NAMES.entries()) {
    const named = only((place) => name.test(titles?.[place] ?? ''), NAME_MARGINS[rank]);
    if (named) return chooseColumn(described, named);
  }
  const trace = TRACES.find((one) => hasLayout(columns, one.columns));
  // Rows of small numbers or letters can be one list that a book has wrapped.
  const isSmall = (cell: string): boolean =>
    isShort(cell) && (cell.length < 3 || columns.length > lines.length);
  const couldBeList = titles === null && columns.length > 2 && columns.every((cells) => cells.every(isSmall));
  if (couldBeList && (!trace || lines.length <= 2)) return { keys: null };
  if (form.kind === 'words' && !OF_LOGS.some((kind) => kinds.includes(kind))) {
    const numbers = columns.filter(areNumbers).length;
    const repeat = !kinds.includes('time') && new Set(lines).size < NEARLY_ALL * lines.length;
    const vary = kinds.filter((kind) => kind !== 'same').length;
    // Many lines that hardly repeat would give no hits, so a part of each is more likely the key.
    const arePhrases = numbers === 0 && (repeat || lines.length <= CLEARLY * HANDFUL);
    if (numbers < columns.length && (arePhrases || vary < 2)) return wholeLines(lines, columns);
    if (numbers < columns.length && kinds[0] !== 'time') return { keys: null };
  }
  // Names of people contain a comma: `Lovelace, Ada`.
  if (kinds.every((kind) => kind === 'text') && !lines.some((line) => /[,;|\t]\S/.test(line)))
    return wholeLines(lines, columns);
  const hint =
    only((place) => kinds[place] === 'request', Infinity) ??
    only((place) => kinds[place] === 'path', CLEARLY) ??
    only((place) => kinds[place] === 'address' && columns[place].some((cell) => /^0x/i.test(cell)), 1) ??
    only((place) => place === trace?.keys, trace?.margin ?? 1 / CLEARLY);
  return chooseColumn(described, hint);
}

/** Each line is a key. The column with the most values is in question, unless it gives as many keys. */
function wholeLines(lines: readonly string[], columns: readonly Cells[]): Choice {
  const counts = columns.map((cells) => new Set(cells).size);
  const most = Math.max(...counts);
  return { keys: WHOLE_LINE, alternative: most < new Set(lines).size ? counts.indexOf(most) : undefined };
}

function columnOf(cells: Cells, kind: ColumnKind, title: string): Column {
  const words = title
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[\W_]+/g, ' ')
    .trim();
  const hasOtherTitle = OTHER_TITLE.test(words);
  const filled = filledOf(cells);
  const isMeasured = CLEARLY * filled.filter((cell) => MEASUREMENT.test(cell)).length > filled.length;
  if (kind === 'time' || (kind !== 'address' && drifts(filled))) {
    const isTime = isMeasured || !areNumbers(filled) || areNearlyAll(filled, (cell) => UNIX_TIME.test(cell));
    return { cells, holds: isTime ? 'time' : 'ordered', hasOtherTitle };
  }
  if (isMeasured || NEVER_KEYS.includes(kind)) return { cells, holds: 'other', hasOtherTitle };
  return { cells, holds: kind === 'number' ? kind : 'text', hasOtherTitle };
}

function hasLayout(columns: readonly Cells[], layout: Layout): boolean {
  const fits = (wanted: Layout[number], values: Cells): boolean => {
    if (wanted === 'rising') return rises(values) || drifts(values);
    if (wanted === 'address') return kindOf(values) === wanted;
    if (wanted === 'few') return new Set(values).size <= HANDFUL;
    return areNearlyAll(filledOf(values), (value) => lookOf(value) === wanted);
  };
  return layout.length === columns.length && layout.every((one, place) => fits(one, columns[place]));
}
