/** `compare`: every variant of a lab in each of its situations. */
import { labForThreads, rowsOf, SEED_COUNT, type Comparison, type Plan } from '../compare/shared/comparison';
import { curveOf, type Curve, type CurvePlan } from '../compare/shared/curve';
import { unitOf } from '../compare/shared/figure-text';
import { confirmLongRuns, matrixOf, type Column } from '../compare/shared/matrix';
import { findNumber, readNumber } from '../compare/shared/numbers';
import { findSituation, planOf } from '../compare/shared/plan';
import { ComparisonResults } from '../compare/shared/results';
import { runAll } from '../compare/shared/run-all';
import { plainText, sentenceOf } from '../compare/shared/sentence';
import { knobsOfCell, selectingSettings } from '../compare/shared/settings';
import { describeAssumptions } from '../compare/shared/text';
import type { Lesson } from '../scenario/lab/lesson';
import type { NumberValues } from '../scenario/lab/situation-template';
import type { Lab } from '../scenario/lab/types';
import { buildModel } from '../scenario/model/build';
import { namingOfModel } from '../scenario/text/input-label';
import type { CompareCurve, CompareResult } from './compare-types';
import { readCurves } from './curves';
import type { Host } from './host';
import { noteReading, readKnobs, type Varied } from './knobs';
import { idleKnobs } from './notes';
import { readSeeds, readWorkers } from './options';
import { inThreads } from './threads';
import { UsageError } from './usage-error';

export interface CompareWords {
  set?: readonly string[];
  with?: readonly string[];
  situation?: string;
  vary?: readonly Varied[];
  seeds?: string;
  workers?: string;
}

/** The runs of all seeds are kept in memory. */
const MAX_SEEDS = 1_000;

function readSeedList(range: string): number[] {
  const [from, to] = readSeeds(range);
  const length = to - from + 1;
  if (length > MAX_SEEDS) throw new UsageError(`compare takes at most ${MAX_SEEDS} seeds, not ${length}.`);
  return Array.from({ length }, (_, i) => from + i);
}

function readNumbers(host: Host, lesson: Lesson, texts: readonly string[]): NumberValues {
  const numbers = new Map<string, number>();
  for (const text of texts) {
    const at = text.indexOf('=');
    if (at <= 0) throw new UsageError(`--with must look like load=35%, not "${text.slice(0, 60)}".`);
    const [id, word] = [text.slice(0, at).trim(), text.slice(at + 1)];
    const found = findNumber(lesson, id);
    const read = found.ok ? readNumber(found.value, word) : found;
    if (!read.ok) throw new UsageError(read.problem);
    noteReading(host, word, read.value);
    if (numbers.has(id)) host.note(`${id} is given more than once; the last value counts.`);
    numbers.set(id, read.value);
  }
  return Object.fromEntries(numbers);
}

/** The plan with only one column. */
function narrowed({ note }: Host, plan: Plan, id: string): Plan {
  const { comparison } = plan;
  const found = findSituation(comparison, id);
  if (!found.ok) throw new UsageError(found.problem);
  const { value: situation } = found;
  if (!situation.original)
    for (const number of Object.keys(comparison.numbers))
      if (situation.numbers.every((one) => one.id !== number)) note(`${number} has no effect on ${id}.`);
  return { ...plan, comparison: { ...comparison, situations: [situation] } };
}

/** @throws UsageError or ScenarioProblem for a name that is no lab with variants, and for an invalid word */
export function readComparison(
  host: Host,
  name: string,
  lab: Lab | null,
  lesson: Lesson | null,
  words: CompareWords,
): Plan {
  if (!lab)
    throw new UsageError(
      `There is no lab called ${name.slice(0, 60)}; compare takes a lab that list shows with variants, such as retries.`,
    );
  if (!lesson?.variants)
    throw new UsageError(
      `${name} has no variants to compare; to compare the values of a setting, use sweep.`,
    );
  const { scenario } = lab;
  const settings = readKnobs(host, scenario, words.set ?? []);
  const numbers = readNumbers(host, lesson, words.with ?? []);
  const seeds = words.seeds === undefined ? undefined : readSeedList(words.seeds);
  const described = {
    lab,
    lesson,
    variants: lesson.variants,
    naming: namingOfModel(buildModel(host.catalogue, scenario, settings)),
  };
  const selecting = selectingSettings(described, settings).at(0);
  if (selecting !== undefined) {
    throw new UsageError(
      `${selecting}=${String(settings[selecting])} would turn one variant into another, so leave it out: each row sets it itself.`,
    );
  }
  const whole = planOf(described, { settings, numbers, seeds });
  const plan = words.situation === undefined ? whole : narrowed(host, whole, words.situation);
  const applied = Object.keys(plan.comparison.settings);
  for (const target of Object.keys(settings))
    if (!applied.includes(target)) host.note(`${target} is left out, because a number after --with sets it.`);
  const [idle, ...others] = rowsOf(lesson).flatMap((variant) =>
    plan.comparison.situations.map((situation) => {
      const knobs = knobsOfCell(described, variant, situation);
      return idleKnobs(host.catalogue, { scenario, knobs, inputs: [] }, applied);
    }),
  );
  for (const sentence of idle) if (others.every((ofCell) => ofCell.includes(sentence))) host.note(sentence);
  return plan;
}

