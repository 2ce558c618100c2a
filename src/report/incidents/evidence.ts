/** Applies the definition of a recovery to the runs of one failure. The seeds are counted together. */
import {
  DURING_FAULT,
  judgeRequests,
  shareOf,
  sumOf,
  toleratedShare,
  type RequestVerdict,
  type Series,
} from '../../run/recovery/requests';
import type { TrialComparison } from '../comparing';
import type { ClassTimeline, TrialResult } from '../runs/jobs';

/** Requests count as healthy up to this share of failed or slow ones above their baseline. */
export const TOLERATED_SHARE = 0.005;

export interface ClassVerdict extends RequestVerdict {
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
