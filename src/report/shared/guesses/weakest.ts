/**
 * Finds the weakest components of a modified system with far fewer runs than a full report. Each run is one that the
 * report would make, or a prefix of one. Failures are ranked by ranges over the seeds, so one run with a low impact
 * is enough to show that a failure is not among the worst.
 */
import { IMPACT_THRESHOLD, type TrialComparison, type RunTrial } from '../comparing';
import {
  clearlyMissesSlo,
  summarizeFailure,
  faultsToInject,
  rankByEvidence,
  spreadsWidely,
} from '../failures';
import type { Failure, Report } from '../findings';
import { dataImpactOf, severityOf } from '../incidents/incident';
import type { Fault, Part } from '../jobs';
import type { ReportSetup } from '../setup';
import { isOverloadedAtBaseline } from '../capacity/capacity';
import { lagsAtBaseline } from '../verdict';

/** The fraction of a run that is enough to show whether a component stays lost, or enough requests succeed. */
const PREFIX_FRACTION = 1 / 6;
/** A margin, since a run with a fault may have somewhat more requests than the baseline. */
const REQUEST_MARGIN = 1.2;
/** A collateral impact this large is unlikely to fall below the threshold with another seed. */
const CLEAR_COLLATERAL_IMPACT = 0.5;
/** How much higher the impact may be with other seeds, on top of the width of the row's range in the report. */
const NOISE = { factor: 1.3, share: 0.05 };

interface Row {
  part: Part;
  fault: Fault;
  /** The same row in the report of the original system. */
  originalRow: Failure | undefined;
  /** The runs so far, by seed index. */
  runs: TrialComparison[];
}

const midImpact = (one: Failure): number => (one.harmed[0] + one.harmed[1]) / 2 + dataImpactOf(one);
const lowImpact = (one: Failure): number => one.harmed[0] + dataImpactOf(one);
const hasEffect = (one: Failure): boolean => one.harms || severityOf(one.incident) > 0;
const isLasting = (one: Failure): boolean => severityOf(one.incident) === 2;

/** The components of the first row and of the rows that are about as bad. */
function worstComponents(failures: readonly Failure[]): string[] {
  const first = rankByEvidence(failures).at(0);
  // Where the baseline misses the SLO, every row does, so a miss says nothing about its component.
  const isSingledOut = (one: Failure): boolean =>
    clearlyMissesSlo(one) && failures.some(({ slo }) => slo?.passes);
  const matters = (one: Failure): boolean => hasEffect(one) || isSingledOut(one);
  if (!first || !(matters(first) || spreadsWidely(first))) return [];
  const isClose = (one: Failure): boolean =>
    isLasting(one) === isLasting(first) &&
    clearlyMissesSlo(one) === clearlyMissesSlo(first) &&
    (lowImpact(one) >= lowImpact(first) - IMPACT_THRESHOLD || midImpact(one) >= midImpact(first) - 0.01);
  const rows = failures.filter(
    (one) => (spreadsWidely(first) ? spreadsWidely(one) : matters(one)) && isClose(one),
  );
  return [...new Set(rows.map(({ part }) => part))].sort();
}

/** The weakest component of a report, and those that are about as weak. */
export const weakestComponents = ({ load, failures }: Report): string[] =>
  lagsAtBaseline(load) ? load.full.slice(0, 1) : worstComponents(failures);

/** In a system that is overloaded without a fault, one seed says nothing about the next. */
const isErratic = (row: Row): boolean => isOverloadedAtBaseline(row.runs[0].baseline);

const worstOf = (rows: readonly Row[]): string[] => worstComponents(rows.map(summarizeFailure));

export class WeakestComponentSearch {
  private readonly rows: Row[];
  /** The worst failure of the original system. */
  private readonly worstFailure: Failure;
  private readonly setup: ReportSetup;
  private readonly run: RunTrial;

  constructor({ failures }: Report, setup: ReportSetup, run: RunTrial) {
    [this.worstFailure] = rankByEvidence(failures);
    this.setup = setup;
    this.run = run;
    this.rows = setup.size.parts.flatMap((part) =>
      faultsToInject(part).map((fault) => {
        const old = failures.find(
          (one) =>
            one.part === part.name && one.fault === fault.action && one.sparesLeader === fault.sparesLeader,
        );
        return { part, fault, originalRow: old, runs: [] };
      }),
    );
  }

  /** Follows the ranking of a report: lasting failures that spread, then single points of failure, then other impact. */
  async weakest(): Promise<string[]> {
    return (await this.bySpread()) ?? (await this.byLoss()) ?? this.byImpact();
  }

  /** Runs further seeds of each row while it may still be among the worst. @returns the rows that remain so */
  private async runWhile(rows: readonly Row[], isContender: (row: Row) => boolean, seeds = Infinity) {
    const maxSeeds = Math.min(seeds, this.setup.size.seeds);
    await Promise.all(
      rows.map(async (row) => {
        while (row.runs.length === 0 || (row.runs.length < maxSeeds && isContender(row)))
          row.runs.push(await this.run(row.fault, row.runs.length));
      }),
    );
    return rows.filter(isContender);
  }

