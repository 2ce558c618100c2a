/**
 * Describes a *journey* (the trace of one request) and its *hops* (calls) in words, and chooses the calls to draw.
 * Pure.
 */
import type { Hop, HopEnd, Journey } from '../../../protocol/messages';
import { formatSpan } from '../../../drawing/text/format';

/** The type of a hop that stands for a span of a trace. */
export const SPAN_HOP_TYPE = 'span';

/** A duration with a suitable precision: from 100 ms on, without decimal places. */
export function formatLatency(us: number): string {
  return formatSpan(us >= 100_000 && us < 1_000_000 ? 1_000 * Math.round(us / 1_000) : us);
}

interface Interval {
  fromUs: number;
  toUs: number;
}

export function totalDurationUs(intervals: readonly Interval[]): number {
  return intervals.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0);
}

/** The time that this call spent on the request's critical path. */
export function criticalPathUs({ critical }: Hop): number {
  return totalDurationUs(critical);
}

/** The call with the most time on the critical path, preferring leaf calls; null while the request is in progress. */
export function slowestOf({ hops }: Journey): Hop | null {
  const callers = new Set(hops.map(({ parent }) => parent));
  const leaves = hops.filter((hop, index) => hop.depth > 0 && !callers.has(index));
  const all = leaves.some((hop) => criticalPathUs(hop) > 0) ? leaves : hops;
  const slowest = all.reduce<Hop | null>(
    (best, hop) => (best === null || criticalPathUs(hop) > criticalPathUs(best) ? hop : best),
    null,
  );
  return slowest !== null && criticalPathUs(slowest) > 0 ? slowest : null;
}

/** The part of a call's time on the critical path that it spent in the callee's queue. */
function queuedUs({ critical, spans }: Hop): number {
  const waits = spans.filter(({ name }) => name === 'waiting');
  return critical.reduce(
    (sum, { fromUs, toUs }) =>
      sum +
      waits.reduce(
        (overlapUs, wait) =>
          overlapUs + Math.max(0, Math.min(toUs, wait.toUs) - Math.max(fromUs, wait.fromUs)),
        0,
      ),
    0,
  );
}

/** The sentence above the drawing: the result of a request and the cause of its delay. */
export function describeJourney(journey: Journey): string {
  const { request, startedUs, endedUs, good } = journey;
  const name = `Request ${request}`;
  if (endedUs === null) return `${name} is in progress.`;
  const took = `${name} ${good ? 'took' : 'ended without a response after'} ${formatLatency(endedUs - startedUs)}.`;
  const slowest = slowestOf(journey);
  return [took, slowest && describeSlowestCall(slowest), describeAsyncWork(journey)]
    .filter(Boolean)
    .join(' ');
}

/** Describes asynchronous work that the client did not wait for, such as that behind a queue. */
function describeAsyncWork({ startedUs, hops }: Journey): string | null {
  const last = hops.findLast(({ parent, from }) => parent < 0 && from !== hops[0]?.from);
  if (last === undefined) return null;
  const { to, answeredUs } = last;
  return answeredUs === null
    ? `${to} has not finished the work for it.`
    : `${to} finished the work for it after ${formatLatency(answeredUs - startedUs)}.`;
}

function describeSlowestCall(hop: Hop): string {
  const queued = queuedUs(hop);
  const inQueue = queued > 0 ? `, ${formatLatency(queued)} of that in its queue` : '';
  const noResponse = hasSucceeded(hop.end) ? '' : ', without a response';
  return `It waited longest for ${hop.to}: ${formatLatency(criticalPathUs(hop))}${inQueue}${noResponse}.`;
}

function hasSucceeded(end: HopEnd): boolean {
  return end === 'completed' || end === 'degraded';
}

const OUTCOME_LABELS: Readonly<Record<HopEnd, string>> = {
  completed: 'succeeded',
  degraded: 'degraded',
  failed: 'failed',
  rejected: 'rejected',
  timedOut: 'timed out',
  cancelled: 'cancelled',
  dropped: 'dropped: too late',
  lost: 'lost in the network',
  unneeded: 'no longer needed',
  open: 'in progress',
};

export function outcomeLabel(end: HopEnd): string {
  return OUTCOME_LABELS[end];
}

/** Labels a repeated attempt: `hedge` if the previous attempt was still pending, else `retry`. */
export function attemptLabel({ attempt, call, from, sentUs }: Hop, hops: readonly Hop[]): string {
  if (attempt === 1) return '';
  const before = hops.find((one) => one.from === from && one.call === call && one.attempt === attempt - 1);
  const isHedge = before !== undefined && (before.endedUs === null || before.endedUs > sentUs);
  return isHedge ? 'hedge' : 'retry';
}

/** The complete description of a call in one sentence, with times since the start of the request. */
export function describeHop(hop: Hop, { startedUs, hops }: Journey): string {
  const { from, to, sentUs, endedUs, end, spans } = hop;
  const attemptText = { hedge: ' as a hedge', retry: ' again', '': '' }[attemptLabel(hop, hops)] ?? '';
  const after = endedUs === null ? '' : ` after ${formatLatency(endedUs - sentUs)}`;
  const intervals = spans.map(({ name, fromUs, toUs }) => `${name} ${formatLatency(toUs - fromUs)}`);
  const criticalUs = criticalPathUs(hop);
  return [
    `${from} calls ${to}${attemptText} at ${formatLatency(sentUs - startedUs)}: ${outcomeLabel(end)}${after}`,
    ...intervals,
    ...(criticalUs > 0 ? [`the request waited ${formatLatency(criticalUs)} for it`] : []),
  ].join(', ');
}

/** The default maximum number of rows. */
const MAX_ROWS = 16;

/**
 * The calls to draw, and how many are `omittedCount` out. Root calls have priority, then the critical path, then long calls.
 */
export function drawnHops(
  hops: readonly Hop[],
  maxRows = MAX_ROWS,
): { hops: readonly Hop[]; omittedCount: number } {
  if (hops.length <= maxRows) return { hops, omittedCount: 0 };
  const weight = (hop: Hop): number =>
    (hop.depth === 0 ? 1e15 : 0) + 1e6 * criticalPathUs(hop) + ((hop.endedUs ?? Infinity) - hop.sentUs);
  const drawn = new Set([...hops].sort((a, b) => weight(b) - weight(a)).slice(0, maxRows));
  return { hops: hops.filter((hop) => drawn.has(hop)), omittedCount: hops.length - maxRows };
}
