/** Makes the comparison of a lab for what the user has changed, and the sentences that name those changes. */
import type { Checked } from '../../patterns/reading/checked';
import { hasRealDistances, realDistancesOf } from '../../scenario/lab/network';
import { knobsWithout } from '../../run/shared/sweep/held-knobs';
import {
  rowsOf,
  seedsFrom,
  YOUR_FAULTS,
  type ComparedSituation,
  type Comparison,
  type DescribedLab,
  type Plan,
  type PlanRequest,
} from './comparison';
import { findNumber, formatNumber, numberProblem } from './numbers';
import { resolveSituation, settingsOfNumbers } from './resolve';
import { knobsOfCell, overlapsAny, selectingSettings, withKnobs } from './settings';
import { settingLabels, withSettingValues } from './system';

function changesNote(comparison: Comparison): string[] {
  const { lab, settings, numbers, situations } = comparison;
  const isReal = hasRealDistances(lab.network, settings);
  const real = isReal ? realDistancesOf(lab.network) : {};
  const targets = Object.keys(settings).filter(
    // The rows may set it themselves, and a typed number may have replaced it in every column.
    (target) =>
      settings[target] !== real[target] &&
      !rowsOf(comparison).every(({ keeps = [] }) => overlapsAny(lab.scenario, target, keeps)) &&
      situations.some(({ knobs = {} }) => knobs[target] === settings[target]),
  );
  const labels = [
    ...(isReal ? ['Network: real distances'] : []),
    ...settingLabels(comparison, settings, targets),
  ];
  const typed = Object.entries(numbers).flatMap(([id, value]) => {
    const found = findNumber(comparison, id);
    if (!found.ok) return [];
    const { name, unit, setting, reach } = found.value;
    const titles = situations.flatMap(({ title, numbers: own }) =>
      own.some((one) => one.id === id) ? title : [],
    );
    const isEverywhere = (setting !== undefined && !reach) || titles.length === situations.length;
    // A value is fitted to its setting, which may take only whole seconds.
    const used = situations.flatMap(({ numbers: own }) => own.filter((one) => one.id === id));
    const others = new Set(
      used.filter((one) => one.value !== value).map((one) => formatNumber(unit, one.value)),
    );
    const fitted = others.size > 0 ? `, which runs as ${[...others].join(' or ')}` : '';
    return `${name} ${formatNumber(unit, value)}${fitted}${isEverywhere ? '' : ` (${titles.join(', ')})`}`;
  });
  return [
    typed.length > 0 && `Your numbers: ${typed.join('; ')}.`,
    labels.length > 0 && `Changed settings: ${labels.join('; ')}.`,
  ].filter((note) => note !== false);
}

export function planOf(described: DescribedLab, request: PlanRequest = {}): Plan {
  const { lab, lesson, variants, naming } = described;
  const { scenario, invariants } = lab;
  const { settings: asked = {}, numbers: typed = {}, seeds = seedsFrom(scenario.seed), own } = request;
  const numbers = Object.fromEntries(
    Object.entries(typed).filter((entry) => numberProblem(described, ...entry) === null),
  );
  const selecting = selectingSettings(described, asked);
  const shared = settingsOfNumbers(described, { settings: asked, numbers });
  const ofNumbers = Object.keys(shared);
  const changes = { settings: knobsWithout(scenario, asked, [...selecting, ...ofNumbers]), numbers };
  const declared = [...(own ? [own] : []), ...variants.situations];
  const situations = declared.map((situation) => resolveSituation(described, situation, changes));
  const comparison: Comparison = {
    scenario,
    invariants,
    lab,
    lesson,
    variants,
    naming,
    situations,
    seeds,
    ...changes,
  };
  const knobs = { ...changes.settings, ...shared };
  const given = variants.given?.filter((target) => !overlapsAny(scenario, target, Object.keys(knobs))) ?? [];
  const labelsOf = (targets: readonly string[]): string =>
    settingLabels(described, withKnobs(scenario, lesson?.opening ?? {}, asked), targets).join('; ');
  return {
    request,
    comparison,
    knobs,
    briefs: rowsOf(described).map((row) =>
      withSettingValues(
        described,
        knobsOfCell(described, row, situations.at(own ? 1 : 0) ?? {}),
        row.brief ?? row.summary,
      ),
    ),
    given: given.length > 0 ? `Settings: ${labelsOf(given)}.` : '',
    notes: [
      ...changesNote(comparison),
      ...(selecting.length > 0 ? [`Left out, because it selects the variant: ${labelsOf(selecting)}.`] : []),
      ...Object.entries(typed).flatMap(
        (entry) => numberProblem(described, ...entry)?.replace(/^/, 'A number is left out. ') ?? [],
      ),
      ...(request.notes ?? []),
    ],
  };
}

export function findSituation({ situations }: Comparison, id: string): Checked<ComparedSituation> {
  const value = situations.find((one) => one.id === id);
  const known = situations.map((one) => one.id).join(', ');
  return value
    ? { ok: true, value }
    : { ok: false, problem: `There is no situation called “${id.slice(0, 60)}”; this system has ${known}.` };
}

/** Whether the lab alone opens this comparison again. Numbers, settings, faults and seed need the moment of a run. */
export function isPlain({ settings, numbers, situations, seeds, scenario }: Comparison): boolean {
  return (
    Object.keys({ ...settings, ...numbers }).length === 0 &&
    seeds[0] === scenario.seed &&
    situations.every(({ id }) => id !== YOUR_FAULTS)
  );
}
