/**
 * Searches for fixes: tries edits of the system against the failures of a resilience report, and keeps those that
 * help and lose no data. The simulations are submitted as jobs.
 */
import { costOf } from '../../../builder/cost';
import { growthWords } from '../../../builder/growth';
import type { Kinds } from '../../../builder/kinds';
import type { Limits } from '../../../builder/limits';
import { cardOf } from '../../../scenario/cards/cards';
import { IMPACT_THRESHOLD, type TrialComparison } from '../comparing';
import type { Report } from '../findings';
import { summarizeIncident } from '../incidents/incident';
import type { RunJob, WorkOptions } from '../jobs';
import type { Candidate, System } from './ideas';
import {
  helps,
  isPointless,
  mean,
  needsFix,
  outcomeOf,
  preferLossless,
  quotedShares,
  scoreOf,
  type Offer,
  type Outcome,
} from './outcome';
import { allowedCandidates, isLoss, targetsOf, type FixTarget } from './targets';
import {
  describeBaselineTradeOffs,
  describeDroppedSettings,
  describeSideEffects,
  findRegressions,
  formatMonthlyCost,
} from './trade-offs';
import { TrialRunner } from './trial-runner';
import type { Fix, FixSearch } from './types';
import { describeGaps, describeNoFix } from './words';

/**
 * The simulator events that a search aims at. Each failure gets its candidates tried whatever that takes. Only what is
 * left of its share goes to a second fix, and to reruns of the other failures.
 */
const AIMED_EVENTS = 16_000_000;
/** A later candidate is preferred only when its score is lower by more than this. */
const MIN_SCORE_DIFFERENCE = 0.04;
/** A fix is rerun against at least this many other failures. */
const MIN_RERUNS = 2;

export interface FixOptions extends WorkOptions {
  /** Once so many events are spent, no further failure is taken up. By default all are. */
  budgetEvents?: number;
  /** The restrictions of a challenge, which the edits must respect. */
  limits?: Limits;
  /** Called with the fixes so far, after each failure. */
  onFixes?: (soFar: FixSearch) => void;
  /** When this resolves, `findFixes` resolves at once with the fixes so far, and submits no more jobs. */
  whenStopped?: Promise<unknown>;
}

/** A failure, the runner that shows it, and its outcome without a fix. */
interface Problem extends FixTarget {
  runner: TrialRunner;
  before: Outcome;
  /** The seed with which candidates are screened. */
  seedIndex: number;
}

export async function findFixes(
  kinds: Kinds,
  report: Report,
  runJob: RunJob,
  options: FixOptions = {},
): Promise<FixSearch> {
  let isStopped = false;
  const stopped = options.whenStopped?.then(() => (isStopped = true));
  const search = new Search(report, (job) => (isStopped ? new Promise(() => undefined) : runJob(job)));
  const notifying: FixOptions = {
    ...options,
    onFixes: (soFar) => {
      if (!isStopped) options.onFixes?.(soFar);
    },
  };
  await Promise.race([search.run(kinds, notifying), ...(stopped ? [stopped] : [])]);
  return search.result();
}

class Search {
  private readonly report: Report;
  private readonly runJob: RunJob;
  private readonly targets: FixTarget[];
  /** For each target that is done: its new fixes, or a sentence that explains why it has none. */
  private readonly found = new Map<FixTarget, Fix[] | string>();
  /** By their scale. */
  private readonly runners = new Map<number, TrialRunner>();
  private readonly candidates = new Map<Fix, Candidate>();

  constructor(report: Report, runJob: RunJob) {
    this.report = report;
    this.runJob = runJob;
    this.targets = targetsOf(report);
  }

  result(): FixSearch {
    const found = this.targets.map((target) => this.found.get(target));
    const untried = this.targets.filter((target) => !this.found.has(target)).map(({ title }) => title);
    return {
      mends: found.flatMap((one) => (typeof one === 'object' ? one : [])).map((fix) => ({ ...fix })),
      unmended: [...found.filter((one) => typeof one === 'string'), ...describeGaps(this.report, untried)],
      untried,
    };
  }

