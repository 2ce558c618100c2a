/**
 * Lists of keys in JSON: a list of keys, rows or objects, an object that contains such a list, or one object per
 * line.
 */
import { readJson } from '../../../patterns/reading/json';
import type { Form } from './form';

/** The depth to which objects within objects are read. */
const DEPTH = 3;

/** Text that may stand before the JSON: space, comments, and the fence of a code block. */
const BEFORE = /\s+|```.*|(?:\/\/|#).*|\/\*[^]*?\*\//y;
const START = /\[\s*["[{\]]|\{\s*["}]|\[\s*-?\d/y;

/**
 * The structure of a text in JSON. Null when the text is not JSON; part of a sentence when it begins as JSON but is
 * not valid.
 */
export function jsonForm(text: string): Form | string | null {
  const start = startOf(text);
  if (start === null) return null;
  const content = parsed(text);
  if (content !== undefined) return formOfContent(content);
  const lines = start.startsWith('{') ? text.trim().split(/\r\n?|\n/) : [];
  const items = lines.map((line) => parsedLine(line.replace(/,\s*$/, '')) ?? line);
  if (items.filter(isObject).length > 1) return formOfItems(items);
  // This is a line of a log that begins with a number in brackets, not JSON.
  if (/\d$/.test(start) && !text.trimEnd().endsWith(']')) return null;
  // Books and NumPy print a list of numbers without commas.
  if (/^\s*\[[\d\s,;.…]+\]\s*$/.test(text)) return null;
  const read = readJson(text);
  return read.ok
    ? formOfContent(read.value.value)
    : `it begins like JSON but is not valid JSON (${read.problem})`;
}

/** The first characters of JSON that can contain keys, or null. */
function startOf(text: string): string | null {
  BEFORE.lastIndex = START.lastIndex = 0;
  while (BEFORE.test(text)) START.lastIndex = BEFORE.lastIndex;
  return START.exec(text)?.[0] ?? null;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function parsedLine(line: string): unknown {
  const content = parsed(line);
  if (content !== undefined || !line.startsWith('{')) return content;
  const read = readJson(line);
  return read.ok ? read.value.value : undefined;
}

function formOfContent(content: unknown): Form | string {
  const lists = isObject(content) ? Object.values(content).filter(Array.isArray) : [content];
  const list: unknown = lists[0];
  return lists.length === 1 && Array.isArray(list)
    ? formOfItems(list)
    : 'it is JSON, and not one list of keys';
}

function formOfItems(items: readonly unknown[]): Form {
  const first = items.find(isObject);
  const titles = first ? namesIn(first) : null;
  const cellsOf = (item: unknown): string[] => {
    if (titles) return titles.map((title) => wordOf(valueIn(item, title)));
    return (Array.isArray(item) ? item : [item]).map(wordOf);
  };
  return {
    kind: titles || items.some(Array.isArray) ? 'table' : 'plain',
    titles,
    rows: function* () {
      for (const [index, item] of items.entries())
        yield { line: index + 1, text: typeof item === 'string' ? item : cellsOf(item).join(' '), next: 0 };
    },
    cellsOf: ({ line }) => cellsOf(items[line - 1]),
    countAfter: ({ line }) => items.length - line,
  };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The fields of an object. Fields of inner objects have their path as name: `request.uri`. */
function namesIn(object: Readonly<Record<string, unknown>>, depth = 1): string[] {
  return Object.entries(object).flatMap(([name, value]) =>
    isObject(value) && depth < DEPTH ? namesIn(value, depth + 1).map((inner) => `${name}.${inner}`) : [name],
  );
}

function valueIn(item: unknown, title: string): unknown {
  if (!isObject(item)) return undefined;
  if (Object.hasOwn(item, title)) return item[title];
  const [name, ...rest] = title.split('.');
  return rest.length > 0 && Object.hasOwn(item, name) ? valueIn(item[name], rest.join('.')) : undefined;
}

function wordOf(value: unknown): string {
  return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';
}
