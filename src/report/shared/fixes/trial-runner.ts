/** Reruns the trials of a resilience report, on the original system and on modified ones. */
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import type { Scenario } from '../../../scenario/system/types';
import { compare, type TrialComparison } from '../comparing';
import type { Report } from '../findings';
import type { RunJob, Trial, TrialResult } from '../jobs';
import { FAULT_SEC, faultOffsetUs, WARM_UP_SEC } from '../sizing';

/** A run of a modified system may take this multiple of the events of the original, and at least this many. */
const MAX_EVENTS = { factor: 5, least: 60_000 };
/** Many candidates fill a pool, and to repeat each of them at full size would take minutes. */
const MAX_ENLARGEMENT = 4;

type Fault = Trial['fault'];

export class TrialRunner {
  /** The events of all runs so far. */
  events = 0;
  private runs = 0;
  private readonly runJob: RunJob;
  private readonly trials: Trial[];
  /** As in the report, the full-size runs of a system that is otherwise scaled down share one baseline. */
  private readonly sharesBaseline: boolean;
  /** The runs of the original system without a fault, by seed index. */
  private readonly baselines: Promise<TrialResult>[] = [];
  private readonly comparisons = new Map<Scenario | null, Map<string, Promise<TrialComparison>>>();

  constructor(runJob: RunJob, report: Report, scale: number) {
    const { seeds, limitMs, failures } = report;
    const run = failures.at(0)?.run;
    const fromUs = run ? run.fromUs - faultOffsetUs(run.seed) : WARM_UP_SEC * US_PER_S;
    const lengthsUs = failures.map((one) => one.run.toUs - one.run.fromUs);
    const lengthUs = run ? Math.max(...lengthsUs) : FAULT_SEC * US_PER_S;
    this.runJob = runJob;
    this.sharesBaseline = scale < report.scale.factor;
    this.trials = seeds.map((seed) => ({
      seed,
      fault: null,
      fromUs: fromUs + faultOffsetUs(seed),
      toUs: fromUs + faultOffsetUs(seed) + lengthUs,
      limitUs: limitMs * US_PER_MS,
      mostEvents: Number.MAX_SAFE_INTEGER,
      scale,
      leastScale: Math.max(1, scale / MAX_ENLARGEMENT),
      endsWhenSettled: true,
    }));
  }

  eventsPerRun(): number {
    return this.events / Math.max(1, this.runs);
  }

  /** Runs one seed, given by its index, unless it has run before. @param changed null for the original system */
  runSeed(changed: Scenario | null, fault: Fault, seedIndex: number): Promise<TrialComparison> {
    const known = this.comparisons.get(changed) ?? new Map<string, Promise<TrialComparison>>();
    const key = JSON.stringify([fault, seedIndex]);
    const comparison = known.get(key) ?? this.runAndCompare(changed, fault, seedIndex);
    this.comparisons.set(changed, known.set(key, comparison));
    return comparison;
  }

  runAllSeeds(changed: Scenario | null, fault: Fault): Promise<TrialComparison[]> {
    return Promise.all(this.trials.map((_, seedIndex) => this.runSeed(changed, fault, seedIndex)));
  }

  /** All seeds with the fault, and all without. */
  runWithBaselines(changed: Scenario, fault: Fault): Promise<TrialComparison[][]> {
    return Promise.all([this.runAllSeeds(changed, fault), this.runAllSeeds(changed, null)]);
  }

  private async runAndCompare(changed: Scenario | null, fault: Fault, seedIndex: number) {
    const index = this.sharesBaseline ? 0 : seedIndex;
    const baseline = await (this.baselines[index] ??= this.runTrial(this.trials[index]));
    const wholeRunEvents = (baseline.events * baseline.toUs) / (baseline.settledAtUs ?? baseline.toUs);
    const mostEvents = Math.max(MAX_EVENTS.least, MAX_EVENTS.factor * wholeRunEvents);
    const trial = { ...this.trials[seedIndex], fault, mostEvents, ...(changed && { changed }) };
    return compare(trial, await this.runTrial(trial), baseline);
  }

  private async runTrial(trial: Trial): Promise<TrialResult> {
    const result = await this.runJob({ does: 'trial', ...trial });
    this.events += result.events;
    this.runs++;
    return result;
  }
}
