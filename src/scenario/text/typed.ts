/** Values as people type them: `1,5`, `1 000`, `10 /s`, `50%`, `2s`, `On`, `LIFO`. Page and command line read them alike. */
import type { NumberSpec, ParamSpec, ParamValue } from '../../kernel/shared/params';
import { parseDurationUs, US_PER_MS, US_PER_S } from '../../kernel/shared/time';

/** The sign before the fraction, where a number such as `1.000` has two readings. */
export type DecimalSign = '.' | ',';

const TIMES: Readonly<Record<string, number>> = { k: 1e3, m: 1e6 };
const UNITS_OF_TIME = new Map([
  ['ms', US_PER_MS],
  ['s', US_PER_S],
  ['min', 60 * US_PER_S],
]);
/** One sign with three digits behind it groups thousands in one country, and begins the fraction in another. */
const TWO_READINGS = /^[+\-−]?[1-9]\d{0,2}[.,]\d{3}(?![\d.,])/;
const WRITTEN = /^([+-]?)(\d{1,3}([ '’_.,])\d{3}(?:\3\d{3})*|\d*)(?:([.,])(\d*))?(e[+-]?\d+)? ?([km]?)$/;

/** Reads a number without a unit; NaN when the text is none. */
export function typedNumber(text: string, decimal: DecimalSign = '.'): number {
  const plain = text.trim().toLowerCase().replace(/\s+/g, ' ').replace(/^[−–]/, '-');
  const match = WRITTEN.exec(plain);
  if (!match) return NaN;
  const [, sign, whole, groups = '', point = '', fraction = '', power = '', times] = match;
  if (whole + fraction === '' || (groups !== '' && groups === point)) return NaN;
  const isOneSign = point === '' && /^\d+[.,]\d+$/.test(whole);
  const isFraction = isOneSign && (groups === decimal || whole.startsWith('0'));
  const digits = isFraction ? whole.replace(',', '.') : `${whole.replace(/\D/g, '')}.${fraction}`;
  const value = exact(Number(sign + digits + power) * (TIMES[times] ?? 1));
  return Number.isFinite(value) ? value : NaN;
}

/** Without the error that a product of decimals has: 1.1 × 1000 is 1100. */
function exact(value: number): number {
  return Number(value.toPrecision(15));
}

/** Reads a number with or without its unit. A time may be in another unit, and a share in per cent. */
export function typedAmount(
  text: string,
  { unit, max }: Pick<NumberSpec, 'unit' | 'max'>,
  decimal: DecimalSign = '.',
): number {
  const [, digits = '', rest = ''] =
    /^([^a-zµ%/×]*\d)\s*(.*)$/i.exec(text.trim().replace(/^[x×] ?(.*)/i, '$1×')) ?? [];
  const number = typedNumber(digits, decimal);
  const usEach = UNITS_OF_TIME.get(unit);
  const us = usEach === undefined || rest === '' ? null : parseDurationUs(`${number}${rest}`);
  if (usEach !== undefined && us !== null) return us / usEach;
  if (rest === '%' && unit !== '%') return max <= 1 ? exact(number / 100) : NaN;
  const sentence = unitOf(rest);
  const own = unitOf(unit);
  if (sentence === own || `${sentence}s` === own || (sentence.endsWith('/s') && own.endsWith('/s')))
    return number;
  return typedNumber(text, decimal);
}

/** One spelling of a unit. */
function unitOf(words: string): string {
  const unit = words.toLowerCase().replace(/\s*(\/|per |an? )\s*s(ec|econd)?$|^[rq]ps$/, '/s');
  return unit === 'x' ? '×' : unit;
}

const SWITCHED = new Map([
  ...['true', 'on', 'yes', '1'].map((word) => [word, true] as const),
  ...['false', 'off', 'no', '0'].map((word) => [word, false] as const),
]);

/** The value of a parameter in a text. What cannot be read stays text, so that a refusal names what was typed. */
export function typedValue(spec: ParamSpec, text: string, decimal: DecimalSign = '.'): ParamValue {
  const trimmed = text.trim();
  if (spec.type === 'number') {
    const value = typedAmount(trimmed, spec, decimal);
    return Number.isNaN(value) ? trimmed : value;
  }
  if (spec.type === 'switch') return SWITCHED.get(trimmed.toLowerCase()) ?? trimmed;
  if (spec.type === 'ref' || spec.type === 'name') return trimmed;
  const meant = (name: 'value' | 'title') => spec.options.find((one) => bare(one[name]) === bare(trimmed));
  return (
    (spec.options.find(({ value }) => value === trimmed) ?? meant('value') ?? meant('title'))?.value ??
    trimmed
  );
}

/** `power-of-two`, `Power of two` and `powerOfTwo` are one word. */
function bare(word: string): string {
  return word.toLowerCase().replace(/[\s_-]/g, '');
}

/** A sentence on how a number with two readings was read; null for any other. */
export function readingOf(text: string, value: ParamValue): string | null {
  const typed = text.trim();
  const isPlain = typeof value !== 'number' || !TWO_READINGS.test(typed) || String(value) === typed;
  return isPlain ? null : `${typed} was read as ${value}.`;
}
