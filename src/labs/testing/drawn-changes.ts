/** Seeded changes of a comparison, as a user with a real system might make them. */
import * as fc from 'fast-check';
import type { Changes, DescribedLab } from '../../compare/shared/comparison';
import { declaredNumbersOf } from '../../compare/shared/numbers';
import { selectingSettings } from '../../compare/shared/settings';
import type { NumberSpec, ParamValue } from '../../kernel/shared/params';
import type { LabKnob } from '../../scenario/lab/types';
import { startValueOf } from '../../scenario/model/start-value';
import { settingSpecOf } from '../../scenario/text/input-label';

/** Every order of magnitude of a wide range is as likely. */
function within(from: number, to: number, isWhole: boolean): fc.Arbitrary<number> {
  const least = from || to / 1000;
  return fc.integer({ min: 0, max: 100 }).map((step) => {
    const value = to / least > 30 ? least * (to / least) ** (step / 100) : from + ((to - from) * step) / 100;
    return step === 0
      ? from
      : Math.min(to, Math.max(from, isWhole ? Math.round(value) : Number(value.toPrecision(2))));
  });
}

/** Timeouts and TTLs times 10 and 100, counts changed by one or two, and anything else halved and doubled. */
function productionValues(spec: NumberSpec, target: string, own: number): number[] {
  const isTimer = /timeout|ttl|lease|deadline|openTime/i.test(target);
  const values = isTimer
    ? [10 * own, 100 * own]
    : spec.integer
      ? [own - 2, own - 1, own + 1, own + 2]
      : [own / 2, 2 * own];
  return values.map((value) => Math.min(spec.max, Math.max(spec.min, value)));
}

function valuesOf(
  { lab, lesson, naming }: DescribedLab,
  { target, range }: LabKnob,
): fc.Arbitrary<ParamValue> | null {
  const spec = settingSpecOf(naming, target);
  const members = lab.scenario.nodes.filter(({ group }) => `${group}.present` === target);
  if (members.length > 0) return within(1, members.length, true);
  if (spec?.type === 'switch') return fc.boolean();
  if (spec?.type === 'choice') return fc.constantFrom(...spec.options.map(({ value }) => value));
  if (spec?.type !== 'number') return null;
  const own = Number(startValueOf(lab.scenario, naming.params, lesson?.opening ?? {}, target));
  const [from, to] = range ?? [spec.min, spec.max];
  return fc.oneof(within(from, to, spec.integer), fc.constantFrom(...productionValues(spec, target, own)));
}

/** Each has up to two settings from the sliders' whole ranges, and up to two numbers from theirs. */
export function drawnChanges(described: DescribedLab, count: number, seed: number): Promise<Changes[]> {
  const some = <T>(
    all: (readonly [string, fc.Arbitrary<T>])[],
    minLength: number,
  ): fc.Arbitrary<Record<string, T>> =>
    fc
      .subarray(all, { minLength: Math.min(minLength, all.length), maxLength: Math.min(2, all.length) })
      .chain((chosen) => fc.record<Record<string, T>>(Object.fromEntries(chosen), { noNullPrototype: true }));
  const settings = described.lab.knobs.flatMap((knob) => {
    const values = valuesOf(described, knob);
    return values ? [[knob.target, values] as const] : [];
  });
  const numbers = declaredNumbersOf(described).map(
    ({ id, from, to, unit }) => [id, within(from, to, unit === 'count')] as const,
  );
  const changes = fc
    .record({ settings: some(settings, 1), numbers: some(numbers, 0) })
    .filter((one) => selectingSettings(described, one.settings).length === 0);
  return fc.sample(fc.noBias(changes), { numRuns: count, seed });
}
