/**
 * Describes a *journey* (the trace of one request) and its *hops* (calls) in words, and chooses the calls to draw.
 * Pure.
 */
import type { Hop, HopEnd, Journey } from '../../../protocol/messages';
import { formatSpan } from '../../../ui/format';

/** The type of a hop that stands for a span of a trace. */
export const SPAN = 'span';

/** A duration with a suitable precision: from 100 ms on, without decimal places. */
export function saySpan(us: number): string {
  return formatSpan(us >= 100_000 && us < 1_000_000 ? 1_000 * Math.round(us / 1_000) : us);
}

interface Stretch {
  fromUs: number;
  toUs: number;
}

export function lengthOf(stretches: readonly Stretch[]): number {
  return stretches.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0);
}

/** The time that this call spent on the request's critical path. */
export function heldUpUs({ critical }: Hop): number {
  return lengthOf(critical);
}

/** The call with the most time on the critical path, preferring leaf calls; null while the request is in progress. */
export function slowestOf({ hops }: Journey): Hop | null {
  const callers = new Set(hops.map(({ parent }) => parent));
  const bottom = hops.filter((hop, index) => hop.depth > 0 && !callers.has(index));
  const all = bottom.some((hop) => heldUpUs(hop) > 0) ? bottom : hops;
  const most = all.reduce<Hop | null>(
    (best, hop) => (best === null || heldUpUs(hop) > heldUpUs(best) ? hop : best),
    null,
  );
  return most !== null && heldUpUs(most) > 0 ? most : null;
}

/** The part of a call's time on the critical path that it spent in the callee's queue. */
function queuedUs({ critical, spans }: Hop): number {
  const waits = spans.filter(({ name }) => name === 'waiting');
  return critical.reduce(
    (sum, { fromUs, toUs }) =>
      sum +
      waits.reduce(
        (part, wait) => part + Math.max(0, Math.min(toUs, wait.toUs) - Math.max(fromUs, wait.fromUs)),
        0,
      ),
    0,
  );
}

/** The sentence above the drawing: the result of a request and the cause of its delay. */
export function sayJourney(journey: Journey): string {
  const { request, startedUs, endedUs, good } = journey;
  const name = `Request ${request}`;
  if (endedUs === null) return `${name} is under way.`;
  const took = `${name} ${good ? 'took' : 'ended without an answer after'} ${saySpan(endedUs - startedUs)}.`;
  const slowest = slowestOf(journey);
  return [took, slowest && sayHeldUp(slowest), sayLaterWork(journey)].filter(Boolean).join(' ');
}

/** Describes asynchronous work that the client did not wait for, such as that behind a queue. */
function sayLaterWork({ startedUs, hops }: Journey): string | null {
  const last = hops.findLast(({ parent, from }) => parent < 0 && from !== hops[0]?.from);
  if (last === undefined) return null;
  const { to, answeredUs } = last;
  return answeredUs === null
    ? `${to} has not finished the work for it.`
    : `${to} finished the work for it after ${saySpan(answeredUs - startedUs)}.`;
}

function sayHeldUp(hop: Hop): string {
  const queued = queuedUs(hop);
  const inQueue = queued > 0 ? `, ${saySpan(queued)} of that in its queue` : '';
  const inVain = isAnswered(hop.end) ? '' : ', without an answer';
  return `It waited longest for ${hop.to}: ${saySpan(heldUpUs(hop))}${inQueue}${inVain}.`;
}

function isAnswered(end: HopEnd): boolean {
  return end === 'completed' || end === 'degraded';
}

const ENDS: Readonly<Record<HopEnd, string>> = {
  completed: 'answered',
  degraded: 'answered in part',
  failed: 'failed',
  rejected: 'refused',
  timedOut: 'timed out',
  cancelled: 'cancelled',
  dropped: 'not served: too late',
  lost: 'lost in the network',
  unneeded: 'no longer needed',
  open: 'under way',
};

export function sayEnd(end: HopEnd): string {
  return ENDS[end];
}

/** Labels a repeated attempt: `copy` if the previous attempt was still pending (a hedge), `again` for a retry. */
export function sayAttempt({ attempt, call, from, sentUs }: Hop, hops: readonly Hop[]): string {
  if (attempt === 1) return '';
  const before = hops.find((one) => one.from === from && one.call === call && one.attempt === attempt - 1);
  const isCopy = before !== undefined && (before.endedUs === null || before.endedUs > sentUs);
  return isCopy ? 'copy' : 'again';
}

/** The complete description of a call in one sentence, with times since the start of the request. */
export function sayHop(hop: Hop, { startedUs, hops }: Journey): string {
  const { from, to, sentUs, endedUs, end, spans } = hop;
  const again = { copy: ' for a copy', again: ' again', '': '' }[sayAttempt(hop, hops)] ?? '';
  const after = endedUs === null ? '' : ` after ${saySpan(endedUs - sentUs)}`;
  const stretches = spans.map(({ name, fromUs, toUs }) => `${name} ${saySpan(toUs - fromUs)}`);
  const held = heldUpUs(hop);
  return [
    `${from} asks ${to}${again} at ${saySpan(sentUs - startedUs)}: ${sayEnd(end)}${after}`,
    ...stretches,
    ...(held > 0 ? [`the request waited ${saySpan(held)} for it`] : []),
  ].join(', ');
}

/** The default maximum number of rows. */
const MOST_ROWS = 16;

/**
 * The calls to draw, and how many are `left` out. Root calls have priority, then the critical path, then long calls.
 */
export function drawnHops(hops: readonly Hop[], most = MOST_ROWS): { hops: readonly Hop[]; left: number } {
  if (hops.length <= most) return { hops, left: 0 };
  const weight = (hop: Hop): number =>
    (hop.depth === 0 ? 1e15 : 0) + 1e6 * heldUpUs(hop) + ((hop.endedUs ?? Infinity) - hop.sentUs);
  const kept = new Set([...hops].sort((a, b) => weight(b) - weight(a)).slice(0, most));
  return { hops: hops.filter((hop) => kept.has(hop)), left: hops.length - most };
}
