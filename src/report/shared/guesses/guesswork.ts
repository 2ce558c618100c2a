/**
 * Sensitivity analysis of a resilience report: halves and doubles each parameter that is marked as a guess, and finds
 * which conclusions still hold. The simulations are submitted as jobs.
 */
import { zonesOf } from '../../../builder/members';
import type { Kinds } from '../../../builder/kinds';
import { US_PER_S } from '../../../kernel/shared/time';
import { compare, type RunTrial } from '../comparing';
import type { Load, Report } from '../findings';
import type { RunJob, ResiliencePlan, Job, Survey, TrialResult } from '../jobs';
import type { ReportOptions } from '../report';
import { prepareRuns, type ReportSetup } from '../setup';
import { isOverloadedAtBaseline, estimateCapacityNear, findCapacity } from '../capacity/capacity';
import { lagsAtBaseline } from '../verdict';
import type { Guesswork, TriedGuess, Variation } from './types';
import { rankGuesses, type Variant } from './variants';
import { WeakestComponentSearch, weakestComponents } from './weakest';
import { concludeSensitivity, NEAR_LIMIT } from './words';

/** The analysis may take this multiple of the report's events. The search for fixes is not included. */
const BUDGET_FACTOR = 2.5;
/** The number of runs per seed that are near the capacity. */
const LOAD_RUNS = 5;
/** Consumers whose capacity is below this multiple of the load may lag with other seeds. */
const NEAR_LAG_FACTOR = 1.25;

export interface GuessOptions extends ReportOptions {
  /** The budget of simulator events, in place of the one that is derived from the report. */
  mostEvents?: number;
}

interface AnalysisContext {
  plan: ResiliencePlan;
  report: Report;
  runJob: RunJob;
  options: ReportOptions;
  /** The simulator events spent so far. */
  events: number;
}

/**
 * @param options those of the report. Without a latency limit, each modified system gets its own default
 * @returns undefined for a system without guesses
 */
export async function analyzeSensitivity(
  kinds: Kinds,
  plan: ResiliencePlan,
  report: Report,
  runJob: RunJob,
  { mostEvents, onProgress, ...options }: GuessOptions = {},
): Promise<Guesswork | undefined> {
  if (!plan.scenario.nodes.some(({ guessed }) => guessed)) return undefined;
  const { candidates, fixed } = rankGuesses(kinds, await runJob({ does: 'turned' }), report);
  if (candidates.length + fixed.length === 0) return undefined;
  const budget = mostEvents ?? (await budgetOf(report, runJob));
  const context: AnalysisContext = { plan, report, runJob, options, events: 0 };
  const weakest = inReportOrder(report, weakestComponents(report));
  const tried: TriedGuess[] = [];
  for (const [index, candidate] of candidates.entries()) {
    // Stop early, since the next guess is likely to cost about as much as each of the others.
    if (index > 0 && context.events * (1 + 0.5 / index) > budget) break;
    const progress = Math.max(index / candidates.length, context.events / budget);
    onProgress?.(Math.min(0.99, progress), `Halving and doubling ${candidate.title}`);
    const halved = candidate.halved && (await evaluateVariant(context, candidate.halved));
    const doubled = candidate.doubled && (await evaluateVariant(context, candidate.doubled));
    if (halved === undefined || doubled === undefined) continue;
    const holds = [halved, doubled].every((one) => !one || one.weakest.join() === weakest.join());
    tried.push({ ...candidate, halved, doubled, holds });
  }
  const untried = candidates
    .filter(({ target }) => !tried.some((one) => one.target === target))
    .map(({ target, title }) => ({ target, title }));
  const zones = zonesOf(plan.scenario);
  const findings = { weakest, tried, untried, fixed, ...(zones.length > 0 && { zones }) };
  return { ...concludeSensitivity(report, findings), ...findings };
}

/** Orders components as the report's rows do, so that equal sets compare as equal. */
function inReportOrder({ failures }: Report, parts: readonly string[]): string[] {
  return [...new Set([...failures.map(({ part }) => part), ...parts])].filter((part) => parts.includes(part));
}

