// Values as JSON: for messages and the disk, where no value may change unnoticed, and for claims and logs.
import { define } from './host.js';

export const { parse, stringify } = JSON;
const TypedArray = Object.getPrototypeOf(Uint8Array);
const Iterator = Reflect.get(globalThis, 'Iterator');

/** What is being written, while JSON may not change a value without a word. */
let writing = '';
/** The first field with a date in that value. @type {string | undefined} */
let dateField;

/** @typedef {[field: string, result: string, cure: string]} Change */
/** What JSON has changed in the last write: the first field of each type. */
export const written = { changes: /** @type {Record<string, Change> | null} */ (null) };

/** @param {string} what @param {Change} change */
function noteChange(what, ...change) {
  (written.changes ??= {})[what] ??= change;
}

for (const [type, cure] of /** @type {const} */ ([
  [Set, 'use [...set]'],
  [Map, 'use Object.fromEntries(map)'],
  [Promise, 'await it first'],
]))
  define(type.prototype, {
    /** @param {string} field */
    toJSON(field) {
      if (!writing) return this;
      throw new TypeError(
        `The ${field ? `field ${field}` : 'value'} is a ${type.name}, and ${writing} JSON: ${cure}`,
      );
    },
  });

const EMPTIED = 'turns it into {}';
for (const [type, what, result, cure] of [
  [WeakSet, 'a WeakSet', EMPTIED, 'use an array'],
  [WeakMap, 'a WeakMap', EMPTIED, 'use an object'],
  [TypedArray, 'a typed array', 'turns it into a plain object', 'use [...array]'],
  [ArrayBuffer, 'an ArrayBuffer', EMPTIED, 'use [...new Uint8Array(buffer)]'],
  [DataView, 'a DataView', EMPTIED, 'use [...new Uint8Array(view.buffer)]'],
  [Iterator, 'an iterator', EMPTIED, 'use [...iterator]'],
  [RegExp, 'a RegExp', EMPTIED, 'use regexp.source'],
  [Function, 'a function', 'drops it', 'use what it returns'],
  [Error, 'an Error', 'drops its message', 'use error.message and error.code'],
])
  define(type.prototype, {
    /** @param {string} field */
    toJSON(field) {
      if (writing) noteChange(what, field, result, cure);
      return this;
    },
  });

const dateJson = Date.prototype.toJSON;
define(Date.prototype, {
  toJSON(field = '') {
    dateField ??= field;
    return dateJson.call(this);
  },
});

/** @param {unknown} value @param {string} json */
function firstNull(value, json) {
  // Each real null explains one in the text. Most values are not read to their end.
  let left = json.split('null').length - 1;
  /** @type {[field: string, value: unknown] | null} */
  let found = null;
  for (let queue = [{ '': value }], i = 0; i < queue.length && left > 0; i++)
    for (const [field, one] of Array.isArray(queue[i])
      ? Object(queue[i]).entries()
      : Object.entries(queue[i])) {
      if (one === null) left--;
      else if (typeof one === 'number' && !Number.isFinite(one)) return [String(field), one];
      else if (one === undefined && typeof field === 'number') [found, left] = [[`${field}`, one], left - 1];
      else if (typeof one === 'object' && typeof one.toJSON !== 'function') queue.push(one);
    }
  return found;
}

/** Notes the changes to a message that the disk avoids with its tags. @param {unknown} value @param {string} json */
function noteUntagged(value, json) {
  if (dateField !== undefined)
    noteChange('a Date', dateField, 'turns it into a string', 'use date.getTime()');
  const lost = json.includes('null') && firstNull(value, json);
  if (!lost) return;
  const cure = lost[1] === undefined ? 'use null' : 'use a finite number or null';
  noteChange(`${lost[1]}`, `${lost[0]}`, 'turns it into null', cure);
}

/**
 * Plain JSON, as in Maelstrom.
 * @param {unknown} body
 * @param {boolean} [isWritten] the program made the JSON, so nothing is left to change
 */
export function messageJson(body, isWritten) {
  writing = 'messages are';
  written.changes = null;
  dateField = undefined;
  try {
    const json = stringify(body);
    if (!isWritten && json) noteUntagged(body, json);
    return json;
  } finally {
    writing = '';
  }
}

