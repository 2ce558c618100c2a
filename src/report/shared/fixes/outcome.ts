/** Judges the runs of a failure with and without a fix: whether it needs one, and whether a candidate helps. */
import { IMPACT_THRESHOLD, rangeOf, type TrialComparison } from '../comparing';
import type { Failure, Range, Report } from '../findings';
import { severityOf, summarizeIncident } from '../incidents/incident';
import { judgeFailure } from '../incidents/slo';
import type { Candidate } from './ideas';

export type Outcome = Pick<Failure, 'harmed' | 'incident' | 'slo'>;

/** An edit helps when it removes this fraction of the impact, and at least `IMPACT_THRESHOLD` of all requests. */
export const MIN_GAIN = 0.3;
/** Or when it removes this fraction of what lasts: of the remaining share, the SLO's misses, or the backlog's growth. */
const MIN_LASTING_GAIN = 0.6;
/** Below this share of successes, an edit is worth listing even if the SLO is still missed. */
const LOW_SUCCESS = 0.99;
/** What an SLO miss, lost writes and a growing backlog count for, as a share of failed requests. */
const PENALTY = { slo: 0.1, lostWrites: 0.1, backlog: 0.25 };

export const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0) / values.length;

/** A run that hit the limit on events before its end has full impact, so that it shows no gain. */
function impactOf({ run, tried, baseline }: TrialComparison): number {
  const isComplete = run.toUs - run.fromUs >= baseline.toUs - baseline.fromUs;
  return isComplete ? Math.max(run.share, tried.backlog?.share ?? 0) : 1;
}

export function outcomeOf(runs: readonly TrialComparison[]): Outcome {
  const incident = summarizeIncident(runs);
  return { harmed: rangeOf(runs.map(impactOf)), incident, slo: judgeFailure(runs, incident) };
}

/** The shares that a fix quotes: of failed or slow requests, or of unprocessed messages if the failure left more. */
export function quotedShares(before: Outcome, after: Outcome): { before: Range; after: Range } {
  const backlogShare = ({ incident }: Outcome): number => incident.backlog?.share ?? 0;
  const isBacklog = backlogShare(before) > 0 && backlogShare(before) >= before.harmed[1];
  const quote = (one: Outcome): Range =>
    rangeOf(one.harmed.map((share) => Math.max(share, isBacklog ? backlogShare(one) : 0)));
  return { before: quote(before), after: quote(after) };
}

/** When the baseline misses the SLO, no fix of a failure can pass it. */
export function needsFix({ harmed, incident, slo }: Outcome, report: Pick<Report, 'calm' | 'slo'>): boolean {
  return (
    mean(harmed) > mean(report.calm.harmed) + IMPACT_THRESHOLD ||
    severityOf(incident) === 2 ||
    incident.lostWrites[1] > 0 ||
    (slo?.passes === false && report.slo?.baseline.passes === true)
  );
}

/** One number by which outcomes are compared, the best lowest. */
export function scoreOf({ harmed, incident, slo }: Outcome): number {
  return (
    mean(harmed) +
    mean(incident.remains) +
    PENALTY.backlog * (incident.backlog?.share ?? 0) +
    (incident.lostWrites[1] > 0 ? PENALTY.lostWrites : 0) +
    (slo?.passes === false ? PENALTY.slo : 0)
  );
}

/** A candidate that helps, with its score and the monthly cost of its system. */
export interface Offer {
  candidate: Pick<Candidate, 'catch'>;
  score: number;
  euros: number;
}

/** Whether a later fix costs more than an earlier one, is not clearly better, and avoids no drawback of it. */
export const isPointless = (later: Offer, earlier: Offer): boolean =>
  later.euros > earlier.euros &&
  later.score >= (1 - MIN_GAIN) * earlier.score &&
  [undefined, later.candidate.catch].includes(earlier.candidate.catch);

/**
 * The candidates that may be offered next, of those that help. One that loses writes comes after all that lose none, and
 * only if it is clearly better than each fix offered so far, its loss included.
 */
export function preferLossless<T extends { outcome: Outcome; score: number }>(
  helping: readonly T[],
  offeredScores: readonly number[],
): T[] {
  const lossless = helping.filter(({ outcome }) => outcome.incident.lostWrites[1] === 0);
  if (lossless.length > 0) return lossless;
  return helping.filter(({ score }) => offeredScores.every((offered) => score < (1 - MIN_GAIN) * offered));
}

/** A failure that lost writes before may lose about as many again. Any other loss is the edit's doing. */
export const losesMore = (before: Range, after: Range): boolean =>
  after[0] > 2 * before[1] || mean(after) > 3 * before[1];

/** Whether an edit clearly reduces one of the failure's effects, without raising its impact or losing writes. */
export function helps(before: Outcome, after: Outcome, { isDurable }: Candidate): boolean {
  const [was, is] = [before.incident, after.incident];
  const gain = mean(before.harmed) - mean(after.harmed);
  if (gain < -IMPACT_THRESHOLD || losesMore(was.lostWrites, is.lostWrites)) return false;
  const shrinks = (old: number, now: number): boolean => old > 0 && now <= (1 - MIN_LASTING_GAIN) * old;
  const meetsSlo =
    before.slo?.passes === false &&
    after.slo !== null &&
    (after.slo.passes || before.slo.success < LOW_SUCCESS) &&
    shrinks(1 - before.slo.success, 1 - after.slo.success);
  return (
    (gain >= Math.max(IMPACT_THRESHOLD, MIN_GAIN * mean(before.harmed)) &&
      after.harmed[1] < before.harmed[0]) ||
    (severityOf(was) === 2 && shrinks(mean(was.remains), mean(is.remains))) ||
    shrinks(was.backlog?.growsPerSec ?? 0, is.backlog?.growsPerSec ?? 0) ||
    // Any edit may lose none of a few writes by chance.
    (was.lostWrites[1] > 0 && is.lostWrites[1] === 0 && (isDurable ?? was.keepsLosing)) ||
    meetsSlo
  );
}
