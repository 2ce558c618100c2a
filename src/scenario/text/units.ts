/** The units that may follow a typed number, and what they multiply it by. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';

/** What a number stands for. The spec of a numeric parameter is one. */
export interface Quantity {
  /** The unit of a bare number and of the result. */
  unit: string;
  /** A quantity of at most 1 is a share, and may be typed in per cent. */
  max?: number;
  needsUnit?: boolean;
}

type Sizes = readonly (readonly [name: RegExp, size: number])[];

const TIMES: Sizes = [
  [/^([uµμ]s(ecs?)?|microseconds?)$/i, 1],
  [/^(ms(ecs?)?|milliseconds?)$/i, US_PER_MS],
  [/^s(ecs?|econds?)?$/i, US_PER_S],
  [/^m(ins?|inutes?)?$/i, 60 * US_PER_S],
  [/^h(rs?|ours?)?$/i, 3_600 * US_PER_S],
];
const BYTES: Sizes = [
  [/^b(ytes?)?$/i, 1],
  [/^kb$/i, 1e3],
  [/^mb$/i, 1e6],
  [/^gb$/i, 1e9],
  [/^kib$/i, 2 ** 10],
  [/^mib$/i, 2 ** 20],
  [/^gib$/i, 2 ** 30],
];
const RATE = /^(.*?) ?(?:\/ ?|\b(?:per|an?) )(\p{L}+)$/iu;
/** What a rate may count. Any other word could be a factor or another unit, as in `2 thousand/s` and `2 kb/s`. */
const COUNTED =
  /^((req(uest)?|msg|message|op(eration)?|call|event|read|write|job|order|record|transaction)s?|quer(y|ies)|)$/i;

function sizeIn(sizes: Sizes, name: string): number | undefined {
  return sizes.find(([pattern]) => pattern.test(name))?.[1];
}

export function isTime(unit: string): boolean {
  return sizeIn(TIMES, unit) !== undefined;
}

/** What is counted, and in how many microseconds. */
function rateOf(unit: string): { noun: string; us: number } | null {
  const [, noun = '', time = ''] = RATE.exec(unit) ?? /^[rqt]()p([sm])$/i.exec(unit) ?? [];
  const us = sizeIn(TIMES, time);
  return us === undefined ? null : { noun, us };
}

/** `1 entry` has the unit `entries`. */
function isSameWord(typed: string, own: string): boolean {
  const word = typed.toLowerCase().replace(/^x(?= |$)/, '×');
  const plurals = /\p{L}$/u.test(word) ? [`${word}s`, `${word}es`, word.replace(/y$/, 'ies')] : [];
  return [word, ...plurals].includes(own.toLowerCase());
}

/** How many of the quantity's unit one of the typed unit is; null if it measures something else. */
export function factorOf(typed: string, { unit, max = Infinity, needsUnit }: Quantity): number | null {
  if (typed === '') return needsUnit ? null : 1;
  for (const sizes of [TIMES, BYTES]) {
    const ownSize = sizeIn(sizes, unit);
    const size = sizeIn(sizes, typed);
    if (ownSize !== undefined) return size === undefined ? null : size / ownSize;
  }
  if (isSameWord(typed, unit)) return 1;
  const ownRate = rateOf(unit);
  if (!ownRate) return typed === '%' && max <= 1 ? 0.01 : null;
  const rate = rateOf(typed);
  const isCounted = rate && (COUNTED.test(rate.noun) || isSameWord(rate.noun, ownRate.noun));
  return isCounted ? ownRate.us / rate.us : null;
}

/** Why a lone `k` or `M` has two readings here: `64M` of memory is not 64 million MB. */
export function prefixProblem(suffix: string, { unit, needsUnit }: Quantity): string | null {
  if (suffix === 'M' && isTime(unit) && !needsUnit) return 'write min for minutes';
  if (/^[km]$/i.test(suffix) && (sizeIn(BYTES, unit) ?? 1) > 1) return 'write its unit, such as kB or MB';
  return /^m\b/.test(suffix) && !isTime(unit) ? 'write M for millions' : null;
}
