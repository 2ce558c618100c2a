/**
 * Splits lists of keys into rows of cells: plain lines, tables with any separator, logs, counted lines and JSON.
 * `key-columns` finds the cell with the key.
 */
import type { Row, Form } from './form';
import { jsonForm } from './key-json';
import { sequenceOf, type Sequence } from './key-sequence';
import { isMonitorLine, MONITOR_TITLES } from './redis-monitor';

/** The number of rows that are read to recognise the kind of list. */
const LOOKED_AT = 5_000;
/** The most lines of a list that is printed key after key. */
const LINES_IN_PRINT = 1_000;
/** The number of characters that are read to see whether the lines are numbered. */
const HEAD_CHARS = 65_536;
/** The share of the rows that must agree. */
const AGREE = 0.9;
/** The most lines over which a cell in quotes can continue. */
const LINES_IN_CELL = 20;
const SEPARATORS = ['\t', ';', '|', ','];
/** An operation, an address and a size with two different separators, as Valgrind prints them: `L 04a2b0,8`. */
const ACCESS = /^([ILSMRW])\s+((?:0x)?[\da-fA-F]+),\s*(\d+)$/;

/** Finds the structure of a text. @returns part of a sentence when the text begins as JSON but is not valid */
export function formOf(text: string): Form | string {
  const json = jsonForm(text);
  if (json !== null) return json;
  const plain: Form = {
    kind: 'plain',
    titles: null,
    rows: () => linesOf(text),
    cellsOf: (row) => [bare(row.text.trim())],
    countAfter: (row) => countLines(text, row.next),
  };
  const looked = firstOf(plain).filter((row) => !isMark(row.text));
  const sequence =
    looked.length > 0 && looked.length < LINES_IN_PRINT ? sequenceOf(looked.map((row) => row.text)) : null;
  if (sequence) return { ...plain, notes: sequence.notes, rows: () => keysOf(plain, looked, sequence) };
  // Each line ends with a comma, because the list was copied from a program.
  if (looked.length > 1 && looked.slice(0, -1).every((row) => /[^,;][,;]$/.test(row.text)))
    return formOf(text.replace(/[,;][ \t]*(?=[\r\n]|$)/g, ''));
  const words: Form = { ...plain, kind: 'words', cellsOf: (row, most) => wordsIn(row.text, most) };
  if (looked.filter((row) => isMonitorLine(row.text)).length > looked.length / 2)
    return { ...words, kind: 'monitor', titles: MONITOR_TITLES };
  if (looked.filter((row) => ACCESS.test(row.text)).length > looked.length / 2)
    return { ...words, cellsOf: (row) => ACCESS.exec(row.text)?.slice(1) ?? [] };
  const numbered = numberedForm(text);
  if (numbered) return { ...plain, kind: numbered, cellsOf: (row) => numberAndRest(row.text) };
  const separator = separatorOf(looked);
  if (separator !== null) {
    const cellsOf = (row: Row, most?: number): string[] => cellsBetween(row.text, separator, most);
    return { ...plain, kind: 'table', rows: () => whole(linesOf(text)), cellsOf };
  }
  // The lines of a log may have different numbers of words.
  const several = looked.filter((row) => row.text.includes(' ')).length;
  if (several > looked.length / 2) return words;
  // So may lines with another separator: `get,a` and `set,a,120`.
  const uneven = SEPARATORS.find(
    (one) =>
      looked.length > 1 && looked.filter((row) => row.text.includes(one)).length >= AGREE * looked.length,
  );
  return uneven ? { ...words, cellsOf: (row, most) => cellsBetween(row.text, uneven, most) } : plain;
}

/** The rows that are analysed: the first ones that are not empty. */
export function firstOf(form: Form): Row[] {
  const first: Row[] = [];
  for (const row of form.rows()) {
    if (row.text !== '' && first.push(row) === LOOKED_AT) break;
  }
  return first;
}

