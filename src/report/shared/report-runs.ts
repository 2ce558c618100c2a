/** Submits the runs of a report, and compares each with the baseline of its seed and size. */
import { compare, impactShare, type RunTrial } from './comparing';
import type { RunJob, Trial, TrialResult } from './jobs';

/** How far the baseline of a scaled-down copy may be from the full one: in impact, mean latency and utilisation. */
const FIDELITY = { share: 0.02, latency: 0.25, utilisation: 0.15 };

export class ReportRuns {
  /** The number of runs that have ended. */
  count = 0;
  /** Those that the limit on events has ended early. */
  short = 0;
  /** The factor at which runs start. */
  scale: number;
  private readonly trials: readonly Trial[];
  private readonly runJob: RunJob;
  private readonly baselines = new Map<string, Promise<TrialResult>>();

  constructor(trials: readonly Trial[], runJob: RunJob) {
    this.trials = trials;
    this.runJob = runJob;
    this.scale = trials[0].scale ?? 1;
  }

  private async runTrial(trial: Trial): Promise<TrialResult> {
    const result = await this.runJob({ does: 'trial', ...trial });
    this.count++;
    if (trial.scale === 1 && result.toUs < trial.toUs) this.short++;
    return result;
  }

  private trialAt(seedIndex: number, scale: number): Trial {
    const trial = this.trials[seedIndex];
    return { ...trial, scale, mostEvents: (trial.mostEvents * (trial.scale ?? 1)) / scale };
  }

  baseline(seedIndex: number, scale = this.scale): Promise<TrialResult> {
    const key = `${seedIndex} ${scale}`;
    const baseline = this.baselines.get(key) ?? this.runTrial(this.trialAt(seedIndex, scale));
    this.baselines.set(key, baseline);
    return baseline;
  }

  /** Runs the first baseline. If that needs a larger copy, all runs start there. */
  async firstBaseline(): Promise<TrialResult> {
    const baseline = await this.baseline(0);
    this.scale = baseline.timeline.scale;
    this.baselines.set(`0 ${this.scale}`, Promise.resolve(baseline));
    return baseline;
  }

  /** A run at full size is compared with the one baseline at full size, if all others are scaled down. */
  readonly run: RunTrial = async (fault, seedIndex, change = {}) => {
    const scale = change.scale ?? this.scale;
    const trial = { ...this.trialAt(seedIndex, scale), ...change, fault };
    const [usual, result] = await Promise.all([this.baseline(seedIndex), this.runTrial(trial)]);
    const isScaledUp = this.scale > 1 && result.timeline.scale === 1;
    return compare(trial, result, isScaledUp ? await this.baseline(0, 1) : usual);
  };
}

/** What differs between the baselines of a scaled-down copy and of the full system; null when they agree. */
export function findBaselineDifference(scaled: TrialResult, full: TrialResult): string | null {
  if (Math.abs(impactShare(scaled) - impactShare(full)) > FIDELITY.share) return 'another error rate';
  if (Math.abs(scaled.meanUs - full.meanUs) > FIDELITY.latency * full.meanUs) return 'another latency';
  const busiest = ({ pools }: TrialResult, part: string): number =>
    Math.max(0, ...pools.filter((pool) => pool.part === part).map(({ utilisation }) => utilisation));
  const other = full.pools.find(
    ({ part }) => Math.abs(busiest(scaled, part) - busiest(full, part)) > FIDELITY.utilisation,
  );
  return other ? `another utilisation of ${other.part}` : null;
}
