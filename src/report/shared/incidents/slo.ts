/** Checks the runs of a report against the system's SLO. */
import { US_PER_S } from '../../../kernel/shared/time';
import { DEFAULT_RECOVERY_SEC, type Slo } from '../../../scenario/system/slo';
import { counted } from '../../../scenario/text/wording';
import type { TrialComparison } from '../comparing';
import type { Coverage, Failure } from '../findings';
import type { TrialResult } from '../jobs';
import { shareOf, sumOf, type Series } from '../../../run/recovery/requests';
import { backlogGrowth, intervalsIn, isLosingAtEnd, lastingGrowth, seriesOf, severityOf } from './incident';
import { isOnlySlower } from './evidence';
import type { FailureIncident, SloSummary, SloVerdict } from './types';
import { requestsClause } from './words';

/** A failure is watched for at least this long after the SLO must hold again. */
const MIN_JUDGED_SEC = 20;
/** A scaled-down run cannot decide a share of misses between these multiples of the error budget. */
const EDGE = { below: 1 / 3, above: 10, mostShare: 0.05, sec: 1.5 };

/** A baseline that uses more than this share of the error budget leaves too little of it to judge a near miss. */
const TIGHT_BASELINE = 0.5;

export const UNSURE_NOTE =
  'A question mark after pass or FAIL means too close to call: the runs had too few requests to be sure.';

const recoverySecOf = ({ recoverySec = DEFAULT_RECOVERY_SEC }: Slo): number => recoverySec;

/** How long each failure must be watched: the usual time, or longer for an SLO with a late recovery. */
export const watchSecFor = (slo: Slo | undefined, usualSec: number): number =>
  slo ? Math.max(usualSec, Math.ceil(recoverySecOf(slo)) + MIN_JUDGED_SEC) : usualSec;

/** `99.9 % within 200 ms` */
export const formatSlo = ({ successPercent, latencyMs }: Slo): string =>
  `${successPercent} % within ${latencyMs.toLocaleString('en')} ms`;

/** Rounds down, with one digit more than the target, so that a miss never looks like a pass. */
function formatSuccess(success: number, { successPercent }: Slo): string {
  const decimals = success < 0.9 ? 0 : (String(successPercent).split('.').at(1)?.length ?? 0) + 1;
  const unit = Number(`1e${decimals}`);
  return `${Math.floor(success * 100 * unit + 1e-6) / unit} %`;
}

/** The requests of one run since the recovery time. `measured` leaves out those that are extrapolated. */
function countSince({ timeline, fromUs, toUs, settledAtUs }: TrialResult, series: Series, sec: number) {
  const from = intervalsIn(timeline, sec * US_PER_S);
  const { length } = series.sent;
  const counts = { sent: sumOf(series.sent, from), missed: sumOf(series.harmed, from) };
  if (settledAtUs === null) return { ...counts, measured: counts.sent };
  const steadyFrom = length - timeline.steadyIntervals;
  const rest = intervalsIn(timeline, toUs - fromUs) - Math.max(from, length);
  const more = (rest * sumOf(series.sent, steadyFrom)) / timeline.steadyIntervals;
  return {
    sent: counts.sent + more,
    missed: counts.missed + more * shareOf(series, steadyFrom),
    measured: sumOf(series.sent, Math.min(from, steadyFrom)),
  };
}

