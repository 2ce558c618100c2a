/** Tells a failure as an incident: how long it lasts, what it costs, and what remains. */
import { US_PER_S } from '../../../kernel/shared/time';
import { growthOf } from '../../../run/recovery/backlogs';
import { rangeOf, IMPACT_THRESHOLD, type TrialComparison } from '../comparing';
import type { Failure, Range } from '../findings';
import type { Timeline } from '../jobs';
import { shareOf, sumOf, type Series } from '../../../run/recovery/requests';
import { findIncidentSpan } from './episodes';
import { findMissingEvidence, judgeClasses, TOLERATED_SHARE } from './evidence';
import type { FailureIncident, IncidentBacklog } from './types';
import { keepsGrowing } from './words';

/** A stricter SLO lowers the tolerated share to its error budget, but not below this much above the baseline. */
const MIN_TOLERATED_SHARE = 0.0002;
/** An incident that begins this soon after the fault is its doing, even if only one seed shows it. */
const PROMPT_US = 2 * US_PER_S;
/** The lasting effects are taken from the last third of a run, and at least from this time. */
const END_US = 10 * US_PER_S;
/** A queue that is being consumed varies by this number of messages, or this share of the new ones. */
const BACKLOG_NOISE = { messages: 10, share: 0.02 };
/** Lasting shares below these, of all requests and of each class, rank among the failures that end. */
const MARGINAL = { all: 0.02, ofClass: 0.1 };
/** A lost write weighs as much as many failed requests, since nobody retries it. A delayed message weighs less. */
const DATA_WEIGHT = { lostWrite: 100, delayedMessage: 0.5, most: 0.5 };

export const intervalsIn = ({ stepUs }: Timeline, us: number): number => Math.round(us / stepUs);

const endIntervals = (timeline: Timeline): number =>
  Math.max(intervalsIn(timeline, END_US), Math.floor(timeline.sent.length / 3));

/** The baseline may have run on a copy of another size. Its counts of requests stay, since they give only shares. */
function baselineTimeline({ tried, baseline: { timeline } }: TrialComparison): Timeline {
  const convert = (counts: number[]): number[] =>
    counts.map((count) => (count * timeline.scale) / tried.timeline.scale);
  const { lost, messages, backlog } = timeline;
  const backlogs = new Map([...timeline.backlogs].map(([name, lengths]) => [name, convert(lengths)]));
  return {
    ...timeline,
    lost: convert(lost),
    messages: convert(messages),
    backlog: convert(backlog),
    backlogs,
  };
}

/** Closed-loop clients send nothing while they wait, so the requests that they lack count as failed. */
export function seriesOf({ tried, baseline, run }: TrialComparison, counts: 'harmed' | 'missed'): Series {
  const { sent, [counts]: harmed } = tried.timeline;
  const perSecond = intervalsIn(tried.timeline, US_PER_S);
  const usual =
    baseline.asked / tried.timeline.scale / intervalsIn(tried.timeline, baseline.toUs - baseline.fromUs);
  const unsent = sent.map((_, i) => {
    if (run.unsent === 0) return 0;
    const second = sent.slice(i - (i % perSecond), i - (i % perSecond) + perSecond);
    const [expected, lacking] = [usual * second.length, usual * second.length - sumOf(second)];
    // The traffic of a second varies by chance.
    return lacking > Math.min(0.8 * expected, 4 * Math.sqrt(expected)) ? lacking / second.length : 0;
  });
  return {
    sent: sent.map((count, i) => count + unsent[i]),
    harmed: harmed.map((count, i) => count + unsent[i]),
  };
}

/** The share of failed or slow requests in each second of a run. One that has settled goes on as it ended. */
export function sharesBySecond(comparison: TrialComparison): number[] {
  const { timeline, fromUs, toUs, settledAtUs } = comparison.tried;
  const series = seriesOf(comparison, 'harmed');
  const [step, { length }] = [intervalsIn(timeline, US_PER_S), series.sent];
  return Array.from({ length: Math.round((toUs - fromUs) / US_PER_S) }, (_, sec) => {
    const share =
      settledAtUs !== null && sec * step >= length
        ? shareOf(series, length - timeline.steadyIntervals)
        : shareOf(series, sec * step, (sec + 1) * step);
    return Math.round(1000 * share) / 1000;
  });
}

/** The rise of a series in each half of the run's last seconds, per second. */
function finalRates(timeline: Timeline, name: 'backlog' | 'messages'): [number, number] {
  const values = timeline[name];
  const half = Math.min(endIntervals(timeline) >> 1, (values.length - 1) >> 1);
  if (half < 1) return [0, 0];
  const [a, b, c] = [2, 1, 0].map((halves) => values[values.length - 1 - halves * half]);
  const sec = (half * timeline.stepUs) / US_PER_S;
  return [(b - a) / sec, (c - b) / sec];
}

