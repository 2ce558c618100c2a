/** The values of knobs in a command: after `--set` and `--vary`, and in the input `set`. */
import type { Model } from '../kernel/model';
import type { ParamValue } from '../kernel/shared/params';
import type { Checked } from '../patterns/reading/checked';
import { buildModel, type KnobValues } from '../scenario/model/build';
import { readerOf } from '../scenario/model/typed-input';
import { readList, type ItemReader } from '../scenario/text/list';
import { readingOf } from '../scenario/text/number';
import type { ValueOf } from '../scenario/text/read-input';
import type { Scenario } from '../scenario/system/types';
import type { Host } from './host';
import { UsageError } from './usage-error';

/** `lb.strategy=roundRobin,powerOfTwo`, or a name with its values apart. */
export type Varied = string | readonly [name: string, items: readonly string[]];

function accepted<T>(read: Checked<T>): T {
  if (!read.ok) throw new UsageError(read.problem);
  return read.value;
}

/** Says how a number with two readings was read. */
export function noteReading({ note }: Host, word: string, value: ParamValue): void {
  const reading = readingOf(word, value);
  if (reading !== null) note(reading);
}

export function valueIn(host: Host, scenario: Scenario): ValueOf {
  let model: Model | undefined;
  return (target, word) => {
    const read = readerOf((model ??= buildModel(host.catalogue, scenario)), target).read(word);
    if (read.ok) noteReading(host, word, read.value);
    return read;
  };
}

export function splitVaried(varied: Varied): readonly [name: string, list?: string | readonly string[]] {
  if (typeof varied !== 'string') return varied;
  const at = varied.indexOf('=');
  return at < 0 ? [varied.trim()] : [varied.slice(0, at).trim(), varied.slice(at + 1)];
}

/** The values after `--vary`, in every command. */
export function readVaried(host: Host, reader: ItemReader, list: string | readonly string[]): ParamValue[] {
  const { values, words } = accepted(readList(reader, list));
  for (const [word, value] of words) noteReading(host, word, value);
  return values;
}

export function readKnobs(host: Host, scenario: Scenario, texts: readonly string[]): KnobValues {
  const valueOf = valueIn(host, scenario);
  const knobs = texts.map((text) => {
    const at = text.indexOf('=');
    if (at <= 0) throw new UsageError(`--set must look like lb.strategy=powerOfTwo, not "${text}".`);
    const target = text.slice(0, at).trim();
    return [target, accepted(valueOf(target, text.slice(at + 1)))] as const;
  });
  const targets = knobs.map(([target]) => target);
  for (const target of new Set(targets.filter((one, index) => targets.indexOf(one) < index)))
    host.note(`${target} is set more than once; the last value counts.`);
  return Object.fromEntries(knobs);
}
