/** Reads inputs in the words that `words.ts` writes. */
import {
  ACTION_NAMES,
  actionSpec,
  argProblem,
  isActionName,
  type ActionSpec,
  type Input,
} from '../../kernel/shared/input';
import type { ParamValue } from '../../kernel/shared/params';
import type { Checked } from '../../patterns/reading/checked';
import { parseDurationUs, readAmount } from './number';
import { EMPTY_VALUE } from './words';

/** Reads the value of a setting. */
export type ValueOf = (target: string, word: string) => Checked<ParamValue>;

const actionNames = ACTION_NAMES.join(', ');

/** The times at the start of an input, typed with spaces: `10 s`, `2 s .. 5 s`. */
const SPACED_TIMES = /^[\d.,]+ ?(?:[mu]?s|sec|min|h)(?: ?\.\. ?[\d.,]+ ?(?:[mu]?s|sec|min|h))?(?=\s)/i;

function withoutSpace(text: string): string {
  return text.replaceAll(' ', '');
}

/**
 * Reads one input.
 * @param id the id of the clip, which must be unique in its log
 * @param valueOf without it, the value of `set` is read as a program writes it
 */
export function parseInput(text: string, id: string, valueOf: ValueOf = plainValue): Checked<Input> {
  const words = text.trim().replace(SPACED_TIMES, withoutSpace).split(/\s+/);
  const times = parseTimes(words[0]);
  if (!times) return problem(text, `starts with "${words[0]}", which is no time such as 10s or 2s..5s`);
  const action = words.at(1)?.toLowerCase() ?? '';
  if (!isActionName(action))
    return problem(text, `has no known action: "${words.at(1) ?? ''}" is not one of ${actionNames}`);
  const spec = actionSpec(action);
  if (!spec.lasts && times.untilUs !== null)
    return problem(text, `says until when, but ${action} is over at once`);
  const rest = spec.target === 'sides' || spec.target === 'any' ? joinSides(words.slice(2)) : words.slice(2);
  const input = { id, ...times, action, muted: false };
  const target = rest[0] ?? '';
  if (spec.target === 'any') return { ok: true, value: { ...input, target, args: [] } };
  if (target === '' && spec.target === 'onOff') return problem(text, 'must end in on or off');
  if (target === '') return problem(text, `says nothing of what to ${action}`);
  const lasts = action === 'spike' && times.untilUs === null ? rest[2] : undefined;
  const args = parseArgs(spec, lasts === undefined ? rest.slice(1) : [rest[1], ...rest.slice(3)]);
  if (typeof args === 'string') return problem(text, args);
  if (spec.arg?.unit === 'value') {
    const read = valueOf(target, String(args[0]));
    if (!read.ok) return { ok: false, problem: `The input "${text}" is not valid: ${read.problem}` };
    args[0] = read.value;
  }
  const wrong = argProblem(action, args);
  if (wrong !== null) return { ok: false, problem: wrong };
  const value = { ...input, target, args };
  return lasts === undefined ? { ok: true, value } : lastingFor(text, value, lasts);
}

function problem(text: string, what: string): Checked<never> {
  return { ok: false, problem: `The input "${text.slice(0, 80)}" ${what}.` };
}

function parseTimes(text: string): { atUs: number; untilUs: number | null } | null {
  const parts = text.split('..');
  const atUs = parseDurationUs(parts[0]);
  if (atUs === null || atUs < 0 || parts.length > 2 || text.includes('...')) return null;
  if (parts.length === 1) return { atUs, untilUs: null };
  const untilUs = parseDurationUs(parts[1]);
  return untilUs === null || untilUs <= atUs ? null : { atUs, untilUs };
}

/** The words of a partition may be written with or without spaces around commas and the bar. */
function joinSides(words: readonly string[]): string[] {
  return [
    words
      .join(' ')
      .replace(/\s*,\s*/g, ',')
      .replace(/\s*\|\s*/g, ' | '),
  ];
}

function parseArgs(spec: ActionSpec, words: readonly string[]): ParamValue[] | string {
  const { arg } = spec;
  if (!arg) return words.length > 0 ? `has "${words[0]}" too much at its end` : [];
  if (arg.unit === 'word') {
    if (words.length === 0) return 'does not say which action to do';
    // All that follows the name of an action is its one text.
    return words.length === 1 ? [words[0]] : [words[0], words.slice(1).join(' ')];
  }
  if (words.length === 0) return arg.unit === 'value' ? 'does not say which value to set' : [arg.default];
  // The unit of a number may be a word of its own: `20 %`, `50 ms`.
  const isSpaced = words.length === 2 && /^[+\-−.]?\d/.test(words[0]) && !/\d/.test(words[1]);
  if (words.length > 1 && !isSpaced) return `has "${words[1]}" too much at its end`;
  const word = words.join(' ');
  const value = parseArg(arg.unit, word);
  return value === null ? `has "${word}" where a ${ARG_WORDS[arg.unit]} belongs` : [value];
}

type ArgUnit = NonNullable<ActionSpec['arg']>['unit'];

const ARG_WORDS: Record<ArgUnit, string> = {
  factor: 'factor such as 5 or 10x',
  duration: 'duration such as +50ms',
  ratio: 'ratio such as 20% or 0.2',
  bytes: 'number of bytes',
  value: 'value',
  word: 'word',
};

const ARG_QUANTITIES = { factor: { unit: '×' }, ratio: { unit: '', max: 1 }, bytes: { unit: 'bytes' } };

function parseArg(unit: ArgUnit, word: string): ParamValue | null {
  if (unit === 'duration') return parseDurationUs(word);
  if (unit === 'value' || unit === 'word') return word === EMPTY_VALUE ? '' : word;
  const { value } = readAmount(word, ARG_QUANTITIES[unit]);
  return value >= 0 && (unit !== 'ratio' || value <= 1) ? value : null;
}

/** The value of a setting whose type is unknown: true, false, a number without a unit or separators, or a word. */
export function parseValue(word: string): ParamValue {
  if (word === 'true' || word === 'false') return word === 'true';
  const value = /^[\d.e+-]+$/i.test(word) ? readAmount(word, { unit: '' }).value : NaN;
  return Number.isNaN(value) ? word : value;
}

function plainValue(_target: string, word: string): Checked<ParamValue> {
  return { ok: true, value: parseValue(word) };
}

/** A spike can have a duration: `spike clients 10x 5s`. */
function lastingFor(text: string, input: Input, lasts: string): Checked<Input> {
  const lastsUs = parseDurationUs(lasts);
  if (lastsUs === null || lastsUs <= 0)
    return problem(text, `has "${lasts}" where a duration such as 5s belongs`);
  return { ok: true, value: { ...input, untilUs: input.atUs + lastsUs } };
}