/** The growth of the backlog at the end of a run, in messages per second of that run; 0 unless it is steady and clear. */
export function backlogGrowth(timeline: Timeline): number {
  const rates = finalRates(timeline, 'backlog');
  const [rate, intake] = [sumOf(rates) / 2, sumOf(finalRates(timeline, 'messages')) / 2];
  const least = Math.max((BACKLOG_NOISE.messages * US_PER_S) / END_US, BACKLOG_NOISE.share * intake);
  return rate >= least && Math.min(...rates) > rate / 4 ? rate : 0;
}

/** The growth per second of the backlogs that are not being consumed, however slow it is. */
export function lastingGrowth(timeline: Timeline, baseline?: Timeline): number {
  const perSample = [...timeline.backlogs].map(([name, lengths]) => {
    const usual = baseline?.backlogs.get(name) ?? lengths.slice(0, lengths.length >> 2);
    return growthOf(lengths, usual, timeline.intakes.get(name));
  });
  return sumOf(perSample) * intervalsIn(timeline, US_PER_S);
}

/** Whether writes were lost at the end of a run, and not only once. */
export function isLosingAtEnd(timeline: Timeline): boolean {
  const { lost, steadyIntervals } = timeline;
  const losses = lost.flatMap((count, i) => (count > (lost[i - 1] ?? 0) ? i : []));
  const end = lost.length - Math.min(endIntervals(timeline), lost.length >> 1);
  return steadyIntervals === 0 && losses.length > 1 && losses[losses.length - 1] >= end;
}

/** The rise of a count beyond the baseline's and its random variation. */
const beyond = (count: number, usual: number): number =>
  count > usual + 3 * Math.sqrt(usual) ? count - usual : 0;

function measureRun(comparison: TrialComparison) {
  const { tried, run } = comparison;
  const [timeline, usual] = [tried.timeline, baselineTimeline(comparison)];
  const { scale, stepUs, slo } = timeline;
  const series = seriesOf(comparison, 'harmed');
  const end = (one: Series): number => Math.max(0, one.sent.length - endIntervals(timeline));
  // An overloaded baseline gets worse with time.
  const usualShare = Math.max(shareOf(usual), shareOf(usual, end(usual)));
  const tolerated = Math.min(
    usualShare + Math.max(TOLERATED_SHARE, Math.min(usualShare / 2, IMPACT_THRESHOLD)),
    slo ? Math.max(1 - slo.successPercent / 100, 1.5 * usualShare + MIN_TOLERATED_SHARE) : Infinity,
  );
  const span = findIncidentSpan(series, usual, tolerated);
  const final = (one: Timeline, name: 'lost' | 'backlog'): number => one[name].at(-1) ?? 0;
  const lostWrites = scale * beyond(final(timeline, 'lost'), final(usual, 'lost'));
  const piledUp = final(timeline, 'backlog') - Math.max(0, ...usual.backlog);
  const intake = sumOf(finalRates(timeline, 'messages')) / 2;
  const finalGrowth = backlogGrowth(timeline) - backlogGrowth(usual);
  const isClear = piledUp >= BACKLOG_NOISE.messages && finalGrowth > BACKLOG_NOISE.share * intake;
  const growth = isClear ? finalGrowth : lastingGrowth(timeline, usual);
  const isGrowing = growth > 0;
  const hasBacklog = piledUp >= Math.max(BACKLOG_NOISE.messages, intake / 2) || isGrowing;
  return {
    sec: span.hasRecovered ? (span.to * stepUs) / US_PER_S : null,
    isPrompt: span.to > 0 && span.from * stepUs <= PROMPT_US,
    /** A lasting share above this is no noise. */
    noise: Math.min(4 * IMPACT_THRESHOLD, IMPACT_THRESHOLD + 3 * usualShare),
    requests: Math.max(0, Math.round((run.share - shareOf(usual)) * (run.asked + run.unsent))),
    remains: Math.max(
      0,
      (shareOf(series, Math.max(span.from, end(series))) - usualShare) / (1 - usualShare) || 0,
    ),
    lostWrites: Math.round(lostWrites),
    keepsLosing: lostWrites > 0 && isLosingAtEnd(timeline),
    messages: hasBacklog
      ? Math.max(1, Math.round(scale * (final(timeline, 'backlog') - final(usual, 'backlog'))))
      : 0,
    growsPerSec: isGrowing ? scale * growth : 0,
    backlogShare: isGrowing ? Math.min(1, growth / Math.max(growth, intake)) : 0,
  };
}

