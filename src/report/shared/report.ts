/**
 * Produces a resilience report (*Break it for me*): measures a baseline, injects faults into each component, and
 * raises the load until the system saturates. This file orders the work, which is submitted as jobs.
 */
import { counted } from '../../scenario/text/wording';
import { findCapacity, findCapacityNear, requestRate, type Capacities } from './capacity/capacity';
import { impactShare, rangeOf, type RunTrial } from './comparing';
import { FailureSearch } from './failure-search';
import type { Failure, Report } from './findings';
import { summarizeSlo } from './incidents/slo';
import { findBaselineDifference, ReportRuns } from './report-runs';
import { describeRouterNames, describeSkippedHelpers, describeUnzoned, NO_REPORT } from './report-words';
import type { ResiliencePlan, RunJob, TrialResult } from './jobs';
import { describeSizeEffects } from './size-effects';
import { prepareRuns, type ReportSetup, type SetupOptions } from './setup';
import { BUDGET_EVENTS } from './sizing';
import { listUnbroken } from './unbroken';
import { concludeReport } from './verdict';

export interface ReportOptions extends SetupOptions {
  /** Called with the findings so far, as an incomplete report, whenever they change. */
  onFindings?: (soFar: Report) => void;
  /**
   * When this resolves, `makeReport` resolves at once with the findings so far, and submits no more jobs. The caller
   * ends the threads.
   */
  whenStopped?: Promise<unknown>;
}

export const LIMIT_MS = { least: 1, most: 60_000 };

/** For the progress estimate: the typical runs of one seed's load test, and those that confirm a scaled report. */
const TYPICAL_RUNS = { load: 7, scaled: 16 };
/** A copy whose baseline is not that of the full system is replaced by one that is this many times as large. */
const ENLARGEMENT = 4;

function describeScale(factor: number, failures: readonly Failure[]): string[] {
  if (factor === 1) return [];
  const full = failures.filter(({ isFullSize }) => isFullSize).length;
  return [
    `To save time, failures were first tried on copies of the system with the same instances and times, and with rates, pools, queues and keys divided by up to ${factor}. A run that filled a pool was repeated on a larger copy.`,
    `The baseline and ${full} of ${counted(failures.length, 'failure')} then ran at full size, and show those results.${full < failures.length ? ' The counts of the others are scaled up to the full system.' : ''}`,
  ];
}

class ReportWork {
  private baselines: TrialResult[] = [];
  private capacities: Capacities = { load: null, slowRise: null, isCut: false };
  private readonly differences: string[] = [];
  private readonly plan: ResiliencePlan;
  private readonly setup: ReportSetup;
  private readonly options: ReportOptions;
  private readonly runs: ReportRuns;
  private readonly search: FailureSearch;

  constructor(plan: ResiliencePlan, setup: ReportSetup, runJob: RunJob, options: ReportOptions) {
    this.plan = plan;
    this.setup = setup;
    this.options = options;
    this.runs = new ReportRuns(setup.trials, runJob);
    this.search = new FailureSearch(setup.size, this.run, () => {
      const soFar = options.onFindings && this.findings(false);
      if (typeof soFar === 'object') options.onFindings?.(soFar);
    });
  }

  private readonly run: RunTrial = async (fault, seedIndex, change) => {
    const comparison = await this.runs.run(fault, seedIndex, change);
    const { size, trials } = this.setup;
    const { planned } = this.search.coverage(false);
    const expected =
      trials[0].scale === 1
        ? size.seeds * (planned + TYPICAL_RUNS.load) + 2 * size.parts.length
        : 2 * planned + TYPICAL_RUNS.scaled;
    const isZone = 'part' in fault && size.parts.some((one) => one.isZone && one.name === fault.part);
    const statusText =
      'part' in fault ? `Simulating a failure of ${isZone ? 'zone ' : ''}${fault.part}` : 'Raising the load';
    this.options.onProgress?.(Math.min(0.99, this.runs.count / expected), statusText);
    return comparison;
  };

