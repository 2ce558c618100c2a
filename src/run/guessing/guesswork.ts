/** Halves and doubles each guess, and finds what of a report holds anyway. It simulates nothing itself. */
import type { Kinds } from '../../builder/kinds';
import { US_PER_S } from '../../kernel/time';
import { compare, type Run } from '../resilience/comparing';
import type { Load, Report } from '../resilience/findings';
import type { Ask, BreakingPlan, Job, Survey, Tried } from '../resilience/jobs';
import { prepareRuns, type Prepared, type ReportOptions } from '../resilience/report';
import { isOver, loadNear, raiseLoad } from '../resilience/tipping';
import { isBehind } from '../resilience/verdict';
import type { Guesswork, TriedGuess, Variation } from './types';
import { candidatesOf, type Variant } from './variants';
import { Search, weakestOf } from './weakest';
import { findingsOf, NEAR_LIMIT } from './words';

/** The runs of the guesses may have so many times the events of the report, whose fixes come on top. */
const BUDGET_TIMES = 2.5;
/** The runs of a seed that are near the tipping load. */
const LOAD_RUNS = 5;
/** Workers that keep up with less than this times the load may fall behind with other seeds. */
const NEARLY_BEHIND = 1.25;

export interface GuessOptions extends ReportOptions {
  /** In place of the bound that follows from the report. */
  mostEvents?: number;
}

interface Bench {
  plan: BreakingPlan;
  report: Report;
  ask: Ask;
  options: ReportOptions;
  /** The work so far. */
  events: number;
}

/**
 * @param options those of the report. Without a limit, each changed system gets its own default
 * @returns undefined for a system without guesses
 */
export async function tryGuesses(
  kinds: Kinds,
  plan: BreakingPlan,
  report: Report,
  ask: Ask,
  { mostEvents, onProgress, ...options }: GuessOptions = {},
): Promise<Guesswork | undefined> {
  if (!plan.scenario.nodes.some(({ guessed }) => guessed)) return undefined;
  const { candidates, fixed } = candidatesOf(kinds, await ask({ does: 'turned' }), report);
  if (candidates.length + fixed.length === 0) return undefined;
  const budget = mostEvents ?? (await budgetOf(report, ask));
  const bench: Bench = { plan, report, ask, options, events: 0 };
  const weakest = inOrder(report, weakestOf(report));
  const tried: TriedGuess[] = [];
  for (const [nth, candidate] of candidates.entries()) {
    // The next guess is likely to cost what the others did.
    if (nth > 0 && bench.events * (1 + 0.5 / nth) > budget) break;
    const done = Math.max(nth / candidates.length, bench.events / budget);
    onProgress?.(Math.min(0.99, done), `Halving and doubling ${candidate.title}`);
    const halved = candidate.halved && (await vary(bench, candidate.halved));
    const doubled = candidate.doubled && (await vary(bench, candidate.doubled));
    if (halved === undefined || doubled === undefined) continue;
    const holds = [halved, doubled].every((one) => !one || one.weakest.join() === weakest.join());
    tried.push({ ...candidate, halved, doubled, holds });
  }
  const untried = candidates
    .filter(({ target }) => !tried.some((one) => one.target === target))
    .map(({ target, title }) => ({ target, title }));
  const found = { weakest, tried, untried, fixed };
  return { ...findingsOf(report, found), ...found };
}

/** Equal sets of parts get the same order, which is that of the report's rows. */
function inOrder({ failures }: Report, parts: readonly string[]): string[] {
  return [...new Set([...failures.map(({ part }) => part), ...parts])].filter((part) => parts.includes(part));
}

/** The events of a report follow from the requests of its runs. Those under more load have more. */
async function budgetOf(
  { runs, seeds, calm: baseline, load, slowRise, failures: [{ run }] }: Report,
  ask: Ask,
): Promise<number> {
  const { eventsPerSec, fillingUs } = await ask({ does: 'survey', fromUs: run.fromUs, toUs: run.toUs });
  const loaded = (load?.run.asked ?? 0) + (slowRise?.run.asked ?? 0);
  const us = runs * (run.toUs - run.fromUs) + run.toUs + seeds.length * (2 * run.fromUs + fillingUs);
  const sec = us / US_PER_S + (LOAD_RUNS * seeds.length * loaded) / baseline.perSec[1];
  return BUDGET_TIMES * eventsPerSec * sec;
}

/** Undefined when the changed system allows no report. */
async function vary(bench: Bench, variant: Variant): Promise<Variation | undefined> {
  const { scenario: changed, value } = variant;
  if (!(await bench.ask({ does: 'runs', changed }))) return undefined;
  const ask: Ask = <J extends Job>(job: J) => bench.ask<J>({ ...job, changed });
  const prepared = await prepareRuns(bench.plan, ask, bench.options);
  if (typeof prepared === 'string') return undefined;
  const { survey, size, trials } = prepared;
  // A warm-up is made once, though each run counts its events.
  const eventsUntil = (us: number): number => (survey.eventsPerSec * us) / US_PER_S;
  const counted = (tried: Tried): Tried => {
    bench.events += Math.round(Math.max(0, tried.events - eventsUntil(tried.fromUs)));
    return tried;
  };
  bench.events += Math.round(eventsUntil(size.toUs + 2 * size.fromUs + survey.fillingUs));
  const calms: Promise<Tried>[] = [];
  const baselineOf = (nth: number): Promise<Tried> =>
    (calms[nth] ??= ask({ does: 'trial', ...trials[nth] }).then(counted));
  const run: Run = async (fault, nth, change) => {
    const trial = { ...trials[nth], ...change, fault };
    const [baseline, tried] = await Promise.all([baselineOf(nth), ask({ does: 'trial', ...trial })]);
    return compare(trial, counted(tried), baseline);
  };
  const baseline = await baselineOf(0);
  if (baseline.asked === 0) return undefined;
  const [weakest, load] = await Promise.all([
    new Search(bench.report, prepared, run).weakest(),
    loadOf(bench.report, variant, prepared, baselineOf, run),
  ]);
  const middle = load?.tips ? (load.perSec[0] + load.perSec[1]) / 2 : null;
  return {
    value,
    weakest: isBehind(load) ? load.full.slice(0, 1) : inOrder(bench.report, weakest),
    tipsPerSec: middle && Number(middle.toPrecision(2)),
    isOverloaded: load?.tips === true && load.times[1] < NEAR_LIMIT,
  };
}

async function loadOf(
  { load }: Report,
  { room }: Variant,
  { survey, trials }: Prepared,
  baselineOf: (nth: number) => Promise<Tried>,
  run: Run,
): Promise<Load | null> {
  const baseline = await baselineOf(0);
  if (!load?.tips && !baseline.backlog && !isOver(baseline)) return null;
  const times = load?.tips ? (room * (load.times[0] + load.times[1])) / 2 : 1;
  const near = await loadNear(survey, baseline, run, times);
  const mayBeBehind = baseline.backlog !== null || (near?.fallsBehind && near.times[0] < NEARLY_BEHIND);
  if (!mayBeBehind && (near || !isOver(baseline))) return near;
  // The search of a report decides at the very limit, and with all seeds whether workers are the weakest part.
  const sudden: Survey = { ...survey, scalingUs: null };
  const calms = mayBeBehind ? await Promise.all(trials.map((_, nth) => baselineOf(nth))) : [baseline];
  return (await raiseLoad(sudden, calms, run)).load;
}