  async run(
    kinds: Kinds,
    { budgetEvents = Infinity, limits, onProgress, onFixes }: FixOptions,
  ): Promise<void> {
    if (this.targets.length === 0) return;
    const scenario = await this.runJob({ does: 'turned' });
    const system = { kinds, scenario, p99Ms: this.report.calm.p99Ms, isRestricted: limits !== undefined };
    for (const [index, target] of this.targets.entries()) {
      if (index > 0 && this.events() > budgetEvents) return;
      onProgress?.(index / this.targets.length, `Fixing ${target.part}`);
      const share = (AIMED_EVENTS - this.events()) / (this.targets.length - index);
      const candidates = allowedCandidates(system, target, limits);
      // The first failure of a component needs most of the work. Its fixes often help against its other failures.
      const result =
        typeof candidates === 'string'
          ? candidates
          : await this.fix(system, await this.reproduce(target), candidates, this.events() + 2 * share);
      this.found.set(target, result);
      onFixes?.(this.result());
    }
  }

  private events(): number {
    return [...this.runners.values()].reduce((sum, { events }) => sum + events, 0);
  }

  private runnerAt(scale: number): TrialRunner {
    const runner = this.runners.get(scale) ?? new TrialRunner(this.runJob, this.report, scale);
    this.runners.set(scale, runner);
    return runner;
  }

  /** Fixes run at the report's scale, unless only the full size shows the failure. */
  private async reproduce(target: FixTarget): Promise<Problem> {
    const { scale, seeds } = this.report;
    const { row, fault, title } = target;
    const scaled = this.runnerAt(scale.factor);
    const isInDoubt =
      scale.differences.some((sentence) => sentence.includes(title)) ||
      (scale.factor > 1 && row?.slo?.isNearEdge === true && !needsFix({ ...row, slo: null }, this.report));
    const isHidden = isInDoubt && !needsFix(outcomeOf(await scaled.runAllSeeds(null, fault)), this.report);
    const runner = isHidden ? this.runnerAt(1) : scaled;
    const before = row ?? outcomeOf(await runner.runAllSeeds(null, fault));
    return { ...target, runner, before, seedIndex: row ? Math.max(0, seeds.indexOf(row.run.seed)) : 0 };
  }

  /** Runs candidates with one seed. @returns those that help, each with its score */
  private async screen({ runner, fault, before, seedIndex }: Problem, candidates: readonly Candidate[]) {
    const outcomes = await Promise.all(
      candidates.map(async ({ scenario }) => outcomeOf([await runner.runSeed(scenario, fault, seedIndex)])),
    );
    return candidates.flatMap((candidate, i) =>
      helps(before, outcomes[i], candidate)
        ? { candidate, outcome: outcomes[i], score: scoreOf(outcomes[i]) }
        : [],
    );
  }

  /** The outcome of the screening run, or of the same run at full size if the copy distorted a pool. */
  private async faithfulOutcome({ runner, fault, seedIndex }: Problem, { scenario }: Candidate) {
    const run = await runner.runSeed(scenario, fault, seedIndex);
    return outcomeOf([
      run.tried.isDistorted ? await this.runnerAt(1).runSeed(scenario, fault, seedIndex) : run,
    ]);
  }

  /**
   * The runs that give a fix its figures: those at full size, or else the screening run again at full size. A copy rounds
   * small pools and queues up, and so can hide an overload or a short burst.
   */
  private async atFullSize(
    { fault, seedIndex }: Problem,
    { scenario }: Candidate,
    runs: readonly TrialComparison[],
  ) {
    const full = runs.filter(({ tried }) => tried.timeline.scale === 1);
    return full.length > 0 ? full : [await this.runnerAt(1).runSeed(scenario, fault, seedIndex)];
  }

  /** Whether a fix that is listed already ends this failure too. It is then noted there. */
  private async isCovered(system: System, problem: Problem): Promise<boolean> {
    const isInvolved = ({ part }: Fix): boolean =>
      cardOf(system.scenario, problem.part) ? part === problem.part : !cardOf(system.scenario, part);
    for (const [fix, candidate] of this.candidates) {
      const ends = (outcome: Outcome): boolean =>
        helps(problem.before, outcome, candidate) &&
        (!needsFix(outcome, this.report) || scoreOf(outcome) <= scoreOf(problem.before) / 4);
      const screened = isInvolved(fix) && (await this.screen(problem, [candidate])).at(0)?.outcome;
      if (!screened || !ends(screened) || !ends(await this.faithfulOutcome(problem, candidate))) continue;
      fix.alsoCures = [...fix.alsoCures, problem.title];
      return true;
    }
    return false;
  }

