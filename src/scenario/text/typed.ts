/** The values of parameters as people type them: `10 /s`, `On`, `LIFO`. Page and command line read them alike. */
import { paramProblem, type ParamSpec, type ParamValue } from '../../kernel/shared/params';
import type { Checked } from '../../patterns/reading/checked';
import { readAmount, withCause, type DecimalSign } from './number';

const SWITCHED = new Map([
  ...['true', 'on', 'yes', '1'].map((word) => [word, true] as const),
  ...['false', 'off', 'no', '0'].map((word) => [word, false] as const),
]);

/** The value of a parameter in a text. Only an unreadable number is refused: the caller checks all other values. */
export function typedValue(
  name: string,
  spec: ParamSpec,
  text: string,
  decimal: DecimalSign = '.',
): Checked<ParamValue> {
  const trimmed = text.trim();
  if (spec.type !== 'number') return { ok: true, value: typedWord(spec, trimmed) };
  const amount = readAmount(trimmed, spec, decimal);
  if (!Number.isNaN(amount.value)) return { ok: true, value: amount.value };
  return { ok: false, problem: withCause(paramProblem(name, spec, trimmed) ?? '', amount) };
}

/** An unknown word stays as it is, so that a refusal names what was typed. */
function typedWord(spec: Exclude<ParamSpec, { type: 'number' }>, trimmed: string): ParamValue {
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