/** On the disk, an object with this field stands for a value that JSON would change. A program's own is put in a list. */
const TAG = '$js';

/** @this {Record<string, unknown>} @param {string} field @param {unknown} value */
function tagged(field, value) {
  const own = this[field];
  if (own instanceof Date) return { [TAG]: 'Date', ms: `${own.getTime()}` };
  if (typeof value === 'object' && value !== null && Object.hasOwn(value, TAG) && !Array.isArray(value))
    return { ...value, [TAG]: [Reflect.get(value, TAG)] };
  const isLost =
    typeof value === 'number' ? !Number.isFinite(value) : value === undefined && Array.isArray(this);
  return isLost ? { [TAG]: `${value}` } : value;
}

/** @param {string} _field @param {Record<string, unknown> | null} value */
function untagged(_field, value) {
  // `parse` leaves a hole in a list for each `undefined`.
  if (Array.isArray(value)) return [...value];
  const tag = value?.[TAG];
  if (Array.isArray(tag)) return { ...value, [TAG]: tag[0] };
  if (tag === 'Date') return new Date(Number(value?.ms));
  return tag === 'undefined' ? undefined : /^(-?Infinity|NaN)$/.test(`${tag}`) ? Number(tag) : value;
}

/** Empty for `undefined`. @param {unknown} value */
export function diskJson(value) {
  writing = 'the disk holds';
  written.changes = null;
  dateField = undefined;
  try {
    const json = stringify(value) ?? '';
    const needsTags =
      dateField !== undefined || json.includes(TAG) || (json.includes('null') && firstNull(value, json));
    return needsTags ? stringify(value, tagged) : json;
  } finally {
    writing = '';
  }
}

/** @param {string} json @returns {unknown} */
export const fromDisk = (json) => (json.includes(TAG) ? parse(json, untagged) : parse(json));

/** For readers: it shows what JSON would hide. @param {string} _field @param {unknown} value */
export function plain(_field, value) {
  if (typeof value !== 'object')
    return typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value))
      ? `${value}`
      : value;
  if (value instanceof Set || value instanceof TypedArray) return [...Object(value)];
  if (value instanceof Map)
    return [...value.keys()].some((key) => Object(key) === key) ? [...value] : Object.fromEntries(value);
  return value instanceof Error || value instanceof RegExp ? `${value}` : value;
}

/** Equal values get equal texts. @param {string} field @param {unknown} value */
export function sorted(field, value) {
  const one = value instanceof Set ? [...value].sort() : plain(field, value);
  if (typeof one !== 'object' || one === null || Array.isArray(one)) return one;
  return Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** @param {unknown} part */
export function word(part) {
  try {
    return typeof part === 'object' && !(part instanceof Error) ? stringify(part, plain) : String(part);
  } catch {
    return '(a value that is no JSON)';
  }
}

/** Tells whether the program has given it a `toString`. @param {unknown} value */
function hasOwnText(value) {
  const { toString } = Object(value);
  return typeof toString === 'function' && !`${toString}`.includes('[native code]');
}

/** As `console.log` joins its values, also with `%s` and its kin. @param {unknown[]} parts */
export function format(parts) {
  const first = parts[0];
  if (parts.length < 2 || typeof first !== 'string' || !first.includes('%')) return parts.map(word).join(' ');
  const rest = parts.slice(1);
  const text = first.replace(/%([sdifjoOc%])/g, (all, letter) => {
    if (letter === '%' || rest.length === 0) return letter === '%' ? '%' : all;
    const value = rest.shift();
    if (letter === 'j') return `${stringify(value)}`;
    if (letter === 'i') return `${parseInt(word(value))}`;
    if (letter === 'f') return `${parseFloat(word(value))}`;
    if (letter === 's' && hasOwnText(value)) return String(value);
    return letter === 'c' ? '' : word(letter === 'd' ? Number(value) : value);
  });
  return [text, ...rest.map(word)].join(' ');
}

/** @param {unknown[]} parts */
export const words = (parts) => format(parts).slice(0, 1_000);
