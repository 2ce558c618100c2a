/**
 * Produces a resilience report (*Break it for me*): measures a baseline, injects faults into each component, and
 * raises the load until the system saturates. This file chooses the runs, and submits them as jobs.
 */
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { counted } from '../../scenario/wording';
import { compare, rangeOf, shareOf, type Run } from './comparing';
import { breakParts, faultsOf } from './failures';
import type { Report } from './findings';
import type { Ask, BreakingPlan, Effort, Survey, Trial } from './jobs';
import { defaultLimitMs, NO_REPORT, sparedWords } from './report-words';
import { BUDGET_EVENTS, FAULT_SEC, laterUs, sizeOf, WARM_SEC, type Size } from './sizing';
import { perSecOf, raiseLoad } from './tipping';
import { verdictOf } from './verdict';

export interface ReportOptions extends Effort {
  /** The latency limit: a slower response counts as impact. By default twice the baseline p99. */
  limitMs?: number;
}

export const LIMIT_MS = { least: 1, most: 60_000 };

/** For the progress estimate: the typical number of runs in one seed's load test, and the relative cost of each. */
const LOAD_RUNS = 7;
const LOAD_WORK = 3;

/** What is derived from the survey: the latency limit, the size of the work, and the baseline trial of each seed. */
export interface Prepared {
  survey: Survey;
  p99Ms: number;
  limitMs: number;
  size: Size;
  trials: Trial[];
}

/** @returns the setup, or the reason why there can be no report */
export async function prepareRuns(
  plan: BreakingPlan,
  ask: Ask,
  options: ReportOptions,
): Promise<Prepared | string> {
  const warmSec = Math.max(WARM_SEC, Math.ceil(plan.scenario.warmUpSec ?? 0));
  const survey = await ask({
    does: 'survey',
    fromUs: warmSec * US_PER_S,
    toUs: (warmSec + FAULT_SEC) * US_PER_S,
  });
  if (survey.asked === 0) return survey.hasClients ? NO_REPORT.noRequests : NO_REPORT.noClients;
  if (survey.parts.length === 0) return NO_REPORT.noParts;
  if (survey.p99Us === null) return survey.isWhole ? NO_REPORT.noAnswers : NO_REPORT.tooHeavy;
  const p99Ms = survey.p99Us / US_PER_MS;
  const limitMs = options.limitMs ?? defaultLimitMs(p99Ms);
  const limitUs = limitMs * US_PER_MS;
  const size = sizeOf(survey, warmSec, limitUs, options.budgetEvents ?? BUDGET_EVENTS);
  if (size.parts.length === 0) return NO_REPORT.tooHeavy;
  const { fromUs, toUs, mostEvents } = size;
  const seeds = Array.from({ length: size.seeds }, (_, i) => (plan.seed + i) >>> 0);
  const trials = seeds.map((seed): Trial => {
    const later = laterUs(seed);
    return { seed, fault: null, fromUs: fromUs + later, toUs: toUs + later, limitUs, mostEvents };
  });
  return { survey, p99Ms, limitMs, size, trials };
}

/** @returns the report, or the reason why there is none */
export async function makeReport(
  plan: BreakingPlan,
  ask: Ask,
  options: ReportOptions = {},
): Promise<Report | string> {
  const prepared = await prepareRuns(plan, ask, options);
  if (typeof prepared === 'string') return prepared;
  const { survey, p99Ms, limitMs, size, trials } = prepared;
  const { fromUs, toUs, cuts } = size;
  const seeds = trials.map(({ seed }) => seed);
  const calms = await Promise.all(trials.map((trial) => ask({ does: 'trial', ...trial })));
  if (calms.some((baseline) => baseline.asked === 0))
    return calms[0].toUs < trials[0].toUs ? NO_REPORT.tooHeavy : NO_REPORT.noRequests;

  const work = workOf(size, survey);
  const made = { runs: 1 + seeds.length, work: 0, short: 0 };
  const run: Run = async (fault, nth, change) => {
    const trial = { ...trials[nth], ...change, fault };
    const tried = await ask({ does: 'trial', ...trial });
    made.runs++;
    made.work += 'part' in fault ? 1 : LOAD_WORK;
    if (tried.toUs - tried.fromUs < toUs - fromUs) made.short++;
    const doing = 'part' in fault ? `Breaking ${fault.part}` : 'Raising the load';
    options.onProgress?.(Math.min(0.99, made.work / work), doing);
    return compare(trial, tried, calms[nth]);
  };
  const [{ failures, slowness }, { isCut, ...loads }] = await Promise.all([
    breakParts(size, run),
    raiseLoad(survey, calms, run),
  ]);
  if (made.short > 0)
    cuts.push(
      `${counted(made.short, 'run')} under high load ended early, so the system may tip over sooner.`,
    );
  if (isCut) cuts.push('A higher load would take too long to run.');
  cuts.push(...sparedWords(plan.scenario));
  const baseline = {
    perSec: rangeOf(calms.map(perSecOf)),
    harmed: rangeOf(calms.map(shareOf)),
    p99Ms,
  };
  const { growth } = survey;
  const found = {
    limitMs,
    seeds,
    runs: made.runs,
    calm: baseline,
    failures,
    slowness,
    ...loads,
    growth,
    cuts,
  };
  return { ...verdictOf(found, size.parts), ...found };
}

function workOf({ parts, seeds, seeksSlowness }: Size, { scalingUs }: Survey): number {
  const slowed = seeksSlowness ? parts.filter(({ canSlow }) => canSlow).length : 0;
  const loads = (scalingUs === null ? 1 : 2) * LOAD_RUNS * LOAD_WORK;
  return seeds * (parts.flatMap(faultsOf).length + loads) + 2 * slowed;
}
