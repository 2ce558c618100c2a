/** Test helper: runs one fault as a report does, without the rest of the report. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { compare, type TrialComparison } from '../shared/comparing';
import { summarizeFailure } from '../shared/failures';
import type { Failure } from '../shared/findings';
import { watchSecFor } from '../shared/incidents/slo';
import { ReportRuns } from '../shared/report-runs';
import type { Fault, Part, Trial, TrialResult } from '../shared/jobs';
import { createJobRunner } from '../runs/runner';
import { prepareRuns } from '../shared/setup';
import { inThreadRunner, planOf } from './breaking';

const FROM_US = 3_300_000;

export function runFault(scenario: Scenario, fault: Fault, change: Partial<Trial> = {}): TrialComparison {
  const run = createJobRunner(builtIn, planOf(scenario));
  const trial: Trial = {
    seed: 1,
    fault,
    fromUs: FROM_US,
    toUs: FROM_US + watchSecFor(scenario.slo, 30) * US_PER_S,
    limitUs: 800 * US_PER_MS,
    mostEvents: 5_000_000,
    ...change,
  };
  const [tried, baseline] = [fault, null].map(
    (one) => run({ does: 'trial', ...trial, fault: one }) as TrialResult,
  );
  return compare(trial, tried, baseline);
}

/** One row with the seeds and the length that its report would choose; null for a system that gets no report. */
export async function reportRow(
  scenario: Scenario,
  choose: (parts: Part[]) => Fault,
): Promise<Failure | null> {
  const plan = planOf(scenario);
  const runJob = inThreadRunner(plan);
  const setup = await prepareRuns(plan, runJob, {});
  if (typeof setup === 'string') return null;
  const fault = choose(setup.size.parts);
  const part = setup.size.parts.find(({ name }) => name === fault.part);
  if (!part) return null;
  const { run } = new ReportRuns(setup.trials, runJob);
  return summarizeFailure({
    part,
    fault,
    runs: await Promise.all(setup.trials.map((_, i) => run(fault, i))),
  });
}
