/**
 * The varied parameter and its values, in words: `lb.strategy=roundRobin,powerOfTwo`, `servers.present=2..6`,
 * `lb.loadFactor=1.1..2:0.1`.
 */
import type { ParamValue } from '../../kernel/shared/params';
import type { Checked } from '../../patterns/reading/checked';
import { parseValue } from './read-input';

/** A knob and the values that it takes one after the other. */
export interface Axis {
  target: string;
  values: readonly ParamValue[];
}

/** The most values of one knob. */
const MOST_VALUES = 10_000;

/** Reads one typed value of a knob. */
export type ValueOf = (target: string, word: string) => ParamValue;

/**
 * Reads a knob with its values: a list of values and of ranges `from..to` or `from..to:step`, both ends included. A
 * list with semicolons may have decimal commas.
 */
export function parseAxis(text: string, valueOf: ValueOf = (_, word) => parseValue(word)): Checked<Axis> {
  const at = text.indexOf('=');
  if (at <= 0) {
    return problem(
      `"${text}" varies nothing: it must look like lb.strategy=roundRobin,powerOfTwo or servers.present=2..6:2.`,
    );
  }
  return axisOf(text.slice(0, at), text.slice(at + 1).split(text.includes(';') ? ';' : ','), valueOf);
}

/** @param items values and ranges */
export function axisOf(target: string, items: readonly string[], valueOf: ValueOf): Checked<Axis> {
  const values: ParamValue[] = [];
  for (const item of items) {
    const read = (item.includes('..') ? parseRange : parseItem)(target, item.trim(), valueOf);
    if (!read.ok) return read;
    values.push(...read.value);
    if (values.length > MOST_VALUES) return tooMany(target);
  }
  const twice = values.find((value, index) => values.indexOf(value) !== index);
  if (twice !== undefined) return problem(`${target} is given the value ${String(twice)} twice.`);
  return { ok: true, value: { target, values } };
}

function problem(sentence: string): Checked<never> {
  return { ok: false, problem: sentence };
}

function tooMany(target: string): Checked<never> {
  return problem(`${target} is given more than ${MOST_VALUES} values.`);
}

function parseItem(target: string, item: string, valueOf: ValueOf): Checked<ParamValue[]> {
  if (item === '') return problem(`${target} is given an empty value.`);
  if (/^0\d\d$/.test(item))
    return problem(
      `${target} cannot take "${item}": commas separate the values, so write 1000 and not 1,000.`,
    );
  return { ok: true, value: [valueOf(target, item)] };
}

function parseRange(target: string, text: string, valueOf: ValueOf): Checked<number[]> {
  const [, ...words] = /^([^:]+?)\.{2,3}([^:]+)(?::(.+))?$/.exec(text) ?? [];
  const hasStep = words.at(2) !== undefined;
  const numbers = words.slice(0, hasStep ? 3 : 2).map((word) => valueOf(target, word.trim()));
  const [from, to, step = 1] = numbers.map(Number);
  if (numbers.length === 0 || numbers.some((one) => typeof one !== 'number') || step < 0)
    return problem(`${target} cannot take "${text}": a range looks like 2..6 or 0.1..0.5:0.1.`);
  if (step === 0) return problem(`The range ${text} of ${target} never gets on: its step is 0.`);
  if (from > to) return problem(`The range ${text} of ${target} is empty: it begins above its end.`);
  // The number of steps is rounded down with a small tolerance, because decimals are not exact.
  const steps = Math.floor((to - from) / step + 1e-6);
  if (!hasStep && to - from - steps > 1e-6)
    return problem(`The range ${text} of ${target} needs a step, as in 0.1..0.5:0.1.`);
  if (steps >= MOST_VALUES) return tooMany(target);
  const digits = Math.max(decimalsOf(from), decimalsOf(step));
  const value = Array.from({ length: steps + 1 }, (_, i) => Number((from + i * step).toFixed(digits)));
  return { ok: true, value };
}

function decimalsOf(value: number): number {
  return value.toFixed(9).replace(/^.*\.|0+$/g, '').length;
}