/** Tells whether a line is a comment or a divider instead of data. */
export function isMark(line: string): boolean {
  // A quick test first, because nearly all lines begin with another character.
  return MARKS.includes(line.charAt(0)) && (line === '*' || MARK.test(line));
}

const MARKS = '*#/-%;sS`=';
const MARK = /^#(?!DIV|N\/A|REF|VALUE|NAME|NUM|NULL)(\S*\s|$)|^(\/\/|--|%|;)(\s|$)|^sep=.$|^==\d+==|^```/i;

/**
 * The lines of a text with any line ending, without the white space around them. The empty text after the last line
 * ending is not a line.
 */
function* linesOf(text: string): Generator<Row> {
  const all = text.trimEnd();
  const end = all.includes('\n') ? '\n' : '\r';
  let line = 0;
  for (let next = 0; next <= all.length;) {
    const to = all.indexOf(end, next);
    const piece = all.slice(next, to < 0 ? all.length : to);
    next = to < 0 ? all.length + 1 : to + 1;
    const early = piece.indexOf('\r');
    // Windows has a carriage return at the end of each line. Old Macs had only carriage returns.
    if (early < 0 || early === piece.length - 1) yield { line: ++line, text: withoutSpace(piece), next };
    else
      for (const one of piece.replace(/\r$/, '').split('\r'))
        yield { line: ++line, text: withoutSpace(one), next };
  }
}

/** A line without the white space around it. A tab at the start stays, because it follows an empty cell. */
function withoutSpace(line: string): string {
  const text = line.trim();
  return line.startsWith('\t') && text !== '' ? line.trimEnd() : text;
}

function countLines(text: string, from: number): number {
  const { length } = text.trimEnd();
  const end = text.includes('\n') ? '\n' : '\r';
  let lines = 0;
  for (let at = from; at < length; lines++) {
    const to = text.indexOf(end, at);
    at = to < 0 ? length : to + 1;
  }
  return lines;
}

/** A key without the quotes around it. */
function bare(text: string): string {
  const quote = text.charAt(0);
  const isQuoted = (quote === '"' || quote === "'") && text.length > 2 && text.endsWith(quote);
  return isQuoted ? text.slice(1, -1) : text;
}

/** Each key of a sequence becomes a row. Comments stay rows, so that they are reported. */
function* keysOf(plain: Form, lines: readonly Row[], { keys }: Sequence): Generator<Row> {
  yield* firstOf(plain).filter((row) => isMark(row.text));
  for (const [index, row] of lines.entries()) for (const text of keys.at(index) ?? []) yield { ...row, text };
}

/** Joins lines that belong together, because a cell in quotes may continue over several lines. */
function* whole(rows: Iterable<Row>): Generator<Row> {
  let open: Row[] = [];
  for (const row of rows) {
    if (open.length === 0 && !isOpen(row.text)) {
      yield row;
      continue;
    }
    open.push(row);
    const text = open.map((one) => one.text).join(' ');
    if (!isOpen(text)) yield { ...open[0], text, next: row.next };
    else if (open.length < LINES_IN_CELL) continue;
    // The first quote was part of a text and did not begin a cell.
    else yield* open;
    open = [];
  }
  yield* open;
}

/** Tells whether a cell begins with a quote and has no closing quote. */
function isOpen(line: string): boolean {
  return line.includes('"') && /(^|[,;|\t]) *"(?:[^"]|"")*$/.test(line);
}

/**
 * The separator between the cells of a table. It cuts nearly all lines, from the first of them on, into the same number
 * of cells.
 */