/** Estimates the report's events from the requests of its runs, with more for the load tests, and scales that. */
async function budgetOf(
  { runs, seeds, calm: baseline, load, slowRise, scale, failures: [{ run }] }: Report,
  runJob: RunJob,
): Promise<number> {
  const { eventsPerSec, cacheWarmUpUs } = await runJob({
    does: 'survey',
    fromUs: run.fromUs,
    toUs: run.toUs,
    scale: scale.factor,
  });
  const loadTestRequests = (load?.run.asked ?? 0) + (slowRise?.run.asked ?? 0);
  const us = runs * (run.toUs - run.fromUs) + run.toUs + seeds.length * (2 * run.fromUs + cacheWarmUpUs);
  const sec = us / US_PER_S + (LOAD_RUNS * seeds.length * loadTestRequests) / baseline.perSec[1];
  return BUDGET_FACTOR * eventsPerSec * sec;
}

/** Finds the weakest components and the capacity of one variant. Undefined when it allows no report. */
async function evaluateVariant(context: AnalysisContext, variant: Variant): Promise<Variation | undefined> {
  const { scenario: changed, value } = variant;
  if (!(await context.runJob({ does: 'runs', changed }))) return undefined;
  const runJob: RunJob = <J extends Job>(job: J) => context.runJob<J>({ ...job, changed });
  const setup = await prepareRuns(context.plan, runJob, context.options);
  if (typeof setup === 'string') return undefined;
  const { survey, size, trials } = setup;
  // A warm-up is simulated only once, although each run includes it in its count of events.
  const eventsUntil = (us: number): number => (survey.eventsPerSec * us) / US_PER_S;
  const recordEvents = (result: TrialResult): TrialResult => {
    context.events += Math.round(Math.max(0, result.events - eventsUntil(result.fromUs)));
    return result;
  };
  context.events += Math.round(eventsUntil(size.toUs + 2 * size.fromUs + survey.cacheWarmUpUs));
  const baselines: Promise<TrialResult>[] = [];
  const baselineOf = (index: number): Promise<TrialResult> =>
    (baselines[index] ??= runJob({ does: 'trial', ...trials[index] }).then(recordEvents));
  const run: RunTrial = async (fault, index, change) => {
    const trial = { ...trials[index], ...change, fault };
    const [baseline, result] = await Promise.all([baselineOf(index), runJob({ does: 'trial', ...trial })]);
    return compare(trial, recordEvents(result), baseline);
  };
  const baseline = await baselineOf(0);
  if (baseline.asked === 0) return undefined;
  const [weakest, load] = await Promise.all([
    new WeakestComponentSearch(context.report, setup, run).weakest(),
    variantCapacity(context.report, variant, setup, baselineOf, run),
  ]);
  const capacityPerSec = load?.tips ? (load.perSec[0] + load.perSec[1]) / 2 : null;
  return {
    value,
    weakest: lagsAtBaseline(load) ? load.full.slice(0, 1) : inReportOrder(context.report, weakest),
    tipsPerSec: capacityPerSec && Number(capacityPerSec.toPrecision(2)),
    isOverloaded: load?.tips === true && load.times[1] < NEAR_LIMIT,
  };
}

async function variantCapacity(
  { load }: Report,
  { headroom }: Variant,
  { survey, trials }: ReportSetup,
  baselineOf: (index: number) => Promise<TrialResult>,
  run: RunTrial,
): Promise<Load | null> {
  const baseline = await baselineOf(0);
  if (!load?.tips && !baseline.backlog && !isOverloadedAtBaseline(baseline)) return null;
  const expectedFactor = load?.tips ? (headroom * (load.times[0] + load.times[1])) / 2 : 1;
  const estimate = await estimateCapacityNear(survey, baseline, run, expectedFactor);
  const mayBeBehind =
    baseline.backlog !== null || (estimate?.fallsBehind && estimate.times[0] < NEAR_LAG_FACTOR);
  if (!mayBeBehind && (estimate || !isOverloadedAtBaseline(baseline))) return estimate;
  // The report's full search decides borderline cases, and uses all seeds when consumers may be the weakest component.
  const surveyWithoutScaling: Survey = { ...survey, scalingUs: null };
  const baselines = mayBeBehind ? await Promise.all(trials.map((_, index) => baselineOf(index))) : [baseline];
  return (await findCapacity(surveyWithoutScaling, baselines, run)).load;
}
