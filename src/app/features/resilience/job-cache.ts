/**
 * Remembers the results of a report's jobs. A report that was stopped or closed therefore continues where it was, and
 * that of a design which undo has brought back needs no runs.
 */
import type { JobResult, ResiliencePlan, RunJob } from '../../../report/shared/jobs';

const MAX_PLANS = 4;
/** By plan and job. The plan that was used last comes last. */
const resultsByPlan = new Map<string, Map<string, JobResult>>();

export function withJobCache(plan: ResiliencePlan, runJob: RunJob): RunJob {
  const planKey = JSON.stringify(plan);
  const results = resultsByPlan.get(planKey) ?? new Map<string, JobResult>();
  resultsByPlan.delete(planKey);
  resultsByPlan.set(planKey, results);
  for (const old of [...resultsByPlan.keys()].slice(0, -MAX_PLANS)) resultsByPlan.delete(old);
  return async (job) => {
    const key = JSON.stringify(job);
    const result = results.get(key) ?? (await runJob(job));
    results.set(key, result);
    return structuredClone(result);
  };
}