export interface Compared {
  columns: Column[];
  /** One for each situation that has the varied number or setting. */
  curves: (CurvePlan & Curve)[];
}

/** @throws UsageError for a wrong `vary`, and if the runs would be too large */
export async function runComparison(
  host: Host,
  plan: Plan,
  { vary, workers }: CompareWords,
): Promise<Compared> {
  const [{ comparison }, wanted, results] = [plan, readCurves(host, plan, vary), new ComparisonResults()];
  const length = Math.min(readWorkers(workers), rowsOf(comparison).length * comparison.seeds.length);
  const compared: Compared = { columns: [], curves: [] };
  await inThreads(host, 'compare', labForThreads(comparison), length, async (threads) => {
    const run = (current: () => Comparison, runsAll: boolean): Promise<void> =>
      runAll(threads, current, results, ({ isEstimate }) => {
        const warnings = isEstimate && runsAll ? confirmLongRuns(current(), results) : [];
        const refusal = warnings.find(({ isRefused }) => isRefused);
        if (refusal) throw new UsageError(refusal.says);
        for (const { says } of warnings) host.note(says);
      });
    await run(() => comparison, true);
    compared.columns = matrixOf(comparison, results);
    for (const one of wanted) {
      // Of the values that nobody has asked for, those that take long are left out, as on the page.
      await run(
        () => curveOf(one, results).comparison,
        one.onlyValues !== undefined || comparison.seeds.length > SEED_COUNT,
      );
      compared.curves.push({ ...one, ...curveOf(one, results) });
    }
  });
  return compared;
}

function known(value: number): number | null {
  return Number.isNaN(value) ? null : value;
}

function curveResultOf(curve: CurvePlan & Curve): CompareCurve {
  const ids = rowsOf(curve.comparison).map(({ id }) => id);
  return {
    over: curve.axis.id,
    values: curve.points.map(({ value }) => value),
    notices: curve.points.map(({ column }) => column.notice),
    lines: ids.map((variant, row) => ({
      variant,
      means: curve.points.map(({ column }) => known(column.cells[row].mean)),
    })),
    changes: (curve.findings?.changes ?? []).map(({ from, to, before, after }) => ({
      ...{ from, to, before: before.map((row) => ids[row]), after: after.map((row) => ids[row]) },
    })),
    sentence: plainText(sentenceOf(curve, curve) ?? []),
  };
}

export function compareResultOf(
  name: string,
  comparison: Comparison,
  { columns, curves }: Compared,
): CompareResult {
  const bySituation = new Map(curves.map((one) => [one.situation.id, { curve: curveResultOf(one) }]));
  return {
    lab: name,
    seeds: [...comparison.seeds],
    settings: { ...comparison.settings },
    variants: rowsOf(comparison).map(({ id, title, exception, chooseWhen, usual }) => ({
      ...{ id, title, exception: exception?.says ?? null },
      ...{ chooseWhen: chooseWhen?.says ?? null, isUsual: usual !== undefined },
    })),
    situations: columns.map(({ situation, figure, why, notice, cells }) => ({
      ...{ id: situation.id, title: situation.title, summary: situation.summary },
      ...{ figure: figure.name, unit: unitOf(figure), better: figure.better, why },
      source: situation.expected?.source.url ?? null,
      ...{ notice, distances: situation.distances, assumptions: describeAssumptions(situation.assumptions) },
      numbers: situation.numbers.map(({ id, name, unit, value, from, to }) => ({
        id,
        name,
        unit,
        value,
        from,
        to,
      })),
      cells: cells.map(({ variant, mean, least, most, values, mark, violations, note }) => ({
        ...{ variant: variant.id, mean: known(mean), least: known(least), most: known(most) },
        ...{ values: values.map(known), mark, violations, note },
      })),
      ...bySituation.get(situation.id),
    })),
  };
}
