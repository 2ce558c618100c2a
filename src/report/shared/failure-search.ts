/** Tries every fault of every component once, and then spends what the budget allows on more certainty. */
import { counted } from '../../scenario/text/wording';
import { IMPACT_THRESHOLD, type RunTrial, type TrialComparison } from './comparing';
import {
  faultsToInject,
  findSlowdownThresholds,
  rankFailures,
  scaleOf,
  summarizeFailure,
  type FaultRuns,
} from './failures';
import type { Coverage, Failure, Slowness } from './findings';
import { formatPercentRange } from './report-words';
import { explainDifference } from './size-effects';
import { BUDGET_SHARES, type ReportSize } from './sizing';

/** The worst row of this many components is confirmed at full size, and of as many more after each difference. */
const CONFIRMED_COMPONENTS = 3;
/** The runs of the search for one component's slowdown threshold. */
const SLOWNESS_RUNS = 2;

interface Row extends FaultRuns {
  /** Null until the first run has ended. */
  failure: Failure | null;
}

/** Losses before slowdowns, and single instances before zones and groups: the likeliest outages first. */
const urgencyOf = ({ part, fault }: FaultRuns): number =>
  ['crash', 'kill', 'slow'].indexOf(fault.action) * 4 +
  (fault.sparesLeader ? 3 : part.isZone ? 2 : part.members === 1 ? 0 : part.hasPrimary ? 1 : 3);

/** The events of a run, without those of the warm-up, which runs share. */
function costOf({ tried: { events, fromUs, toUs, settledAtUs } }: TrialComparison): number {
  return events * (1 - fromUs / (settledAtUs ?? toUs));
}

/** Whether a row is neither harmless nor a total outage, so that chance and timing change its figures. */
const isPartial = ({ failure }: Row): boolean =>
  failure !== null && failure.harmed[0] < 0.99 && (failure.harms || failure.incident.outcome !== 'none');

export class FailureSearch {
  slowness: Slowness[] = [];
  /** Where a run at full size differed from the scaled-down one, in a sentence each. */
  readonly differences: string[] = [];
  private skippedSlowdowns: string[] = [];
  private readonly rows: Row[];
  private readonly size: ReportSize;
  private readonly run: RunTrial;
  private readonly onChange: () => void;

  constructor(size: ReportSize, run: RunTrial, onChange: () => void) {
    this.size = size;
    this.run = run;
    this.onChange = onChange;
    this.rows = size.parts.flatMap((part) =>
      faultsToInject(part).map((fault): Row => ({ part, fault, runs: [], failure: null })),
    );
  }

  /** The rows so far, the worst first. */
  failures(): Failure[] {
    return rankFailures(
      this.rows.flatMap(({ failure }) => failure ?? []),
      this.slowness,
    );
  }

  coverage(isComplete: boolean): Coverage {
    const open = this.rows.filter(({ failure }) => !failure);
    const untried = [...new Set(open.map(({ part }) => part.name))];
    return { tried: this.rows.length - open.length, planned: this.rows.length, untried, isComplete };
  }

  private update(row: Row, runs: TrialComparison[]): void {
    row.runs = runs;
    row.failure = summarizeFailure(row);
    this.onChange();
  }

  /** Runs each fault with the first seed, unless it has run on a copy of at least this size. */
  async tryAll(scale: number): Promise<void> {
    const rows = this.rows
      .filter(({ failure }) => !failure || failure.scale > scale)
      .sort((a, b) => urgencyOf(a) - urgencyOf(b));
    await Promise.all(
      rows.map(async (row) => {
        this.update(row, [await this.run(row.fault, 0)]);
      }),
    );
  }

