/** Diagnoses a request: finds the call at which it failed or was delayed, and the user action that caused that. */
import { isGood, type Message } from '../../kernel/message';
import { US_PER_S } from '../../kernel/time';
import { createRecorder, ENTRY, writeEntry } from '../../kernel/trace';
import type { Hop } from '../trace/hop';
import { hopsOf } from '../trace/hops';
import type { Clip } from '../history/log';
import { touchesLink } from '../trace/reasons';
import { actOfLoss, hits, nodeOf, overlaps } from './acts';
import type { Arrival, Followed, Scan } from './scan';
import { isStale } from './wrongs';

type Loss = Scan['losses'][number];

/** A user action, and how it affected the request. `lost`: it lost a message of the request. `link`: it slowed one. */
export type Blame = { act: Clip } & (
  | { how: 'lost' | 'link' }
  /** The action targets this node. */
  | { how: 'node'; node: string }
  /** The action lost other messages between the node and these nodes, as in a partition. */
  | { how: 'apart'; others: string[]; loss: Loss }
);

export interface Trouble {
  hops: Hop[];
  /** The deepest call that failed or took the time; null when the request never left its source. */
  hop: Hop | null;
  /** The node that had the request then. */
  node: string;
  arrival: Arrival | undefined;
  /** The loss of that call's request or response. */
  loss: Loss | undefined;
  refusal: Followed['refusals'][number] | undefined;
  blame: Blame | undefined;
}

/** How long before a request reaches a node the node's lost messages still count as a cause. */
const LATELY_US = US_PER_S;

/** The last moment that the explanation of a request covers. */
export function lastUs({ end, wrong }: Followed, { untilUs }: Scan): number {
  return wrong ? Math.max(wrong.atUs, end?.atUs ?? 0) : (end?.atUs ?? untilUs);
}

export function wentWell({ end }: Hop): boolean {
  return end !== 'open' && end !== 'lost' && end !== 'unneeded' && isGood(end);
}

/** Whether a message is the request or the response of a hop. */
export function isOf(hop: Hop, { from, to, role, call, attempt }: Message): boolean {
  return hop.from === (role === 'reply' ? to : from) && hop.call === call && hop.attempt === attempt;
}

export const arrivalOf = ({ arrivals }: Followed, hop: Hop): Arrival | undefined =>
  arrivals.find(({ message }) => isOf(hop, message));

/** Of several attempts, diagnoses the first that a user action explains; else the longest. */
export function troubleOf(scan: Scan, acts: readonly Clip[], one: Followed): Trouble {
  const untilUs = lastUs(one, scan);
  const recorder = createRecorder(one.entries.length + 1);
  for (const { kind, event, cause, atUs, node, subject } of one.entries)
    if (atUs <= untilUs) writeEntry(recorder, ENTRY[kind], event, cause, atUs, node, subject);
  const hops = hopsOf(recorder, one.number, untilUs);
  const took = (hop: Hop | null): number => (hop ? (hop.endedUs ?? untilUs) - hop.sentUs : 0);
  const tries = hops.filter(({ parent }) => parent < 0);
  const bad = tries.filter((hop) => !wentWell(hop));
  const isOld = isStale(one.wrong?.name);
  const looked = isOld || one.wrong?.name === 'lostWrites' ? tries.slice(-1) : bad.length > 0 ? bad : tries;
  const deepest = (hop: Hop): Hop => {
    const children = hops.filter(({ parent }) => hops[parent] === hop);
    const isLost = scan.losses.some(({ message }) => message.request === one.number && isOf(hop, message));
    const next = isOld
      ? children.findLast((child) => wentWell(child) && ['read', 'get'].includes(child.type))
      : one.wrong?.name === 'lostWrites'
        ? children.findLast((child) => wentWell(child) && child.type === 'write')
        : (children.find((child) => !wentWell(child) && child.end !== 'unneeded' && matters(child, hop)) ??
          children.find((child) => took(child) > took(hop) / 2));
    return next && !(isLost && !isOld) ? deepest(next) : hop;
  };
  // A call that began just before its caller timed out is not what took the time.
  const matters = (child: Hop, hop: Hop): boolean =>
    child.end !== 'open' && child.end !== 'cancelled' ? true : took(child) > took(hop) / 2;
  const ends = looked.length > 0 ? looked.map(deepest) : [null];
  const troubles = ends.map((hop) => troubleAt(scan, acts, one, hops, hop));
  return troubles.find(({ blame }) => blame) ?? troubles.sort((a, b) => took(b.hop) - took(a.hop))[0];
}

