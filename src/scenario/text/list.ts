/** The one reader of typed lists, such as `1,2,5`, `0,5;1,5` and `1s..3s:500ms`. It refuses what has two readings. */
import type { ParamValue } from '../../kernel/shared/params';
import type { Checked } from '../../patterns/reading/checked';

/** How the values of one list are read. */
export interface ItemReader {
  /** What is given the values. */
  name: string;
  read: (word: string) => Checked<ParamValue>;
  /** Whether it can take a value. This only helps to tell two readings apart: the caller checks the result. */
  allows: (value: ParamValue) => boolean;
}

export interface List {
  values: ParamValue[];
  /** Each word that was read, with its value. */
  words: [word: string, value: ParamValue][];
}

const MAX_VALUES = 10_000;
const MAX_QUOTED = 60;
const SEMICOLONS = 'Put semicolons between the values, as in 1,5;2,5 or 1500;2500.';
const BARE = /^[\d\s.,'’_+−–-]+$/;
/** Decimals are not exact, so the number of steps in a range is rounded with this tolerance. */
const TOLERANCE = 1e-6;

function refuse(problem: string): Checked<never> {
  return { ok: false, problem };
}

function cannotTake({ name }: ItemReader, text: string, cause: string): Checked<never> {
  return refuse(`${name} cannot take "${text.slice(0, MAX_QUOTED)}": ${cause}.`);
}

/** Semicolons separate the items if there are any, and otherwise commas do. */
export function splitList(text: string): string[] {
  return text.split(text.includes(';') ? ';' : ',').map((item) => item.trim());
}

function factorBetween(a: ParamValue, b: ParamValue): number {
  const ratio = Math.abs(Number(a) / Number(b));
  return Math.max(ratio, 1 / ratio);
}

/** Refuses `1,2,5s`: a bare number that would be closer to its neighbour if it had the neighbour's unit. */
function checkUnits(reader: ItemReader, text: string, words: List['words']): Checked<null> {
  for (const [index, [word, value]] of words.entries()) {
    if (!BARE.test(word)) continue;
    for (const [neighbour, near] of words.slice(Math.max(0, index - 1), index + 2)) {
      const withUnit = word + neighbour.replace(/^.*\d/, '');
      const other = reader.read(withUnit);
      if (other.ok && factorBetween(other.value, near) < factorBetween(value, near))
        return cannotTake(reader, text, `${word} could mean ${withUnit}, so give each number its unit`);
    }
  }
  return { ok: true, value: null };
}

function readWords(reader: ItemReader, texts: readonly string[]): Checked<List> {
  const words: List['words'] = [];
  for (const word of texts) {
    const read = word === '' ? refuse(`${reader.name} is given an empty value.`) : reader.read(word);
    if (!read.ok) return read;
    words.push([word, read.value]);
  }
  return { ok: true, value: { values: words.map(([, value]) => value), words } };
}

function decimalsOf(value: number): number {
  const [digits, exponent] = value.toExponential().split('e');
  return Math.min(100, Math.max(0, digits.replace(/^-?\d\.?/, '').length - Number(exponent)));
}

/** `from..to` or `from..to:step`, with both ends. */
function readRange(reader: ItemReader, text: string): Checked<List> {
  const malformed = cannotTake(reader, text, 'a range looks like 2..6 or 0.1..0.5:0.1');
  const texts = text.split(/\.\.|:/).map((word) => word.trim());
  if (!/^[^:]+\.\.[^:]+(:[^:]+)?$/.test(text) || text.split(/\.(?=\.)/).length > 2) return malformed;
  const read = readWords(reader, texts);
  if (!read.ok) return read;
  const { values: numbers, words } = read.value;
  if (!numbers.every((one) => typeof one === 'number')) return malformed;
  const [from, to, step = 1] = numbers;
  if (step < 0) return malformed;
  const units = checkUnits(reader, text, words);
  if (!units.ok) return units;
  const range = `The range ${text} of ${reader.name}`;
  if (step === 0) return refuse(`${range} never gets on: its step is 0.`);
  if (from > to) return refuse(`${range} is empty: it begins above its end.`);
  const steps = Math.floor((to - from) / step + TOLERANCE);
  // In `1s..3s`, a step of 1 would be a millisecond.
  const isScaled = words.some(([word, value]) => {
    const bare = reader.read(word.replace(/\D+$/, ''));
    return !bare.ok || bare.value !== value;
  });
  if (words.length < 3 && from < to && (isScaled || to - from - steps > TOLERANCE))
    return refuse(`${range} needs a step, as in 0.1..0.5:0.1.`);
  if (steps === 0 && from < to) return refuse(`${range} has a step that is longer than the range.`);
  if (steps >= MAX_VALUES) return tooMany(reader);
  const digits = Math.max(decimalsOf(from), decimalsOf(step));
  const values = Array.from({ length: steps + 1 }, (_, i) => 0 + Number((from + i * step).toFixed(digits)));
  return { ok: true, value: { values, words } };
}

function tooMany({ name }: ItemReader): Checked<never> {
  return refuse(`${name} is given more than ${MAX_VALUES} values.`);
}

function readItem(reader: ItemReader, item: string): Checked<List> {
  return item.includes('..') ? readRange(reader, item) : readWords(reader, [item]);
}

function readItems(reader: ItemReader, items: readonly string[]): Checked<List> {
  const list: List = { values: [], words: [] };
  for (const item of items) {
    const read = readItem(reader, item.trim());
    if (!read.ok) return read;
    list.values.push(...read.value.values);
    list.words.push(...read.value.words);
    if (list.values.length > MAX_VALUES) return tooMany(reader);
  }
  const twice = list.values.find((value, index) => list.values.indexOf(value) !== index);
  if (twice !== undefined) return refuse(`${reader.name} is given the value ${String(twice)} twice.`);
  return { ok: true, value: list };
}

/** Whether a comma between two digits could also be part of a value. */
function hasInnerComma(reader: ItemReader, text: string): boolean {
  const items = text.includes(';') ? [] : text.split(',');
  return items.slice(1).some((item, index) => {
    if (!/^\d/.test(item) || !/\d$/.test(items[index])) return false;
    const joined = readItem(reader, `${items[index]},${item}`.trim());
    return joined.ok && joined.value.values.every(reader.allows);
  });
}

function isSorted(values: readonly ParamValue[]): boolean {
  const rises = values.slice(1).map((value, index) => value > values[index]);
  return new Set(rises).size < 2;
}

/** Reads values and ranges, none of which may repeat. @param list a text, or its items where a program has them apart */
export function readList(reader: ItemReader, list: string | readonly string[]): Checked<List> {
  if (typeof list !== 'string') return readItems(reader, list);
  const items = splitList(list);
  if (!list.includes(';') && /\d,0\d/.test(list))
    return cannotTake(reader, list, 'commas separate the values, so write 1000 for 1,000 and 0.05 for 0,05');
  if (items.length === 1 && /^[^:]*[^\s.]\s+\d/.test(items[0]) && !list.includes('..'))
    return cannotTake(reader, list, 'put commas between the values, and no spaces within one');
  const read = readItems(reader, items);
  const isDoubtful = !read.ok || !isSorted(read.value.values) || /,\s/.test(list);
  if (isDoubtful && hasInnerComma(reader, list))
    return refuse(
      `${read.ok ? `In "${list.slice(0, MAX_QUOTED)}" of ${reader.name}, a comma could be part of a number.` : read.problem} ${SEMICOLONS}`,
    );
  if (!read.ok) return read;
  const units = checkUnits(reader, list, read.value.words);
  return units.ok ? read : units;
}
