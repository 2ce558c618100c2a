/** Applies the definition of a recovery to the runs of one failure. The seeds are counted together. */
import {
  DURING_FAULT,
  judgeRequests,
  shareOf,
  sumOf,
  toleratedShare,
  type RequestVerdict,
  type Series,
} from '../../../run/recovery/requests';
import type { TrialComparison } from '../comparing';
import type { ClassTimeline, TrialResult } from '../jobs';

/** Requests count as healthy up to this share of failed or slow ones above their baseline. */
export const TOLERATED_SHARE = 0.005;

interface ClassVerdict extends RequestVerdict {
  name: string;
  /** The additional share of the class that is failed or slow in the second half of the runs. */
  share: number;
}

function pool(results: readonly TrialResult[], name: string): Series {
  const all = results.flatMap(({ timeline }) => timeline.classes.filter((one) => one.name === name));
  const length = Math.max(0, ...all.map(({ sent }) => sent.length));
  const add = (counts: keyof Series): number[] =>
    Array.from({ length }, (_, i) => sumOf(all.map((one) => one[counts][i] ?? 0)));
  return { sent: add('sent'), harmed: add('harmed') };
}

/** Requests that have no path to the broken component need not prove that they are unaffected. */
function judgeClass(series: Series, tolerated: number, canReachFault: boolean): RequestVerdict {
  return judgeRequests(series, tolerated, canReachFault ? DURING_FAULT : { ...DURING_FAULT, unaffected: 0 });
}

/** Whether a run has too few requests of some class to end early. */
export const lacksEvidence = (classes: readonly ClassTimeline[]): boolean =>
  classes.some(
    (one) =>
      (one.canReachFault && sumOf(one.sent) < DURING_FAULT.least) ||
      judgeClass(one, TOLERATED_SHARE, false).state === 'unknown',
  );

export function judgeClasses(runs: readonly TrialComparison[]): ClassVerdict[] {
  const results = runs.map(({ tried }) => tried);
  const baselines = [...new Set(runs.map(({ baseline }) => baseline))];
  return results[0].timeline.classes.map(({ name, canReachFault }) => {
    const [series, usual] = [pool(results, name), pool(baselines, name)];
    const share = Math.max(0, shareOf(series, series.sent.length >> 1) - shareOf(usual));
    return { name, share, ...judgeClass(series, toleratedShare(usual, TOLERATED_SHARE), canReachFault) };
  });
}

function describeLaggingReplica(runs: readonly TrialComparison[]): string | null {
  const lagging = runs.flatMap(({ tried, baseline }) =>
    baseline.laggingReplica ? [] : (tried.laggingReplica ?? []),
  );
  return 2 * lagging.length > runs.length ? `${lagging[0].id} still lacks ${lagging[0].lacks}` : null;
}

/** Why runs without lasting failures still show no recovery; null when they show one. */
export function findMissingEvidence(
  runs: readonly TrialComparison[],
  classes: readonly ClassVerdict[],
): string | null {
  const unknown = classes.find(({ state }) => state === 'unknown');
  if (!unknown) return describeLaggingReplica(runs);
  return `too few ${unknown.name} were sent to tell whether they ${unknown.end > 0 ? 'recover' : 'are affected'}`;
}

/** Whether the runs show that nothing lasts but a higher latency: each class succeeds, and no replica lags. */
export function isOnlySlower(runs: readonly TrialComparison[]): boolean {
  const results = runs.map(({ tried }) => tried);
  const [errors, usual] = [results, runs.map(({ baseline }) => baseline)].map((some): Series => ({
    sent: some.map(({ lateErrors }) => lateErrors.asked),
    harmed: some.map(({ lateErrors }) => lateErrors.harmed),
  }));
  const hasEnough = ({ name, canReachFault }: ClassTimeline): boolean => {
    const { sent } = pool(results, name);
    return !canReachFault || sumOf(sent, sent.length >> 1) >= DURING_FAULT.least;
  };
  // A rare class that fails whole could hide among the errors of the baseline.
  const isHidden = shareOf(errors) > 0 && judgeClasses(runs).some(({ share }) => share > 1 / 2);
  return (
    shareOf(errors) <= toleratedShare(usual, 0) &&
    !isHidden &&
    results[0].timeline.classes.every(hasEnough) &&
    describeLaggingReplica(runs) === null
  );
}