  /** Tries every fault, on a copy whose baseline agrees with that of the full system. */
  private async tryFaults(): Promise<void> {
    const { runs, search } = this;
    const calibrate = async (): Promise<void> => {
      const [first, full] = [runs.scale, await runs.baseline(0, 1)];
      this.baselines = [full];
      const difference = findBaselineDifference(await runs.baseline(0), full);
      if (difference === null) return;
      await firstRound;
      do runs.scale = Math.max(1, runs.scale / ENLARGEMENT);
      while (findBaselineDifference(await runs.firstBaseline(), full) !== null);
      this.differences.push(`A copy at 1/${first} of the size had ${difference}, so larger ones were used.`);
      await search.tryAll(runs.scale);
    };
    const firstRound = search.tryAll(runs.scale);
    await Promise.all([firstRound, calibrate()]);
  }

  private async findCapacities(isScaled: boolean): Promise<void> {
    const { survey, trials } = this.setup;
    if (!isScaled) this.baselines = await Promise.all(trials.map((_, i) => this.runs.baseline(i)));
    this.capacities = await (isScaled
      ? findCapacityNear(survey, this.baselines[0], this.run)
      : findCapacity(survey, this.baselines, this.run));
  }

  async complete(): Promise<Report | string> {
    const { runs, search, setup, options } = this;
    const first = await runs.firstBaseline();
    if (first.asked === 0)
      return first.toUs < setup.trials[0].toUs ? NO_REPORT.tooHeavy : NO_REPORT.noRequests;
    this.baselines = [first];
    await this.tryFaults();
    const budget = options.budgetEvents ?? BUDGET_EVENTS;
    const isScaled = setup.trials[0].scale !== 1;
    const refineRows = async (): Promise<void> => {
      await search.confirm();
      await search.repeat(budget, isScaled);
      await search.findSlowness(budget);
      await search.confirm();
    };
    await Promise.all([refineRows(), this.findCapacities(isScaled)]);
    return this.findings(true);
  }

  findings(isComplete: boolean): Report | string {
    const { baselines, runs, search, setup } = this;
    if (baselines.length === 0) return NO_REPORT.stopped;
    const { isCut, ...loads } = this.capacities;
    const [failures, coverage] = [search.failures(), search.coverage(isComplete)];
    const isBaselineFull = baselines[0].timeline.scale === 1;
    const cuts = [
      ...describeScale(runs.scale, failures).slice(0, isBaselineFull ? 2 : 1),
      ...setup.size.cuts,
      ...search.describeCuts(),
      ...(runs.short > 0
        ? [`${counted(runs.short, 'run')} under high load ended early, so the system may saturate sooner.`]
        : []),
      ...(isCut ? ['A higher load would take too long to run.'] : []),
      ...describeSizeEffects(failures),
      ...describeSkippedHelpers(this.plan.scenario),
    ];
    const findings = {
      limitMs: setup.limitMs,
      seeds: setup.trials.map(({ seed }) => seed),
      runs: 1 + runs.count,
      calm: {
        perSec: rangeOf(baselines.map(requestRate)),
        harmed: rangeOf(baselines.map(impactShare)),
        p99Ms: setup.p99Ms,
      },
      failures,
      unbroken: listUnbroken(setup.survey, failures),
      slowness: search.slowness,
      ...loads,
      growth: setup.survey.growth,
      warnings: [
        ...describeRouterNames(this.plan.scenario),
        ...describeUnzoned(this.plan.scenario, setup.size.parts),
        ...setup.survey.warnings,
      ],
      cuts,
      slo: isBaselineFull ? summarizeSlo(baselines, failures, coverage) : null,
      coverage,
      scale: { factor: runs.scale, differences: [...this.differences, ...search.differences] },
    };
    return { ...concludeReport(findings, setup.size.parts), ...findings };
  }
}

/** @returns the report, or the reason why there is none */
export function makeReport(
  plan: ResiliencePlan,
  runJob: RunJob,
  options: ReportOptions = {},
): Promise<Report | string> {
  let isStopped = false;
  let work: ReportWork | null = null;
  const never = new Promise<never>(() => undefined);
  const runUnlessStopped: RunJob = async (job) => {
    const result = await (isStopped ? never : runJob(job));
    return isStopped ? never : result;
  };
  const complete = async (): Promise<Report | string> => {
    const setup = await prepareRuns(plan, runUnlessStopped, options, true);
    if (typeof setup === 'string') return setup;
    work = new ReportWork(plan, setup, runUnlessStopped, options);
    return work.complete();
  };
  const stopped = (options.whenStopped ?? never).then(() => {
    isStopped = true;
    return work?.findings(false) ?? NO_REPORT.stopped;
  });
  return Promise.race([complete(), stopped]);
}