type RunIncident = ReturnType<typeof measureRun>;

const isMostly = (all: readonly RunIncident[], test: (one: RunIncident) => boolean): boolean =>
  2 * all.filter(test).length >= all.length;

function summarizeBacklog(all: readonly RunIncident[]): IncidentBacklog | null {
  if (!isMostly(all, ({ messages }) => messages > 0)) return null;
  const growing = all.filter(({ growsPerSec }) => growsPerSec > 0);
  const mean = (name: 'growsPerSec' | 'backlogShare'): number =>
    2 * growing.length >= all.length ? sumOf(growing.map((one) => one[name])) / growing.length : 0;
  return {
    messages: rangeOf(all.map(({ messages }) => messages)),
    growsPerSec: Number(mean('growsPerSec').toPrecision(3)),
    share: mean('backlogShare'),
  };
}

/** @param runs the runs of one fault, one for each seed */
export function summarizeIncident(runs: readonly TrialComparison[]): FailureIncident {
  const all = runs.map(measureRun);
  const classes = judgeClasses(runs);
  const failing = classes
    .filter(({ state }) => state === 'failing')
    .sort((a, b) => b.share - a.share)
    .at(0);
  // One run that stays clearly broken is no noise: the system can get stuck.
  const keepsFailing =
    failing !== undefined ||
    isMostly(all, ({ sec }) => sec === null) ||
    all.some(({ sec, remains, noise }) => sec === null && remains > noise);
  const missingEvidence = keepsFailing ? null : findMissingEvidence(runs, classes);
  const lasts = keepsFailing || missingEvidence !== null;
  const isInAllRequests =
    isMostly(all, ({ sec }) => sec !== 0) || all.some(({ sec, isPrompt }) => isPrompt && sec !== null);
  // The incident of a rare class may be too small to show among all requests.
  const classSec =
    Math.max(0, ...classes.map(({ end }) => end)) / intervalsIn(runs[0].tried.timeline, US_PER_S);
  const inRuns = isInAllRequests ? all.flatMap(({ sec }) => sec ?? []).filter((sec) => sec > 0) : [];
  const durationSec: Range =
    inRuns.length > 0 ? [Math.min(...inRuns), Math.max(classSec, ...inRuns)] : [classSec, classSec];
  return {
    outcome: lasts ? 'lasts' : durationSec[1] > 0 ? 'recovers' : 'none',
    missingEvidence,
    failingClass: failing ? { name: failing.name, share: failing.share } : null,
    durationSec: lasts ? null : durationSec,
    watchedSec: Math.round(Math.min(...runs.map(({ run }) => run.toUs - run.fromUs)) / US_PER_S),
    requests: rangeOf(all.map(({ requests }) => requests)),
    remains: keepsFailing ? rangeOf(all.map(({ remains }) => remains)) : [0, 0],
    cause: keepsFailing ? (runs.find(({ tried }) => tried.cause !== null)?.tried.cause ?? null) : null,
    lostWrites: rangeOf(all.map(({ lostWrites }) => lostWrites)),
    keepsLosing: isMostly(all, ({ keepsLosing }) => keepsLosing),
    backlog: summarizeBacklog(all),
    countStep: Math.max(...runs.map(({ tried }) => tried.timeline.scale)),
    isExtrapolated: runs.some(({ tried }) => tried.settledAtUs !== null),
  };
}

/** The class of an incident for ranking: 2 when it does not end and is more than marginal, 0 when there is none. */
export function severityOf(incident: FailureIncident): number {
  const { outcome, remains, failingClass, backlog, lostWrites } = incident;
  const isOutage =
    outcome === 'lasts' &&
    (sumOf(remains) / 2 > MARGINAL.all || (failingClass?.share ?? 0) > MARGINAL.ofClass);
  if (isOutage || keepsGrowing(incident)) return 2;
  return Number(outcome !== 'none' || backlog !== null || lostWrites[1] > 0);
}

/** Lost writes and a growing backlog, as the share of failed requests that would be as bad. */
export function dataImpactOf({ incident, run }: Pick<Failure, 'incident' | 'run'>): number {
  const { lostWrite, delayedMessage, most } = DATA_WEIGHT;
  const delayed = (incident.backlog?.growsPerSec ?? 0) * incident.watchedSec;
  const weight = (lostWrite * sumOf(incident.lostWrites)) / 2 + delayedMessage * delayed;
  return Math.min(most, weight / Math.max(1, run.asked));
}