  /** @param eventLimit the count of events at which optional work ends */
  private async fix(system: System, problem: Problem, candidates: readonly Candidate[], eventLimit: number) {
    if (await this.isCovered(system, problem)) return [];
    let remaining = await this.screen(problem, candidates);
    const fixes: Fix[] = [];
    const checked = new Set<Candidate>();
    const offers: Offer[] = [];
    let count = 0;
    const wantsMore = (): boolean =>
      count === 0 || (count === 1 && isLoss(problem) && this.events() < eventLimit);
    while (remaining.length > 0 && wantsMore()) {
      const eligible = preferLossless(
        remaining,
        offers.map(({ score }) => score),
      );
      if (eligible.length === 0) break;
      const lowest = Math.min(...eligible.map(({ score }) => score));
      const { candidate, score } = eligible.filter((one) => one.score <= lowest + MIN_SCORE_DIFFERENCE)[0];
      if (!checked.has(candidate)) {
        // A copy that distorts a pool flatters a candidate, so another may be better after all.
        const outcome = await this.faithfulOutcome(problem, candidate);
        checked.add(candidate);
        remaining = remaining
          .map((one) => (one.candidate === candidate ? { candidate, outcome, score: scoreOf(outcome) } : one))
          .filter((one) => helps(problem.before, one.outcome, one.candidate));
        continue;
      }
      const offer = { candidate, score, euros: costOf(candidate.scenario, system.scenario.prices) };
      if (offers.some((earlier) => isPointless(offer, earlier))) {
        remaining = remaining.filter((one) => one.candidate !== candidate);
        continue;
      }
      const known = [...this.candidates.keys()].find(({ says }) => says === candidate.says);
      const fix = known ?? (await this.verify(system, problem, candidate, eventLimit));
      if (known) known.alsoCures = [...known.alsoCures, problem.title];
      else if (fix) {
        fixes.push(fix);
        this.candidates.set(fix, candidate);
      }
      if (fix) count++;
      if (fix && !fix.harmsElsewhere) offers.push(offer);
      remaining = remaining.filter((one) =>
        fix ? one.candidate.means !== candidate.means : one.candidate !== candidate,
      );
    }
    if (count > 0) return fixes;
    const techniques = [...new Set(candidates.map(({ means }) => means))];
    return describeNoFix(problem.title, techniques);
  }

  /** Runs a candidate with all seeds, with the fault and without. Null unless it is harmless, and helps at full size. */
  private async verify(system: System, problem: Problem, candidate: Candidate, eventLimit: number) {
    const { kinds, scenario } = system;
    const { runner, part, title, fault, row, before, seedIndex } = problem;
    const { says, why, scenario: changed } = candidate;
    const [scaled, baselines] = await runner.runWithBaselines(changed, fault);
    const hurtsBaseline =
      mean(baselines.map(({ added }) => added)) > IMPACT_THRESHOLD ||
      summarizeIncident(baselines).lostWrites[1] > 0;
    if (hurtsBaseline || !helps(before, outcomeOf(scaled), candidate)) return null;
    const reruns = Math.max(MIN_RERUNS, Math.floor((eventLimit - this.events()) / 2 / runner.eventsPerRun()));
    // The run at full size is long, and keeps only one thread busy.
    const [runs, regressions] = await Promise.all([
      this.atFullSize(problem, candidate, scaled),
      findRegressions(runner, this.report, { system, changed, part, title }, reruns),
    ]);
    const after = outcomeOf(runs);
    if (!helps(before, after, candidate) || regressions.losesWrites) return null;
    const shown = runs.find(({ run }) => run.seed === this.report.seeds[seedIndex]) ?? runs[0];
    const euros = costOf(changed, scenario.prices) - costOf(scenario, scenario.prices);
    const causes = regressions.worse.length > 0 ? growthWords(kinds, changed) : [];
    const tradeOffs = [
      candidate.isUnpriced ? [] : formatMonthlyCost(euros),
      ...describeBaselineTradeOffs(baselines),
      ...regressions.worse,
      ...causes.filter((words) => !this.report.growth.includes(words)),
      candidate.catch ?? [],
      ...describeDroppedSettings(system, changed),
      ...describeSideEffects(shown, after.incident),
      ...regressions.unchecked,
    ];
    const fix: Fix = {
      says,
      why,
      part,
      cures: title,
      alsoCures: [],
      ...quotedShares(before, after),
      incidents: row && { before: before.incident, after: after.incident },
      slo: after.slo,
      sloBefore: before.slo,
      costs: tradeOffs.flat().join(' '),
      euros,
      harmsElsewhere: regressions.worse.length > 0,
      run: shown.run,
      scenario: changed,
    };
    return fix;
  }
}