/** @param since the beginning of the reason */
function judgeCounts(slo: Slo, runs: readonly ReturnType<typeof countSince>[], since: string): SloVerdict {
  const budget = 1 - slo.successPercent / 100;
  const total = (name: 'sent' | 'missed' | 'measured'): number => sumOf(runs.map((one) => one[name]));
  if (total('sent') === 0) {
    const reason = `${since}, no request was measured.`;
    return { passes: false, success: 0, reason, isCertain: false, isNearEdge: false };
  }
  const margin = (count: number): number => 2 * Math.sqrt(budget * (1 - budget) * count);
  // The seeds are pooled against noise, but one that misses clearly must not hide among the others.
  const clearMisses = runs.filter(({ sent, missed }) => missed > budget * sent + 2 * margin(sent) + 2);
  const pooled = total('missed') / total('sent');
  const isHidden = pooled <= budget && clearMisses.length > 0;
  const share = isHidden ? Math.max(...clearMisses.map(({ sent, missed }) => missed / sent)) : pooled;
  const passes = share <= budget + 1e-12;
  const measured = total('measured');
  const isCertain = budget === 0 ? !passes : Math.abs(share - budget) * measured > margin(measured);
  const doubt = isCertain
    ? ''
    : ` ${counted(Math.round(measured), 'request is', 'requests are')} too few to tell that from ${slo.successPercent} %.`;
  const upperEdge = Math.min(EDGE.above * budget, budget + EDGE.mostShare);
  return {
    passes,
    success: 1 - share,
    reason: `${since}, ${formatSuccess(1 - share, slo)} succeed within ${slo.latencyMs.toLocaleString('en')} ms${isHidden ? ' in the worst run' : ''}.${doubt}`,
    isCertain,
    isNearEdge: !isCertain || (share > EDGE.below * budget && share < upperEdge),
  };
}

/** A success is worth nothing when its write is dropped or never processed, so both miss the SLO while they go on. */
function withDataVerdict(verdict: SloVerdict, keepsLosing: boolean, isBacklogGrowing: boolean): SloVerdict {
  if (!verdict.passes || !(keepsLosing || isBacklogGrowing)) return verdict;
  const but = keepsLosing ? 'acknowledged writes keep being lost' : 'the backlog keeps growing';
  return {
    ...verdict,
    passes: false,
    reason: `Requests succeed, but ${but}.`,
    isCertain: true,
    isNearEdge: false,
  };
}

/** A failure that is not shown to end does not pass, even if the error budget covers it. */
function withRecoveryVerdict(verdict: SloVerdict, incident: FailureIncident): SloVerdict {
  const isCertain = severityOf(incident) === 2;
  const reason = `The error budget holds, but ${requestsClause(incident)}.`;
  return { ...verdict, passes: false, reason, isCertain, isNearEdge: !isCertain };
}

/** The verdict on one failure; null for a system without an SLO. */
export function judgeFailure(runs: readonly TrialComparison[], incident: FailureIncident): SloVerdict | null {
  const { slo } = runs[0].tried.timeline;
  if (!slo) return null;
  const sec = recoverySecOf(slo);
  const counts = runs.map((one) => countSince(one.tried, seriesOf(one, 'missed'), sec));
  const verdict = judgeCounts(
    slo,
    counts,
    sec > 0 ? `From ${sec} s after the failure` : 'From the failure on',
  );
  const isCutShort = runs.some(
    ({ tried, baseline }) => tried.toUs - tried.fromUs < baseline.toUs - baseline.fromUs,
  );
  if (verdict.passes && isCutShort) {
    const reason = 'A run had too much work to reach its end, so a recovery is not shown.';
    return { ...verdict, passes: false, reason, isCertain: false };
  }
  const endsNearDeadline =
    incident.outcome === 'recovers' && Math.abs((incident.durationSec?.[1] ?? 0) - sec) < EDGE.sec;
  const withData = withDataVerdict(
    { ...verdict, isNearEdge: verdict.isNearEdge || endsNearDeadline },
    incident.keepsLosing,
    (incident.backlog?.growsPerSec ?? 0) > 0,
  );
  // How many successes may be slow is for the SLO alone to say.
  const isUnrecovered = incident.outcome === 'lasts' && !isOnlySlower(runs);
  return withData.passes && isUnrecovered ? withRecoveryVerdict(withData, incident) : withData;
}

