/** The one reader of typed numbers, such as `1,5`, `2k/s`, `50%` and `1m30s`. See `docs/reference/numbers.md`. */
import type { Checked } from '../../patterns/reading/checked';
import { factorOf, isTime, prefixProblem, type Quantity } from './units';

/** The sign before the fraction, where a number such as `1.000` has two readings. */
export type DecimalSign = '.' | ',';

export interface Amount {
  /** NaN if the text is refused. */
  value: number;
  /** Why it is refused, unless it is no number at all. */
  cause?: string;
}

const NONE: Amount = { value: NaN };
const MAX_QUOTED = 20;
/** One sign with three digits behind it groups thousands in one country, and begins the fraction in another. */
const TWO_READINGS = /(?<![\d.,])[1-9]\d{0,2}[.,]\d{3}(?![\d.,])/;
const NUMERAL = /^([1-9]\d{0,2}([ '’_.,])\d{3}(?:\2\d{3})*|\d*)(?:([.,])(\d*))?$/;
/** A numeral, its exponent, and all up to the next numeral. */
const TERM = /([.,]?\d(?:[\d.,'’_]| (?=\d))*)(?:e([+-]?\d+))?(\D*)/giy;
const POWERS = new Map([
  ['k', 3],
  ['K', 3],
  ['M', 6],
]);

/** The numeral as JavaScript writes it; null if its signs fit no language. */
function plainNumeral(numeral: string, decimal: DecimalSign): string | null {
  const match = NUMERAL.exec(numeral);
  if (!match) return null;
  const [, whole, groups = '', point = '', fraction = ''] = match;
  if (groups !== '' && groups === point) return null;
  const isFraction = point === '' && groups === decimal && /^\d+\D\d+$/.test(whole);
  return isFraction ? whole.replace(',', '.') : `${whole.replace(/\D/g, '')}.${fraction}`;
}

/** A power of ten only moves the point, so that 35 % is the same number as 0.35. */
function scaled(numeral: string, power: number, factor: number): number {
  const [mantissa, exponent] = factor.toExponential(14).split('e');
  const value = Number(`${numeral}e${power + Number(exponent)}`);
  return Number(mantissa) === 1 ? value : Number((Number(`${numeral}e${power}`) * factor).toPrecision(15));
}

/** What the letters after a numeral multiply it by, or why they cannot follow it. */
function scaleOf(suffix: string, quantity: Quantity): { power: number; factor: number } | string {
  const problem = prefixProblem(suffix, quantity);
  if (problem !== null) return problem;
  const factor = factorOf(suffix, quantity);
  if (factor !== null) return { power: 0, factor };
  const power = POWERS.get(suffix.charAt(0));
  const factorOfRest = factorOf(suffix.slice(1).trim(), quantity);
  if (power !== undefined && factorOfRest !== null) return { power, factor: factorOfRest };
  return `“${suffix.slice(0, MAX_QUOTED)}” is no unit for it`;
}

/**
 * Reads a number in the unit of a quantity. It uses the whole text, or refuses it.
 * @param decimal without it, a point is decimal, and `1,000` is refused for its two readings
 */
export function readAmount(text: string, quantity: Quantity, decimal?: DecimalSign): Amount {
  const spaced = text.trim().replace(/\s+/g, ' ').replace(/[−–]/g, '-');
  const unsigned = spaced.replace(/^[+-]/, '').replace(/^[x×] ?(.*)/i, '$1×');
  const terms = [...unsigned.matchAll(TERM)];
  if (terms.length === 0) return NONE;
  let sum = 0;
  let lastFactor = Infinity;
  for (const [, numeral, exponent = '', letters] of terms) {
    const hasTwoReadings = TWO_READINGS.exec(numeral)?.[0] === numeral;
    if (hasTwoReadings && numeral.includes(',') && decimal === undefined)
      return { value: NaN, cause: `write ${numeral.replace(',', '')} or ${numeral.replace(',', '.')}` };
    const plain = plainNumeral(numeral, decimal ?? '.');
    if (plain === null)
      return { value: NaN, cause: 'its signs neither group thousands nor begin a fraction' };
    const suffix = letters.trim();
    const scale = scaleOf(suffix, quantity);
    if (typeof scale === 'string') return { value: NaN, cause: scale };
    // Only a time has several terms, from its largest unit to its smallest.
    if (terms.length > 1 && !(isTime(quantity.unit) && isTime(suffix) && scale.factor < lastFactor))
      return { value: NaN, cause: 'that is more than one number' };
    const value = scaled(plain, Number(exponent) + scale.power, scale.factor);
    if (!Number.isFinite(value) || (value === 0 && /[1-9]/.test(plain))) return NONE;
    sum = terms.length > 1 ? Number((sum + value).toPrecision(15)) : value;
    lastFactor = scale.factor;
  }
  return { value: spaced.startsWith('-') ? 0 - sum : sum };
}

/** Adds the cause, if there is one, to a sentence that refuses a text. */
export function withCause(sentence: string, { cause }: Amount): string {
  return cause === undefined ? sentence : `${sentence.replace(/\.$/, '')}: ${cause}.`;
}

export interface NumberRange {
  unit?: string;
  min: number;
  max?: number;
  isWhole?: boolean;
}

/** Reads the number in a field whose label names it. */
export function readInRange(text: string, range: NumberRange, decimal: DecimalSign): Checked<number> {
  const { unit = '', min, max = Infinity, isWhole = false } = range;
  const amount = readAmount(text, { unit }, decimal);
  const { value } = amount;
  if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return { ok: true, value };
  const limits = `${max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`} ${unit}`.trim();
  return { ok: false, problem: withCause(`Type a ${isWhole ? 'whole ' : ''}number ${limits}.`, amount) };
}

/** Reads a count or a seed. NaN for any other text, also for `1.000`, which is 1 only in some languages. */
export function readWhole(text: string): number {
  const { value } = readAmount(text, { unit: '' }, '.');
  const isDoubtful = text.includes('.') && TWO_READINGS.test(text);
  return Number.isSafeInteger(value) && !isDoubtful ? value : NaN;
}

/**
 * Reads a duration, which needs a unit.
 * @returns microseconds, rounded to an integer, or null when the text is not a duration or too long to count.
 */
export function parseDurationUs(text: string): number | null {
  const us = Math.round(readAmount(text, { unit: 'µs', needsUnit: true }).value);
  return Number.isSafeInteger(us) ? us : null;
}

/** A sentence on how a number with two readings was read; null for any other. */
export function readingOf(text: string, value: unknown): string | null {
  const typed = text.trim();
  const isPlain = typeof value !== 'number' || !TWO_READINGS.test(typed) || String(value) === typed;
  return isPlain ? null : `${typed} was read as ${value}.`;
}
