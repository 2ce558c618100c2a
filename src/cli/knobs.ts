/** The values of knobs in a command: after `--set` and `--vary`, and in the input `set`. */
import { parseParamTarget } from '../kernel/input';
import { heldValue, paramProblem, real, type ParamSpec } from '../kernel/params';
import type { ValueOf } from '../scenario/axis';
import { buildModel, LATENCY_KNOB, LOSS_KNOB, type KnobValues } from '../scenario/build';
import { readingOf, typedValue } from '../scenario/typed';
import type { Scenario } from '../scenario/types';
import { parseValue } from '../scenario/words';
import { note, UsageError } from './usage-error';

/** Of the latency of all links only the unit is needed here: the scenario checks its range. */
const LATENCY = real({ title: '', help: '', unit: 'ms', min: 0, max: Infinity, default: 0 });
const LOSS = real({ title: '', help: '', unit: '', min: 0, max: 1, default: 0 });

function specOf(scenario: Scenario, target: string): ParamSpec | undefined {
  if (target === LATENCY_KNOB) return LATENCY;
  if (target === LOSS_KNOB) return LOSS;
  const { node, param = '' } = parseParamTarget(target) ?? {};
  const specs = buildModel(scenario).nodes.find(({ id, group }) => node === id || node === group)?.kind
    .params;
  return specs && Object.hasOwn(specs, param) ? specs[param] : undefined;
}

/** Reads values as people type them. What a program would write means what it says. */
export function valueIn(scenario: Scenario): ValueOf {
  const specs = new Map<string, ParamSpec | undefined>();
  return (target, word) => {
    if (!specs.has(target)) specs.set(target, specOf(scenario, target));
    const spec = specs.get(target);
    const plain = parseValue(word);
    const fits = spec === undefined || paramProblem(target, spec, heldValue(spec, plain)) === null;
    const value = fits ? plain : typedValue(spec, word);
    note(readingOf(word, value));
    return value;
  };
}

export function readKnobs(scenario: Scenario, texts: readonly string[]): KnobValues {
  const valueOf = valueIn(scenario);
  const knobs = texts.map((text) => {
    const at = text.indexOf('=');
    if (at <= 0) throw new UsageError(`--set must look like lb.strategy=powerOfTwo, not "${text}".`);
    const target = text.slice(0, at).trim();
    return [target, valueOf(target, text.slice(at + 1))] as const;
  });
  const targets = knobs.map(([target]) => target);
  for (const target of new Set(targets.filter((one, index) => targets.indexOf(one) < index)))
    note(`${target} is set more than once; the last value counts.`);
  return Object.fromEntries(knobs);
}
