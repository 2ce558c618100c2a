/** Reads the settings of a lab as a column has configured it, and names them. */
import { parseParamTarget } from '../../kernel/shared/input';
import { conditionsOf, type ParamValue } from '../../kernel/shared/params';
import { ownPress } from '../../scenario/lab/lesson';
import { hasRealDistances } from '../../scenario/lab/network';
import { PLACEHOLDER, type ConfiguredSystem } from '../../scenario/lab/situation-template';
import type { Variant } from '../../scenario/lab/variants';
import type { KnobValues } from '../../scenario/model/build';
import { isPairKnob, pairKnob } from '../../scenario/model/link-settings';
import { startValueOf } from '../../scenario/model/start-value';
import { hasCard, inputLabel, settingSpecOf } from '../../scenario/text/input-label';
import { ratioText, valueText } from '../../scenario/text/wording';
import { rowsOf, type Assumptions, type DescribedLab } from './comparison';
import { formatNumber } from './numbers';
import { knobsOfCell, withKnobs } from './settings';

/** The values of a setting in the variants in which it has an effect. */
export function valuesInUse(
  described: DescribedLab,
  knobs: KnobValues,
  target: string,
): { row: Variant; value: ParamValue }[] {
  const { lab, naming } = described;
  const [spec = {}, node] = [settingSpecOf(naming, target), parseParamTarget(target)?.node ?? ''];
  return rowsOf(described).flatMap((row) => {
    const ofCell = knobsOfCell(described, row, { knobs });
    const read = (one: string): ParamValue => startValueOf(lab.scenario, naming.params, ofCell, one) ?? NaN;
    return conditionsOf(spec).every(({ param, is }) => is.includes(read(`${node}.${param}`)))
      ? { row, value: read(target) }
      : [];
  });
}

export function systemOf(described: DescribedLab, knobs: KnobValues): ConfiguredSystem {
  const { lab, lesson, naming } = described;
  const shared = withKnobs(lab.scenario, lesson?.opening ?? {}, knobs);
  const read = (target: string): ParamValue | undefined =>
    startValueOf(lab.scenario, naming.params, shared, target);
  const membersOf = (group: string, arePresent: boolean): string[] => {
    const count = `${group}.present` in shared ? Number(shared[`${group}.present`]) : null;
    return lab.scenario.nodes
      .filter((node) => node.group === group)
      .flatMap(({ id, present = true }, index) =>
        (count === null ? present : index < count) === arePresent ? id : [],
      );
  };
  return {
    setting: (target) => Number(read(target)),
    choice: (target) => String(read(target)),
    present: (group) => membersOf(group, true),
    absent: (group) => membersOf(group, false),
    warmUpSec: ownPress(lab).atSec,
    highest: (target) =>
      Math.max(0, ...valuesInUse(described, knobs, target).map(({ value }) => Number(value))),
  };
}

/** Replaces the placeholders of settings, such as `{api.workers}`, by their values. */
export function withSettingValues({ lab, naming }: DescribedLab, knobs: KnobValues, text: string): string {
  return text.replace(PLACEHOLDER, (placeholder, target: string) => {
    const [spec, value] = [
      settingSpecOf(naming, target),
      startValueOf(lab.scenario, naming.params, knobs, target),
    ];
    if (!spec || value === undefined) return placeholder;
    if (spec.type !== 'number') return valueText(spec, value);
    return ratioText(target, value) ?? formatNumber(spec.unit === 'ms' ? 'ms' : 'count', Number(value));
  });
}

/** The titles and values of some settings, as *Settings* shows them. */
export function settingLabels(
  { lab, naming }: DescribedLab,
  knobs: KnobValues,
  targets: readonly string[],
): string[] {
  return targets.map((target) => {
    const value = startValueOf(lab.scenario, naming.params, knobs, target) ?? '';
    const shown =
      typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(4)) : value;
    // A timer of 0 ms is off.
    return inputLabel({ action: 'set', target, args: [shown] }, { ...naming, knobs: lab.knobs }).replace(
      /(?<=timeout|after|deadline|TTL) 0 ms/i,
      ': none',
    );
  });
}

/** A setting that the variants set themselves has their value, and one that a single row reads is named with that row. */
function assumedLabelOf(described: DescribedLab, knobs: KnobValues, target: string): string[] {
  const { lab, lesson } = described;
  const used = valuesInUse(described, knobs, target);
  if (used.length === 0) return [];
  const own = used.every(({ value }) => value === used[0].value) ? { [target]: used[0].value } : {};
  const all = { ...withKnobs(lab.scenario, lesson?.opening ?? {}, knobs), ...own };
  const where = used.length === 1 && rowsOf(described).length > 1 ? ` (${used[0].row.title})` : '';
  return [settingLabels(described, all, [target])[0] + where];
}

function describeNetwork({ lab, lesson, naming }: DescribedLab, knobs: KnobValues): string[] {
  if (!lab.network) return [];
  const all = withKnobs(lab.scenario, lesson?.opening ?? {}, knobs);
  const drawn = { ...naming, shown: lab.opening?.cards };
  const trips = lab.network.spans
    .filter(([a, b]) => hasCard(drawn, a) || hasCard(drawn, b))
    .map(([a, b]) => {
      const oneWayMs = Number(startValueOf(lab.scenario, naming.params, all, pairKnob([a, b])));
      return `${a}–${b} ${oneWayMs === 0 ? 'left out' : formatNumber('ms', 2 * oneWayMs)}`;
    });
  const what = hasRealDistances(lab.network, knobs) ? 'real distances' : 'the demo network';
  return [`It runs on ${what}, with these round trips: ${trips.join(', ')}.`];
}

/** @param named the targets of the settings that a reader must know */
export function assumptionsOf(
  described: DescribedLab,
  knobs: KnobValues,
  named: readonly string[],
  own?: string,
): Assumptions {
  return {
    settings: [...new Set(named)].flatMap((target) =>
      isPairKnob(target) ? [] : assumedLabelOf(described, knobs, target),
    ),
    sentences: [...(own === undefined ? [] : [own]), ...describeNetwork(described, knobs)],
  };
}