function troubleAt(scan: Scan, acts: readonly Clip[], one: Followed, hops: Hop[], hop: Hop | null): Trouble {
  const node = hop?.to ?? one.start.node;
  const untilUs = lastUs(one, scan);
  const trouble = {
    hops,
    hop,
    node,
    arrival: one.arrivals.find(({ message, atUs }) => hop && isOf(hop, message) && atUs <= untilUs),
    loss: scan.losses.find(
      ({ message, atUs }) =>
        hop && !wentWell(hop) && message.request === one.number && isOf(hop, message) && atUs <= untilUs,
    ),
    refusal: one.refusals.find((each) => each.node === node && each.atUs <= untilUs),
  };
  return { ...trouble, blame: blameOf(scan, acts, one, trouble) };
}

function blameOf(
  scan: Scan,
  acts: readonly Clip[],
  one: Followed,
  { hop, node, loss, refusal }: Omit<Trouble, 'blame'>,
): Blame | undefined {
  if (loss) {
    const act = actOfLoss(acts, loss);
    return act && { how: 'lost', act };
  }
  const fromUs = hop?.sentUs ?? one.start.atUs;
  const isLostWrite = one.wrong?.name === 'lostWrites';
  const toUs = isLostWrite ? lastUs(one, scan) : (hop?.endedUs ?? lastUs(one, scan));
  const open = acts.filter((clip) => overlaps(clip, fromUs, toUs));
  const suspect = refusal?.to ?? node;
  const own = open.findLast(
    ({ input }) =>
      ['crash', 'kill', 'pause', 'slow'].includes(input.action) &&
      (input.action !== 'slow' || Number(input.args[0]) > 1) &&
      hits(scan.traced.model, input, suspect),
  );
  if (own) return { how: 'node', act: own, node: suspect };
  const slowed = open.findLast(
    ({ input: { action, target } }) =>
      action === 'latency' &&
      hop &&
      (touchesLink(action, target, hop.from, node) || touchesLink(action, target, node, hop.from)),
  );
  if (slowed) return { how: 'link', act: slowed };
  const isOld = isStale(one.wrong?.name);
  // If the request was queued, the node's lost messages are not what delayed it.
  if (!isOld && !isLostWrite && one.arrivals.some((each) => each.node === node && each.isQueued)) return;
  return apart(scan, acts, node, isOld, isOld ? scan.fromUs : fromUs - LATELY_US, toUs, refusal?.to);
}

/**
 * Blames the action that made a node lose messages in an interval.
 * @param incoming whether messages to the node count, or messages from it
 * @param only if given, only messages exchanged with this peer count
 */
function apart(
  { losses, traced: { model } }: Scan,
  acts: readonly Clip[],
  node: string,
  incoming: boolean,
  fromUs: number,
  toUs: number,
  only: string | undefined,
): Blame | undefined {
  const otherOf = ({ message }: Loss): string => (incoming ? message.from : message.to);
  const lost = losses.filter(
    (loss) =>
      (incoming ? loss.message.to : loss.message.from) === node &&
      loss.atUs >= fromUs &&
      loss.atUs <= toUs &&
      (only ?? otherOf(loss)) === otherOf(loss) &&
      !nodeOf(model, otherOf(loss)).kind.isSource &&
      actOfLoss(acts, loss),
  );
  const loss = lost.at(-1);
  const act = loss && actOfLoss(acts, loss);
  if (!loss || !act) return undefined;
  const alike = lost.filter((each) => actOfLoss(acts, each)?.input.action === act.input.action);
  return { how: 'apart', act, loss, others: [...new Set(alike.map(otherOf))].sort() };
}