  /** The scaled-down rows that decide the verdict, and those that a smaller copy cannot decide. */
  private unconfirmed(): Row[] {
    const failures = this.failures();
    // A failure that ends is ranked below those that last, even when it affects more requests.
    const largest = failures
      .filter(({ harms }) => harms)
      .sort((a, b) => b.harmed[1] - a.harmed[1])
      .at(0);
    const worst = failures
      .filter(({ harms, spreads }, i) => i === 0 || harms || spreads !== null)
      .filter((one, i, all) => all.findIndex(({ part }) => part === one.part) === i)
      .slice(0, CONFIRMED_COMPONENTS * (1 + this.differences.length));
    return this.rows.filter(
      ({ part, fault, failure, runs }) =>
        failure?.isFullSize === false &&
        (worst.includes(failure) ||
          (failure === largest && failure.harmed[1] > failures[0].harmed[1] + IMPACT_THRESHOLD) ||
          (failure.incident.missingEvidence === null
            ? failure.slo?.isNearEdge === true
            : this.size.hasEnoughRequests) ||
          (runs[0].tried.canLoseWrites && failure.incident.lostWrites[1] === 0) ||
          failure.sizeEffect?.mechanism === 'late-detection' ||
          (part.isRarelyUsed === true && fault.action === 'crash')),
    );
  }

  /** Runs those rows at full size. That figure stands, and may bring other rows to the top. */
  async confirm(): Promise<void> {
    for (let rows = this.unconfirmed(); rows.length > 0; rows = this.unconfirmed()) {
      const differences = await Promise.all(
        rows.map(async (row) => {
          const [scaled, full] = [row.runs[0], await this.run(row.fault, 0, { scale: 1 })];
          this.update(row, [full]);
          if (Math.abs(full.run.share - scaled.run.share) <= IMPACT_THRESHOLD) return [];
          const [real, small] = [full, scaled].map(({ run }) => formatPercentRange(run.share));
          return `When ${row.failure?.title ?? ''}, the impact is ${real} at full size, and was ${small} on a smaller copy: ${explainDifference(full, scaled)}.`;
        }),
      );
      this.differences.push(...differences.flat());
    }
  }

  /** Runs the further seeds, first for the rows that they can change most. */
  async repeat(budget: number, isScaled: boolean): Promise<void> {
    const more = this.size.seeds - 1;
    let left = BUDGET_SHARES.seeds * budget;
    // Without scaling, the number of seeds was chosen for the budget already.
    const rows = !isScaled
      ? this.rows
      : this.rows
          .filter(isPartial)
          .sort((a, b) => costOf(a.runs[0]) - costOf(b.runs[0]))
          .filter(({ runs }) => (left -= more * runs[0].tried.events) >= 0);
    await Promise.all(
      (more > 0 ? rows : []).map(async (row) => {
        const change = { scale: scaleOf(row.runs) };
        const runs = await Promise.all(
          Array.from({ length: more }, (_, i) => this.run(row.fault, i + 1, change)),
        );
        this.update(row, [row.runs[0], ...runs]);
      }),
    );
  }

  /** Finds the slowdown thresholds, of the components with the cheapest runs first. */
  async findSlowness(budget: number): Promise<void> {
    let left = BUDGET_SHARES.slowness * budget;
    const all = this.rows.filter(({ fault }) => fault.action === 'slow');
    const affordable = all
      .toSorted((a, b) => costOf(a.runs[0]) - costOf(b.runs[0]))
      .filter(({ runs }) => (left -= SLOWNESS_RUNS * costOf(runs[0])) >= 0);
    const skipped = all.filter((row) => !affordable.includes(row));
    this.skippedSlowdowns = [...new Set(skipped.map(({ part }) => part.name))];
    this.slowness = await findSlowdownThresholds(
      all.filter((row) => affordable.includes(row)),
      this.run,
    );
    this.onChange();
  }

  /** How time was saved, in a sentence each. */
  describeCuts(): string[] {
    const tried = this.rows.filter(({ runs }) => runs.length > 0);
    const once = tried.filter(({ runs }) => runs.length < this.size.seeds).length;
    const settled = tried.filter(({ runs }) => runs.some((one) => one.tried.settledAtUs !== null)).length;
    return [
      once > 0 && `To save time, ${once} of ${counted(tried.length, 'failure')} ran only once.`,
      settled > 0 &&
        `The runs of ${counted(settled, 'failure')} ended once they had settled, and the rest was extrapolated.`,
      this.skippedSlowdowns.length > 0 &&
        `Only one slowdown was tried for ${this.skippedSlowdowns.join(', ')}.`,
    ].filter((cut) => cut !== false);
  }
}
