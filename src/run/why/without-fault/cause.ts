/** Finds the cause of one failed request: follows its calls down to the node where it failed or spent its time. */
import type { ModelNode } from '../../../kernel/model';
import { US_PER_MS } from '../../../kernel/time';
import type { ServiceTables } from '../../../nodes/serving/operations';
import type { Cause } from '../cause';
import type { Followed } from '../scan';
import { arrivalOf, isOf, troubleOf, wentWell } from '../trouble';
import type { Hop } from '../../trace/hop';
import type { Evidence } from './evidence';
import { misfitOf, refusalOf } from './refusal';

/** Whether the caller itself stopped waiting. The status is not enough: a response can relay another's timeout. */
function isGivenUp({ end, deadlineUs, endedUs, answeredUs }: Hop): boolean {
  return answeredUs === null || end === 'lost' || (deadlineUs > 0 && (endedUs ?? Infinity) >= deadlineUs);
}

/** A call whose timeout makes its caller respond at once is recorded as `unneeded`, but it did matter. */
function isNeeded({ end, endedUs, deadlineUs }: Hop): boolean {
  return end !== 'unneeded' || endedUs === deadlineUs;
}

export function causeOf(evidence: Evidence, one: Followed): Cause {
  const { hops } = troubleOf(evidence.scan, [], one);
  const way = wayOf(hops, one.end?.atUs ?? 0);
  const hop = way.at(-1);
  const node = evidence.node(hop?.to ?? one.start.node);
  const circle = circleOf(evidence, hops, node);
  if (circle) return circle;
  const part = node.group;
  const loss = evidence.scan.losses.find(
    ({ message }) => message.request === one.number && way.some((each) => isOf(each, message)),
  );
  if (loss) {
    const { from, to } = loss.message;
    if (loss.why === 'down') return { reason: 'down', part, others: [to] };
    return { reason: 'lossyLink', part, others: [from, to].map((id) => evidence.node(id).group).sort() };
  }
  const hasCalled = hops.some(({ parent }) => hops[parent] === hop);
  const misfit = hasCalled && hop ? null : misfitOf(evidence, node, hop);
  if (misfit) return misfit;
  const late = way.find(isGivenUp);
  if (!hop || !late) return { part, ...refusalOf(evidence, node, one, hop) };
  const limitUs = (late.deadlineUs || (late.endedUs ?? one.end?.atUs ?? 0)) - late.sentUs;
  const timeout = { part, others: [evidence.node(late.from).group], limit: msWords(limitUs / US_PER_MS) };
  const workMs = workOf(node, hop);
  if (workMs * US_PER_MS >= limitUs) return { reason: 'longWork', ...timeout, what: msWords(workMs) };
  const arrival = arrivalOf(one, hop);
  const waited = hop.spans.find(({ name }) => name === 'waiting');
  if (arrival?.isQueued && (!waited || waited.toUs - waited.fromUs > limitUs / 2))
    return { reason: 'longQueue', ...timeout, crowded: arrival };
  if ((hop.arrivedUs ?? Infinity) - hop.sentUs > limitUs / 4) return { reason: 'slowLink', ...timeout };
  if (Number(node.params.hangRatio) > 0) return { reason: 'hangs', part };
  return { reason: hasCalled ? 'slowCalls' : 'slow', ...timeout };
}

const msWords = (ms: number): string => `${Number(ms.toPrecision(3)).toLocaleString('en')} ms`;

/** The mean service time of a node in ms, as far as its parameters give it. */
function workOf({ params, tables = {} }: ModelNode, { type }: Hop): number {
  const { operations }: ServiceTables = tables;
  if (operations) return 0;
  return Number(type === 'write' && 'writeTimeMs' in params ? params.writeTimeMs : params.serviceTimeMs) || 0;
}

/** The chain of calls from the source. An error leads to the last call, and a timeout to the one that took the time. */
function wayOf(hops: readonly Hop[], endUs: number): Hop[] {
  const endOf = (hop: Hop): number => hop.endedUs ?? endUs;
  const way: Hop[] = [];
  for (let next = hops.findLast(({ parent }) => parent < 0); next;) {
    const hop: Hop = next;
    way.push(hop);
    const calls = hops.filter((call) => hops[call.parent] === hop && isNeeded(call));
    const failed = calls.findLast(
      (call) => !wentWell(call) && !calls.some(({ sentUs }) => sentUs > call.sentUs),
    );
    next = way.some(isGivenUp)
      ? calls.find((call) => Math.min(endOf(call), endOf(hop)) - call.sentUs > (endOf(hop) - hop.sentUs) / 2)
      : failed;
  }
  return way;
}

/**
 * Detects a call cycle. Once a cycle blocks all workers, later requests no longer go round it, so the wiring is
 * checked as well as the trace.
 */
function circleOf(evidence: Evidence, hops: readonly Hop[], node: ModelNode): Cause | null {
  const deepest = hops.toSorted((a, b) => a.depth - b.depth).at(-1);
  const back: string[] = [];
  for (let hop = deepest; hop; hop = hop.parent < 0 ? undefined : hops[hop.parent])
    if (hop.type === deepest?.type) back.push(hop.to);
  // Services may call each other back once, with different operations.
  const again = back.find((id) => back.filter((other) => other === id).length > 2);
  const stuck =
    evidence.hasCounted(node, 'requests.completed') && new Set(back).size === back.length
      ? null
      : evidence.circleThrough(node);
  const ids =
    again === undefined
      ? stuck?.map(({ id }) => id)
      : back.slice(back.indexOf(again), back.lastIndexOf(again));
  if (!ids) return null;
  const others = [...new Set(ids.map((id) => evidence.node(id).group))].sort();
  return { reason: others.length > 1 ? 'circle' : 'selfCall', part: '', others };
}
