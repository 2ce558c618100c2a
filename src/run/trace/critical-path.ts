/**
 * Computes the critical path of a request: the one thing that it waits for at each moment. The path is followed back
 * from the end. A response waits for the call that ended last, and that call for the work done for it.
 */
import type { Hop } from './hop';

/** Records in each hop the periods in which the whole request waited for it. Does nothing while it is pending. */
export function markCritical(hops: readonly Hop[]): void {
  // Work that a queue delivers later has no parent either, but the client does not wait for it.
  const roots = hops.filter(({ parent, from }) => parent < 0 && from === hops[0].from);
  const last = lastEndedBy(roots, Infinity);
  if (last === null || last.end === 'open') return;
  followBack(hops, roots, last.sentUs, last.endedUs ?? last.sentUs);
}

/** The call that ended last, up to a time. */
function lastEndedBy(hops: readonly Hop[], untilUs: number): Hop | null {
  let last: Hop | null = null;
  for (const hop of hops) {
    const { endedUs, end } = hop;
    if (endedUs === null || endedUs > untilUs || end === 'unneeded' || end === 'cancelled') continue;
    if (last === null || endedUs > (last.endedUs ?? 0)) last = hop;
  }
  return last;
}

/**
 * Marks the calls on which the time from `fromUs` to `untilUs` was spent.
 * @returns the remaining periods, which the caller spent on its own work
 */
function followBack(
  hops: readonly Hop[],
  calls: readonly Hop[],
  fromUs: number,
  untilUs: number,
): { fromUs: number; toUs: number }[] {
  const ownPeriods: { fromUs: number; toUs: number }[] = [];
  let atUs = untilUs;
  while (atUs > fromUs) {
    const last = lastEndedBy(calls, atUs);
    const endedUs = last?.endedUs ?? fromUs;
    if (last === null || endedUs <= fromUs) break;
    if (endedUs < atUs) ownPeriods.push({ fromUs: endedUs, toUs: atUs });
    markHop(hops, last, endedUs);
    const sentUs = markEarlierAttempts(calls, last);
    if (sentUs >= atUs) return ownPeriods;
    atUs = sentUs;
  }
  if (atUs > fromUs) ownPeriods.push({ fromUs, toUs: atUs });
  return ownPeriods;
}

/** Marks a hop that the request waited for until its end: both network transits, and the callee's own work. */
function markHop(hops: readonly Hop[], hop: Hop, endedUs: number): void {
  const { arrivedUs, answeredUs, critical } = hop;
  if (arrivedUs === null || answeredUs === null) {
    critical.push({ fromUs: hop.sentUs, toUs: endedUs });
    return;
  }
  const index = hops.indexOf(hop);
  const calls = hops.filter(({ parent }) => parent === index);
  const ownPeriods = followBack(hops, calls, arrivedUs, answeredUs);
  critical.push({ fromUs: hop.sentUs, toUs: arrivedUs }, ...ownPeriods, {
    fromUs: answeredUs,
    toUs: endedUs,
  });
}

/**
 * Marks the earlier attempts of a call, each until the next one was sent. The request waited for them, because an
 * attempt is retried or hedged only when the one before it is late or has failed.
 * @returns the time at which the first attempt was sent
 */
function markEarlierAttempts(calls: readonly Hop[], hop: Hop): number {
  let next = hop;
  while (next.attempt > 1) {
    const { from, call, attempt, sentUs } = next;
    const before = calls.find((one) => one.from === from && one.call === call && one.attempt === attempt - 1);
    if (before === undefined) break;
    before.critical.push({ fromUs: before.sentUs, toUs: sentUs });
    next = before;
  }
  return next.sentUs;
}
