/** The values of knobs in a command: after `--set` and `--vary`, and in the input `set`. */
import type { Model } from '../kernel/model';
import type { ValueOf } from '../scenario/text/axis';
import { buildModel, type KnobValues } from '../scenario/model/build';
import { readingOf } from '../scenario/text/typed';
import { readValue } from '../scenario/model/typed-input';
import type { Scenario } from '../scenario/system/types';
import type { Host } from './host';
import { UsageError } from './usage-error';

/** Reads values as people type them, and says how a number with two readings was read. */
export function valueIn({ catalogue, note }: Host, scenario: Scenario): ValueOf {
  let model: Model | undefined;
  return (target, word) => {
    const value = readValue((model ??= buildModel(catalogue, scenario)), target, word);
    const reading = readingOf(word, value);
    if (reading !== null) note(reading);
    return value;
  };
}

export function readKnobs(host: Host, scenario: Scenario, texts: readonly string[]): KnobValues {
  const valueOf = valueIn(host, scenario);
  const knobs = texts.map((text) => {
    const at = text.indexOf('=');
    if (at <= 0) throw new UsageError(`--set must look like lb.strategy=powerOfTwo, not "${text}".`);
    const target = text.slice(0, at).trim();
    return [target, valueOf(target, text.slice(at + 1))] as const;
  });
  const targets = knobs.map(([target]) => target);
  for (const target of new Set(targets.filter((one, index) => targets.indexOf(one) < index)))
    host.note(`${target} is set more than once; the last value counts.`);
  return Object.fromEntries(knobs);
}
