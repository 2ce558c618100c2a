/** Inputs and values of knobs as people type them, checked against a system: on the command line, and in a page. */
import { parseParamTarget, type Input } from '../../kernel/shared/input';
import { typedInputProblem } from '../../kernel/faults/input-check';
import type { Model } from '../../kernel/model';
import { coerceValue, paramProblem, type ParamSpec, type ParamValue } from '../../kernel/shared/params';
import type { Checked } from '../../patterns/reading/checked';
import type { ItemReader } from '../text/list';
import { isLinkKnob, linkSpecOf } from './link-settings';
import { typedValue } from '../text/typed';
import { parseInput, parseValue, type ValueOf } from '../text/read-input';
import { onNodes } from './targets';

function specOf({ nodes }: Model, target: string): ParamSpec | undefined {
  if (isLinkKnob(target)) return linkSpecOf(target);
  const { node, param = '' } = parseParamTarget(target) ?? {};
  const specs = nodes.find(({ id, group }) => node === id || node === group)?.kind.params;
  return specs && Object.hasOwn(specs, param) ? specs[param] : undefined;
}

/** Reads the values of a knob. What a program would write means what it says. */
export function readerOf(model: Model, target: string): ItemReader {
  const spec = specOf(model, target);
  const allows = (value: ParamValue): boolean =>
    spec ? paramProblem(target, spec, coerceValue(spec, value)) === null : typeof value === 'number';
  const read = (word: string): Checked<ParamValue> => {
    const plain = parseValue(word.trim());
    return spec === undefined || allows(plain) ? { ok: true, value: plain } : typedValue(target, spec, word);
  };
  return { name: target, read, allows };
}

/** Reads an input and checks that its names exist. Otherwise a typing error would have no effect. */
export function readInput(
  model: Model,
  text: string,
  id: string,
  valueOf: ValueOf = (target, word) => readerOf(model, target).read(word),
): Checked<Input> {
  const parsed = parseInput(text, id, valueOf);
  if (!parsed.ok) return parsed;
  const { value: input } = parsed;
  const problem =
    onNodes(model, [input])
      .map((one) => typedInputProblem(model, one))
      .find(Boolean) ?? null;
  return problem === null
    ? { ok: true, value: input }
    : { ok: false, problem: `The input "${text}" is not valid: ${problem}` };
}