/** The verdict on the runs without a failure; null for a system without an SLO. */
export function judgeBaseline(baselines: readonly TrialResult[]): SloVerdict | null {
  const slo = baselines.at(0)?.timeline.slo;
  if (!slo) return null;
  const counts = baselines.map((one) =>
    countSince(one, { sent: one.timeline.sent, harmed: one.timeline.missed }, 0),
  );
  return withDataVerdict(
    judgeCounts(slo, counts, 'Without a failure'),
    baselines.every(({ timeline }) => isLosingAtEnd(timeline)),
    baselines.every(({ timeline }) => backlogGrowth(timeline) + lastingGrowth(timeline) > 0),
  );
}

type SloBaseline = Pick<SloSummary, 'baseline'> & { target: Slo };

/** Whether the system only just meets its SLO without a failure, or misses it. */
export const isBaselineTight = ({ target, baseline }: SloBaseline): boolean =>
  1 - baseline.success > TIGHT_BASELINE * (1 - target.successPercent / 100);

/** A sentence for a near miss that the baseline may explain; else empty. */
export function describeBaselineDoubt({ success, isCertain }: SloVerdict, summary: SloBaseline): string {
  const { target, baseline } = summary;
  return !isCertain && 100 * success < target.successPercent && isBaselineTight(summary)
    ? `The failure may not be the cause: without it, ${formatSuccess(baseline.success, target)} succeed.`
    : '';
}

function describePassingBaseline(summary: SloBaseline): string {
  const { target, baseline } = summary;
  const figure = `${formatSuccess(baseline.success, target)} succeed in time`;
  if (isBaselineTight(summary))
    return `Without a failure it is only just met (${figure}), so a near miss may be due to that and not to a failure or a fix.`;
  return `Without a failure it is met (${figure})${baseline.isCertain ? '' : ', on too few requests to be sure'}.`;
}

function concludeSlo(slo: Slo, baseline: SloVerdict, rows: readonly Failure[], coverage: Coverage): string {
  const name = `The SLO (${formatSlo(slo)})`;
  const misses = rows.filter((row) => row.slo?.passes === false);
  const clear = misses.filter((row) => row.slo?.isCertain).length;
  const tried = `${counted(rows.length, 'failure')}${coverage.isComplete ? '' : ` tried so far, out of ${coverage.planned}`}`;
  if (!baseline.passes)
    return `${name} ${baseline.isCertain ? 'is' : 'may be'} missed even without a failure. ${baseline.reason}`;
  const when = `${recoverySecOf(slo)} s after`;
  const losing = rows.filter((row) => row.slo?.passes === true && row.incident.lostWrites[1] > 0).length;
  const unsure = rows.filter((row) => row.slo?.isCertain === false).length;
  return [
    misses.length > 0
      ? `${name} ${clear > 0 ? 'is still' : 'may still be'} missed ${when} ${clear || misses.length} of ${tried}.`
      : rows.length > 0
        ? `${name} holds ${when} each of the ${tried}.`
        : `${name} was not checked against any failure.`,
    clear > 0 &&
      misses.length > clear &&
      `${counted(misses.length - clear, 'other failure')} may miss it too.`,
    losing > 0 &&
      `${counted(losing, 'failure that passes loses', 'failures that pass lose')} acknowledged writes.`,
    describePassingBaseline({ target: slo, baseline }),
    unsure > 0 && UNSURE_NOTE,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}

/** The `slo` of a report; null for a system without an SLO, and before its baseline has run. */
export function summarizeSlo(
  baselines: readonly TrialResult[],
  failures: readonly Failure[],
  coverage: Coverage,
): SloSummary | null {
  const [slo, baseline] = [baselines.at(0)?.timeline.slo, judgeBaseline(baselines)];
  if (!slo || !baseline) return null;
  const misses = failures.filter((row) => row.slo?.passes === false).length;
  return {
    target: { ...slo, recoverySec: recoverySecOf(slo) },
    passes: baseline.passes && misses === 0 && coverage.isComplete,
    baseline,
    misses,
    says: concludeSlo(slo, baseline, failures, coverage),
  };
}
