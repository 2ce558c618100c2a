/** Computes a column's runs and words from its situation, its numbers and the system as the user has configured it. */
import { hasRealDistances, realDistancesOf } from '../../scenario/lab/network';
import {
  PLACEHOLDER,
  type NumberValues,
  type SituationNumber,
  type SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { KnobValues } from '../../scenario/model/build';
import { settingSpecOf } from '../../scenario/text/input-label';
import {
  planKeyOf,
  runPlanOf,
  type Changes,
  type ComparedSituation,
  type DescribedLab,
  type FixedSituation,
} from './comparison';
import { formatNumber } from './numbers';
import { overlapsAny, withKnobs } from './settings';
import { assumptionsOf, systemOf, withSettingValues } from './system';

const NO_CHANGES: Changes = { settings: {}, numbers: {} };
/** Ten minutes of a lab's usual traffic take about a second to simulate. */
export const MAX_MEASURED_SEC = 600;

/** The nearest value that a setting can have. */
function fitted({ naming }: DescribedLab, target: string, value: number): number {
  const spec = settingSpecOf(naming, target);
  if (spec?.type !== 'number') return value;
  return Math.min(spec.max, Math.max(spec.min, spec.integer ? Math.round(value) : value));
}

interface ResolvedNumbers {
  values: NumberValues;
  /** The settings that they stand for. */
  knobs: KnobValues;
}

/** @param base the settings of the column apart from its numbers */
function resolveNumbers(
  described: DescribedLab,
  declared: readonly SituationNumber[],
  changes: Changes,
  base: KnobValues,
): ResolvedNumbers {
  const { scenario } = described.lab;
  const values: Record<string, number> = {};
  let knobs: KnobValues = {};
  for (const number of declared.toSorted((a, b) => Number('scale' in a) - Number('scale' in b))) {
    const { id, setting, reach } = number;
    const system = systemOf(described, withKnobs(scenario, base, knobs));
    const isSet = setting !== undefined && overlapsAny(scenario, setting, Object.keys(changes.settings));
    const own = typeof number.default === 'function' ? number.default(system) : number.default;
    const wanted = Object.hasOwn(changes.numbers, id) ? changes.numbers[id] : isSet ? undefined : own;
    const scale = number.scale?.(system, values) ?? 1;
    const readBack = (value: number, digits = 4): number =>
      number.scale ? Number((value / scale).toPrecision(digits)) : value;
    if (setting === undefined) values[id] = wanted ?? NaN;
    else if (wanted === undefined) values[id] = readBack(system.setting(setting));
    else {
      const value = fitted(
        described,
        setting,
        number.scale ? Number((wanted * scale).toPrecision(4)) : wanted,
      );
      // A count of users cannot meet a load exactly.
      values[id] =
        number.scale && Math.abs(value / scale - wanted) <= 0.01 * wanted ? wanted : readBack(value, 2);
      if (reach !== 'fault') knobs = { ...knobs, [setting]: value };
    }
  }
  return { values, knobs };
}

function knobsOfTemplate({ lab }: DescribedLab, { distances, knobs = {} }: SituationTemplate): KnobValues {
  return withKnobs(lab.scenario, distances === 'real' ? realDistancesOf(lab.network) : {}, knobs);
}

/** The settings that typed numbers change for the whole lab. The first column with a number converts it. */
export function settingsOfNumbers(described: DescribedLab, changes: Changes): KnobValues {
  const { lab, variants } = described;
  const templates = variants.situations.filter((one) => 'numbers' in one);
  const entries = templates.toReversed().flatMap((template) => {
    const typed = template.numbers.filter(({ id, reach }) => !reach && Object.hasOwn(changes.numbers, id));
    if (typed.length === 0) return [];
    const base = withKnobs(lab.scenario, knobsOfTemplate(described, template), changes.settings);
    const { knobs } = resolveNumbers(described, template.numbers, changes, base);
    return Object.entries(knobs).filter(([target]) => typed.some(({ setting }) => setting === target));
  });
  return Object.fromEntries(entries);
}

type Resolved = Omit<ComparedSituation, 'distances'>;

function resolveTemplate(described: DescribedLab, template: SituationTemplate, changes: Changes): Resolved {
  const { lab, lesson } = described;
  const layered = (...layers: KnobValues[]): KnobValues =>
    layers.reduce((all, later) => withKnobs(lab.scenario, all, later));
  const { id, title, figure, beside, isTotalOutage, expected, given = [] } = template;
  const [own, shared] = [knobsOfTemplate(described, template), settingsOfNumbers(described, changes)];
  const settings = layered(changes.settings, shared);
  // A number of the whole lab follows another that stands for the same setting. One of a single column does not.
  const followed = template.numbers.flatMap(({ setting = '', reach }) =>
    !reach && setting in shared ? setting : [],
  );
  const ofColumn = {
    ...changes,
    settings: { ...changes.settings, ...Object.fromEntries(followed.map((one) => [one, shared[one]])) },
  };
  const { values, knobs: ofNumbers } = resolveNumbers(
    described,
    template.numbers,
    ofColumn,
    layered(own, settings),
  );
  const run = template.run(values, systemOf(described, layered(own, settings, ofNumbers)));
  const knobs = layered(own, run.knobs ?? {}, settings, ofNumbers);
  const toSec = Math.ceil(Number((run.toSec * 10).toPrecision(12))) / 10;
  const plan = { ...run, knobs, figure, beside, toSec: Math.min(toSec, MAX_MEASURED_SEC) };
  const numbers = template.numbers.map(({ id: key, name, unit, typedUnit, from, to }) => ({
    ...{ id: key, name, unit, typedUnit, value: values[key], from, to, labValue: values[key] },
  }));
  const caption = withSettingValues(described, layered(lesson?.opening ?? {}, knobs), template.caption);
  const texts = new Map(numbers.map((one) => [one.id, formatNumber(one.unit, one.value)]));
  const inCaption = template.numbers.flatMap((one) =>
    (!one.scale || one.unit === 'perSec') && caption.includes(`{${one.id}}`) ? (one.setting ?? []) : [],
  );
  const named = [
    ...template.numbers.flatMap(({ setting, reach }) => (reach === 'fault' ? [] : (setting ?? []))),
    ...Object.keys({ ...own, ...run.knobs }),
    ...given,
  ].filter((target) => !inCaption.includes(target));
  return {
    ...{ ...plan, id, title, isTotalOutage, expected, caption, numbers },
    summary: caption.replace(PLACEHOLDER, (placeholder, key: string) => texts.get(key) ?? placeholder),
    assumptions: assumptionsOf(described, knobs, named, template.assumes),
    ...(toSec > MAX_MEASURED_SEC && { neededSec: toSec }),
  };
}

function resolveFixed(described: DescribedLab, situation: FixedSituation, changes: Changes): Resolved {
  const own = situation.knobs ?? {};
  const knobs = [changes.settings, settingsOfNumbers(described, changes)].reduce(
    (all, later) => withKnobs(described.lab.scenario, all, later),
    own,
  );
  const assumptions = assumptionsOf(described, knobs, Object.keys(own));
  return { ...situation, knobs, caption: situation.summary, numbers: [], assumptions };
}

export function resolveSituation(
  described: DescribedLab,
  situation: SituationTemplate | FixedSituation,
  changes: Changes = NO_CHANGES,
): ComparedSituation {
  const resolve = (one: Changes): Resolved =>
    'run' in situation ? resolveTemplate(described, situation, one) : resolveFixed(described, situation, one);
  const resolved = resolve(changes);
  const original = changes === NO_CHANGES ? resolved : resolve(NO_CHANGES);
  return {
    ...resolved,
    numbers: resolved.numbers.map((one, i) => ({ ...one, labValue: original.numbers[i].value })),
    distances: hasRealDistances(described.lab.network, resolved.knobs ?? {}) ? 'real' : 'slowed',
    ...(planKeyOf(original) !== planKeyOf(resolved) && { original: runPlanOf(original) }),
  };
}
