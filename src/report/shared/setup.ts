/** Surveys a system, and derives from that the runs of its report: their scale, times and latency limit. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { watchSecFor } from './incidents/slo';
import { defaultLimitMs, NO_REPORT } from './report-words';
import type { ResiliencePlan, RunJob, Survey, Trial, WorkOptions } from './jobs';
import { BUDGET_EVENTS, FAULT_SEC, faultOffsetUs, sizeReport, WARM_UP_SEC, type ReportSize } from './sizing';

export interface SetupOptions extends WorkOptions {
  /** The latency limit: a slower response counts as impact. By default the SLO's, or else twice the baseline p99. */
  limitMs?: number;
}

/** What is derived from the survey: the latency limit, the size of the work, and the baseline trial of each seed. */
export interface ReportSetup {
  survey: Survey;
  p99Ms: number;
  limitMs: number;
  size: ReportSize;
  /** They carry the `scale` at which to run. */
  trials: Trial[];
}

/** The run that measures the latency at full size: its warm-up, length and tail in p99s, and its least requests. */
const LATENCY_RUN = { warmUp: 5, length: 5, tail: 2, requests: 10_000, leastUs: US_PER_S };

/** A short run suffices at a high rate. Cold caches need the whole warm-up, which the other runs then share. */
function latencyWindow({ asked, hasColdCache }: Survey, scale: number, p99Us: number, warmUpUs: number) {
  const { warmUp, length, tail, requests, leastUs } = LATENCY_RUN;
  const neededUs = (requests / (asked * scale)) * FAULT_SEC * US_PER_S;
  const fromUs = hasColdCache ? warmUpUs : Math.min(warmUpUs, Math.max(leastUs, warmUp * p99Us));
  const lengthUs = Math.min(FAULT_SEC * US_PER_S, Math.max(leastUs, neededUs, length * p99Us));
  return { fromUs, toUs: fromUs + Math.round(lengthUs), tailUs: tail * p99Us };
}

/**
 * @param measuresFullSize the p99 latency of a system that is scaled down is measured at full size too
 * @returns the setup, or the reason why there can be no report
 */
export async function prepareRuns(
  plan: ResiliencePlan,
  runJob: RunJob,
  options: SetupOptions,
  measuresFullSize = false,
): Promise<ReportSetup | string> {
  const { slo } = plan.scenario;
  const warmUpSec = Math.max(WARM_UP_SEC, Math.ceil(plan.scenario.warmUpSec ?? 0));
  const scale = await runJob({ does: 'scale' });
  const warmUpUs = warmUpSec * US_PER_S;
  const survey = await runJob({
    does: 'survey',
    fromUs: warmUpUs,
    toUs: warmUpUs + FAULT_SEC * US_PER_S,
    scale,
  });
  if (survey.asked === 0) return survey.hasClients ? NO_REPORT.noRequests : NO_REPORT.noClients;
  if (survey.parts.length === 0) return NO_REPORT.noParts;
  if (survey.p99Us === null) return survey.isPastWarmUp ? NO_REPORT.noAnswers : NO_REPORT.tooHeavy;
  const window = latencyWindow(survey, scale, survey.p99Us, warmUpUs + faultOffsetUs(plan.seed));
  const p99Us = scale > 1 && measuresFullSize ? await runJob({ does: 'latency', ...window }) : survey.p99Us;
  if (p99Us === null) return NO_REPORT.noAnswers;
  const p99Ms = p99Us / US_PER_MS;
  const limitMs = options.limitMs ?? slo?.latencyMs ?? defaultLimitMs(p99Ms);
  const limitUs = limitMs * US_PER_MS;
  const budget = options.budgetEvents ?? BUDGET_EVENTS;
  const size = sizeReport(survey, {
    warmUpSec,
    faultSec: watchSecFor(slo, FAULT_SEC),
    limitUs,
    budget,
    scale,
  });
  const { fromUs, toUs, mostEvents, loadTest } = size;
  const trials = Array.from({ length: size.seeds }, (_, i): Trial => {
    const seed = (plan.seed + i) >>> 0;
    const offsetUs = faultOffsetUs(seed);
    const times = { fromUs: fromUs + offsetUs, toUs: toUs + offsetUs };
    return { seed, fault: null, ...times, limitUs, mostEvents, scale, endsWhenSettled: true };
  });
  return { survey: { ...survey, p99Us, loadTest }, p99Ms, limitMs, size, trials };
}
