/**
 * Sensitivity analysis of a resilience report: halves and doubles each parameter that is marked as a guess, and finds
 * which conclusions still hold. The simulations are submitted as jobs.
 */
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

/** The analysis may take this multiple of the report's events. The search for fixes is not included. */
const BUDGET_TIMES = 2.5;
/** The number of runs per seed that are near the capacity. */
const LOAD_RUNS = 5;
/** Consumers whose capacity is below this multiple of the load may lag with other seeds. */
const NEARLY_BEHIND = 1.25;

export interface GuessOptions extends ReportOptions {
  /** The budget of simulator events, in place of the one that is derived from the report. */
  mostEvents?: number;
}

interface Bench {
  plan: BreakingPlan;
  report: Report;
  ask: Ask;
  options: ReportOptions;
  /** The simulator events spent so far. */
  events: number;
}

/**
 * @param options those of the report. Without a latency limit, each modified system gets its own default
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
    // Stop early, since the next guess is likely to cost about as much as each of the others.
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

/** Orders components as the report's rows do, so that equal sets compare as equal. */
function inOrder({ failures }: Report, parts: readonly string[]): string[] {
  return [...new Set([...failures.map(({ part }) => part), ...parts])].filter((part) => parts.includes(part));
}

/** Estimates the report's events from the requests of its runs, with more for the load tests, and scales that. */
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

/** Finds the weakest components and the capacity of one variant. Undefined when it allows no report. */
async function vary(bench: Bench, variant: Variant): Promise<Variation | undefined> {
  const { scenario: changed, value } = variant;
  if (!(await bench.ask({ does: 'runs', changed }))) return undefined;
  const ask: Ask = <J extends Job>(job: J) => bench.ask<J>({ ...job, changed });
  const prepared = await prepareRuns(bench.plan, ask, bench.options);
  if (typeof prepared === 'string') return undefined;
  const { survey, size, trials } = prepared;
  // A warm-up is simulated only once, although each run includes it in its count of events.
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
  // The report's full search decides borderline cases, and uses all seeds when consumers may be the weakest component.
  const sudden: Survey = { ...survey, scalingUs: null };
  const calms = mayBeBehind ? await Promise.all(trials.map((_, nth) => baselineOf(nth))) : [baseline];
  return (await raiseLoad(sudden, calms, run)).load;
}