function separatorOf(rows: readonly Row[]): string | null {
  // Separators within quotes do not count.
  const looked = Array.from(whole(rows), ({ text }) => text.replace(/"[^"]*"/g, '""'));
  const fits = (separator: string): boolean => {
    const counts = looked.map((line) => cellsBetween(line, separator).length);
    const width = usual(counts);
    // Titles above a table can have any number of cells.
    const from = counts.indexOf(width);
    return width > 1 && counts.filter((count) => count === width).length >= AGREE * (counts.length - from);
  };
  return SEPARATORS.find(fits) ?? null;
}

/** The most frequent number. */
export function usual(numbers: readonly number[]): number {
  const times = new Map<number, number>();
  for (const number of numbers) times.set(number, (times.get(number) ?? 0) + 1);
  return [...times].reduce((best, one) => (one[1] > best[1] ? one : best), [0, 0])[0];
}

const QUOTED = / *"((?:[^"]|"")*)" */y;

/** The cells of a line. A cell in quotes may contain the separator, and quotes that are written twice. */
function cellsBetween(line: string, separator: string, most?: number): string[] {
  if (!line.includes('"')) return line.split(separator, most);
  const cells: string[] = [];
  for (let from = 0; from <= line.length;) {
    QUOTED.lastIndex = from;
    const quoted = QUOTED.exec(line);
    const next = QUOTED.lastIndex;
    if (quoted && (next === line.length || line.startsWith(separator, next))) {
      cells.push(quoted[1].replaceAll('""', '"'));
      from = next + 1;
      continue;
    }
    const end = line.indexOf(separator, from);
    const to = end < 0 ? line.length : end;
    cells.push(line.slice(from, to));
    from = to + 1;
  }
  return cells;
}

/**
 * The words of a line of a log. Text in quotes or square brackets is one word. @param most the number of words that
 * are needed
 */
export function wordsIn(line: string, most = Infinity): string[] {
  const text = line.includes('\t') ? line.replaceAll('\t', ' ') : line;
  const words: string[] = [];
  for (let from = 0; from < text.length && words.length < most;) {
    const sign = text.charCodeAt(from);
    const end = sign === QUOTE ? endOfQuote(text, from) : sign === BRACKET ? text.indexOf(']', from) : -1;
    const to = end < 0 ? text.indexOf(' ', from) : end;
    const word = text.slice(end < 0 ? from : from + 1, to < 0 ? undefined : to);
    if (end >= 0) words.push(word.includes('\\') ? word.replace(/\\(.)/g, '$1') : word);
    else if (word !== '') words.push(word);
    from = to < 0 ? text.length : to + 1;
  }
  return words;
}

const QUOTE = 0x22;
const BRACKET = 0x5b;

/** The position of the closing quote; −1 when there is none. */
function endOfQuote(text: string, from: number): number {
  let end = text.indexOf('"', from + 1);
  while (end > 0 && text.charAt(end - 1) === '\\') end = text.indexOf('"', end + 1);
  return end;
}

/**
 * Recognises a number in front of each line, as `uniq -c` and `history` print it. These numbers end in the same
 * column. Numbers that rise by one are line numbers; other numbers say how often a line occurred.
 */
function numberedForm(text: string): 'table' | 'counted' | null {
  const lines = text
    .slice(0, HEAD_CHARS)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '');
  if (text.length > HEAD_CHARS) lines.pop();
  if (lines.length > 1 && lines.every((line, i) => new RegExp(`^ *${i + 1}[.):] +\\S`).test(line)))
    return 'table';
  const counts: number[] = [];
  const ends = new Set<number>();
  for (const line of lines) {
    const [, space = '', number = ''] = /^( *)(\d+) +\S/.exec(line) ?? [];
    if (number === '') return null;
    counts.push(Number(number));
    // The spaces before the first line are often lost when a text is copied, and large numbers have none.
    if (space !== '') ends.add(space.length + number.length);
  }
  if (ends.size !== 1) return null;
  return counts.length > 2 && counts.every((count, i) => i === 0 || count === counts[i - 1] + 1)
    ? 'table'
    : 'counted';
}

function numberAndRest(line: string): string[] {
  const [, number = '', rest = ''] = /^(\d+)[.):]? +(.*)$/.exec(line) ?? [];
  return [number, rest];
}