  private runPrefix({ fault }: Row): Promise<TrialComparison> {
    const [{ fromUs, toUs }] = this.setup.trials;
    return this.run(fault, 0, { toUs: fromUs + Math.round((toUs - fromUs) * PREFIX_FRACTION) });
  }

  private async bySpread(): Promise<string[] | null> {
    const isWide = (row: Row): boolean => [spreadsWidely, isLasting].every((is) => is(summarizeFailure(row)));
    const all = this.rows.filter(({ part }) => part.notNeededBy.length > 0);
    // A killed component rejects at once and blocks no workers, so its impact seldom spreads unless a crash's does.
    const likely = all.filter(({ fault, originalRow: old }) => fault.action !== 'kill' || old?.spreads);
    const first = await this.runWhile(likely, isWide, 1);
    const isClear = (row: Row): boolean =>
      !isErratic(row) &&
      (summarizeFailure(row).spreads?.harmed[0] ?? 0) >= CLEAR_COLLATERAL_IMPACT &&
      row.originalRow !== undefined &&
      spreadsWidely(row.originalRow);
    const parts = new Set(first.map(({ part }) => part));
    if (parts.size === 1 && first.some(isClear)) return worstOf(first);
    const widelySpreading = await this.runWhile(
      all.filter(({ part }) => parts.has(part)),
      isWide,
    );
    return widelySpreading.length > 0 ? worstOf(widelySpreading) : null;
  }

  private async byLoss(): Promise<string[] | null> {
    const singlePoints = this.rows.filter(
      ({ part, fault, originalRow: old }) =>
        part.members === 1 && fault.action === 'crash' && old?.harms === true && old.harmed[0] === 1,
    );
    const prefixRuns = await Promise.all(singlePoints.map((row) => this.runPrefix(row)));
    const lostComponents = singlePoints.filter(
      (_, i) => prefixRuns[i].run.share === 1 && prefixRuns[i].added > IMPACT_THRESHOLD,
    );
    if (lostComponents.length === 0) return null;
    const isFatal = (row: Row): boolean =>
      summarizeFailure(row).harms && summarizeFailure(row).harmed[0] >= 1 - IMPACT_THRESHOLD;
    const others = this.setup.size.parts.filter((part) => !lostComponents.some((row) => row.part === part));
    const fatalComponents = await Promise.all(
      others.map(async (part) => {
        for (const row of this.rows.filter((one) => one.part === part))
          if (
            !(await this.isMild(row, 1 - IMPACT_THRESHOLD)) &&
            (await this.runWhile([row], isFatal)).length > 0
          )
            return part;
        return [];
      }),
    );
    return [...lostComponents.map(({ part }) => part), ...fatalComponents.flat()]
      .map(({ name }) => name)
      .sort();
  }

  /** Whether a prefix of the row's run has so many good responses that the whole run's impact is below `share`. */
  private async isMild(row: Row, share: number): Promise<boolean> {
    const neededGoodShare = REQUEST_MARGIN * (1 - share);
    if (row.runs.length > 0 || neededGoodShare > PREFIX_FRACTION * (1 - (row.originalRow?.harmed[0] ?? 0)))
      return false;
    const { run, baseline } = await this.runPrefix(row);
    return run.asked - run.harmed > neededGoodShare * baseline.asked;
  }

  private async byImpact(): Promise<string[]> {
    const worstRows = this.rows.filter(({ originalRow: old }) => old === this.worstFailure);
    const worst = (await this.runWhile(worstRows, () => true)).map(summarizeFailure).at(0);
    const minImpact = worst?.harms ? worst.harmed[0] - IMPACT_THRESHOLD : 0;
    const areMild = await Promise.all(this.rows.map((row) => this.isMild(row, minImpact)));
    const rows = this.rows.filter((_, i) => !areMild[i]);
    await this.runWhile(rows, () => true, 1);
    for (;;) {
      const [first] = rankByEvidence(rows.map(summarizeFailure));
      const contenders = rows.filter((row) => {
        const failure = summarizeFailure(row);
        const [low, high] = row.originalRow?.harmed ?? [0, 1];
        const upperBound =
          NOISE.factor * (failure.harmed[1] + dataImpactOf(failure)) + NOISE.share + high - low;
        const mayHaveImpact =
          hasEffect(failure) ||
          row.originalRow?.harms !== false ||
          row.runs.some(({ added }) => added > 0) ||
          isErratic(row);
        return mayHaveImpact && upperBound >= (hasEffect(first) ? lowImpact(first) - IMPACT_THRESHOLD : 0);
      });
      const undecided = contenders.filter(({ runs }) => runs.length < this.setup.size.seeds);
      if (undecided.length === 0) return worstOf(rows);
      await this.runWhile(undecided, () => true);
    }
  }
}
