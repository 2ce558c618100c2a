/** Diagnoses a request: finds the call at which it failed or was delayed, and the user action that caused that. */
import { touchesLink } from '../../kernel/shared/input';
import type { Message } from '../../kernel/network/message';
import { US_PER_S } from '../../kernel/shared/time';
import { createRecorder, ENTRY, writeEntry } from '../../kernel/trace/trace';
import { hopSucceeded } from '../trace/critical-path';
import type { Hop } from '../trace/hop';
import { hopsOf } from '../trace/hops';
import type { Clip } from '../shared/log';
import { actionBehindLoss, targetsNode, nodeOf, overlaps } from './user-actions';
import type { Arrival, ScannedRequest, Scan } from './scan';
import { isStale } from './anomalies';

type Loss = Scan['losses'][number];

/** A user action, and how it affected the request. `lost`: it lost a message of the request. `link`: it slowed one. */
export type Blame = { act: Clip } & (
  | { how: 'lost' | 'link' }
  /** The action targets this node. */
  | { how: 'node'; node: string }
  /** The action lost other messages between the node and these nodes, as in a partition. */
  | { how: 'apart'; others: string[]; loss: Loss }
);

export interface Diagnosis {
  hops: Hop[];
  /** The deepest call that failed or took the time; null when the request never left its source. */
  hop: Hop | null;
  /** The node that had the request then. */
  node: string;
  arrival: Arrival | undefined;
  /** The loss of that call's request or response. */
  loss: Loss | undefined;
  /** The rejection of a call by one of that node's client-side policies. */
  refusal: ScannedRequest['refusals'][number] | undefined;
  /** The user action that explains the outcome, if any. */
  blame: Blame | undefined;
}

/** How long before a request reaches a node the node's lost messages still count as a cause. */
const LOSS_LOOKBACK_US = US_PER_S;

/** The last moment that the explanation of a request covers. */
export function requestEndUs({ end, wrong }: ScannedRequest, { untilUs }: Scan): number {
  return wrong ? Math.max(wrong.atUs, end?.atUs ?? 0) : (end?.atUs ?? untilUs);
}

/** The calls that were made for a request up to a time. */
export function hopsUntil({ number, entries }: ScannedRequest, untilUs: number): Hop[] {
  const recorder = createRecorder(entries.length + 1);
  for (const { kind, event, cause, atUs, node, subject } of entries)
    if (atUs <= untilUs) writeEntry(recorder, ENTRY[kind], event, cause, atUs, node, subject);
  return hopsOf(recorder, number, untilUs);
}

/** Whether a message is the request or the response of a hop. */
export function belongsToHop(hop: Hop, { from, to, role, call, attempt }: Message): boolean {
  return hop.from === (role === 'reply' ? to : from) && hop.call === call && hop.attempt === attempt;
}

export const arrivalOf = ({ arrivals }: ScannedRequest, hop: Hop): Arrival | undefined =>
  arrivals.find(({ message }) => belongsToHop(hop, message));

export const isTurnedAway = ({ end, answeredUs }: Hop): boolean =>
  answeredUs !== null && ['rejected', 'failed', 'dropped'].includes(end);

/** Whether the caller itself stopped waiting. The status is not enough: a response can relay another's timeout. */
export const hasTimedOut = ({ deadlineUs, endedUs }: Hop): boolean =>
  deadlineUs > 0 && (endedUs ?? 0) >= deadlineUs;

/** The chain of calls from the source to a hop. */
export const pathTo = (hops: readonly Hop[], hop?: Hop | null): Hop[] =>
  hop ? [...pathTo(hops, hops[hop.parent]), hop] : [];

/**
 * Finds the root of a request's outcome. That is the call which decided it, unless neither a fault nor a spike explains
 * that call. Then a failure that was tolerated before may have caused it, as a cache that is down overloads a database.
 */
export function diagnose(scan: Scan, actions: readonly Clip[], request: ScannedRequest): Diagnosis {
  const decisive = diagnoseDecisiveCall(scan, actions, request);
  const hasSpike = actions.some(
    (clip) =>
      clip.input.action === 'spike' && overlaps(clip, request.start.atUs, requestEndUs(request, scan)),
  );
  if (decisive.blame || hasSpike) return decisive;
  const first = diagnoseAttempts(scan, actions, request, false);
  return first.blame ? first : decisive;
}

/** Finds the call that ended a request or took its time, past the failures that its nodes have tolerated. */
export function diagnoseDecisiveCall(
  scan: Scan,
  actions: readonly Clip[],
  request: ScannedRequest,
): Diagnosis {
  return diagnoseAttempts(scan, actions, request, true);
}

/** Whether the callee has responded, and the response has spent most of the call's time at a paused caller. */
function waitsAtPausedCaller({ traced }: Scan, actions: readonly Clip[], hop: Hop, untilUs: number): boolean {
  const { from, sentUs, answeredUs } = hop;
  const endUs = hop.endedUs ?? untilUs;
  if (answeredUs === null || endUs - answeredUs <= answeredUs - sentUs) return false;
  return actions.some(
    (clip) =>
      clip.input.action === 'pause' &&
      targetsNode(traced.model, clip.input, from) &&
      overlaps(clip, answeredUs, endUs),
  );
}

/** Of several attempts, diagnoses the first that a user action explains, or the last while the request waits; else the longest. */
function diagnoseAttempts(
  scan: Scan,
  actions: readonly Clip[],
  request: ScannedRequest,
  skipsTolerated: boolean,
): Diagnosis {
  const untilUs = requestEndUs(request, scan);
  const hops = hopsUntil(request, untilUs);
  const durationUs = (hop: Hop | null): number => (hop ? (hop.endedUs ?? untilUs) - hop.sentUs : 0);
  const attempts = hops.filter(({ parent }) => parent < 0);
  const failedAttempts = attempts.filter((hop) => !hopSucceeded(hop));
  const isStaleRead = isStale(request.wrong?.name);
  const candidates =
    isStaleRead || request.wrong?.name === 'lostWrites'
      ? attempts.slice(-1)
      : failedAttempts.length > 0
        ? failedAttempts
        : attempts;
  const deepest = (hop: Hop): Hop => {
    const children = hops.filter(({ parent }) => hops[parent] === hop);
    const isLost = request.losses.some(({ message }) => belongsToHop(hop, message));
    // A call that succeeded in time does not explain an error that arrived in time.
    const isError = isTurnedAway(hop) && !pathTo(hops, hop).some(hasTimedOut);
    const tookTime = (child: Hop): boolean =>
      durationUs(child) > durationUs(hop) / 2 && (!isError || hasTimedOut(child));
    const next = isStaleRead
      ? children.findLast((child) => hopSucceeded(child) && ['read', 'get'].includes(child.type))
      : request.wrong?.name === 'lostWrites'
        ? children.findLast((child) => hopSucceeded(child) && child.type === 'write')
        : (failedChild(hop, children) ?? children.find(tookTime));
    return next && !(isLost && !isStaleRead) && !waitsAtPausedCaller(scan, actions, next, untilUs)
      ? deepest(next)
      : hop;
  };
  const groupOf = ({ to }: Hop): string => nodeOf(scan.traced.model, to).group;
  const failedChild = (hop: Hop, children: readonly Hop[]): Hop | undefined => {
    const failed = children.filter(
      (child) => !hopSucceeded(child) && child.end !== 'unneeded' && matters(child, hop),
    );
    const first = failed.at(0);
    if (!first || !skipsTolerated || hopSucceeded(hop)) return first;
    // A retry is no sign that the failure was tolerated.
    const later = failed.filter(
      (child) => child.sentUs >= (first.endedUs ?? Infinity) && groupOf(child) !== groupOf(first),
    );
    return (
      later.find((child) => isTurnedAway(hop) && isTurnedAway(child)) ??
      later.find((child) => durationUs(child) > durationUs(hop) / 2) ??
      first
    );
  };
  // A call that began just before its caller timed out is not what took the time.
  const matters = (child: Hop, hop: Hop): boolean =>
    child.end !== 'open' && child.end !== 'cancelled' ? true : durationUs(child) > durationUs(hop) / 2;
  const deepestHops = candidates.length > 0 ? candidates.map(deepest) : [null];
  const diagnoses = deepestHops.map((hop) => diagnoseHop(scan, actions, request, hops, hop));
  const blamed = diagnoses.filter(({ blame }) => blame);
  return (
    blamed.at(request.end ? 0 : -1) ?? diagnoses.sort((a, b) => durationUs(b.hop) - durationUs(a.hop))[0]
  );
}

function diagnoseHop(
  scan: Scan,
  actions: readonly Clip[],
  request: ScannedRequest,
  hops: Hop[],
  hop: Hop | null,
): Diagnosis {
  const node = hop?.to ?? request.start.node;
  const untilUs = requestEndUs(request, scan);
  const diagnosis = {
    hops,
    hop,
    node,
    arrival: request.arrivals.find(
      ({ message, atUs }) => hop && belongsToHop(hop, message) && atUs <= untilUs,
    ),
    loss: request.losses.find(
      ({ message, atUs }) => hop && !hopSucceeded(hop) && belongsToHop(hop, message) && atUs <= untilUs,
    ),
    refusal: request.refusals.find((each) => each.node === node && each.atUs <= untilUs),
  };
  return { ...diagnosis, blame: blameOf(scan, actions, request, diagnosis) };
}

function blameOf(
  scan: Scan,
  actions: readonly Clip[],
  request: ScannedRequest,
  { hop, node, loss, refusal }: Omit<Diagnosis, 'blame'>,
): Blame | undefined {
  if (loss) {
    const act = actionBehindLoss(actions, loss);
    return act && { how: 'lost', act };
  }
  const fromUs = hop?.sentUs ?? request.start.atUs;
  const isLostWrite = request.wrong?.name === 'lostWrites';
  const toUs = isLostWrite ? requestEndUs(request, scan) : (hop?.endedUs ?? requestEndUs(request, scan));
  const activeActions = actions.filter((clip) => overlaps(clip, fromUs, toUs));
  const suspect = refusal?.to ?? node;
  const nodeFaults = activeActions.filter(
    ({ input }) =>
      ['crash', 'kill', 'pause', 'slow'].includes(input.action) &&
      (input.action !== 'slow' || Number(input.args[0]) > 1) &&
      targetsNode(scan.traced.model, input, suspect),
  );
  // That a node is slow does not matter while it is stopped.
  const nodeFault = nodeFaults.findLast(({ input }) => input.action !== 'slow') ?? nodeFaults.at(-1);
  if (nodeFault) return { how: 'node', act: nodeFault, node: suspect };
  const latencyFault = activeActions.findLast(
    ({ input: { action, target } }) =>
      action === 'latency' &&
      hop &&
      (touchesLink(action, target, hop.from, node) || touchesLink(action, target, node, hop.from)),
  );
  if (latencyFault) return { how: 'link', act: latencyFault };
  const isStaleRead = isStale(request.wrong?.name);
  // If the request was queued, the node's lost messages are not what delayed it.
  if (!isStaleRead && !isLostWrite && request.arrivals.some((each) => each.node === node && each.isQueued))
    return;
  return blameLostMessages(
    scan,
    actions,
    node,
    isStaleRead,
    isStaleRead ? scan.fromUs : fromUs - LOSS_LOOKBACK_US,
    toUs,
    refusal?.to,
  );
}

/**
 * Blames the action that made a node lose messages in an interval.
 * @param incoming whether messages to the node count, or messages from it
 * @param onlyPeer if given, only messages exchanged with this peer count
 */
function blameLostMessages(
  { losses, traced: { model } }: Scan,
  actions: readonly Clip[],
  node: string,
  incoming: boolean,
  fromUs: number,
  toUs: number,
  onlyPeer: string | undefined,
): Blame | undefined {
  const peerOf = ({ message }: Loss): string => (incoming ? message.from : message.to);
  const lost = losses.filter(
    (loss) =>
      (incoming ? loss.message.to : loss.message.from) === node &&
      loss.atUs >= fromUs &&
      loss.atUs <= toUs &&
      (onlyPeer ?? peerOf(loss)) === peerOf(loss) &&
      !nodeOf(model, peerOf(loss)).kind.isSource &&
      actionBehindLoss(actions, loss),
  );
  const loss = lost.at(-1);
  const act = loss && actionBehindLoss(actions, loss);
  if (!loss || !act) return undefined;
  const sameActionLosses = lost.filter(
    (each) => actionBehindLoss(actions, each)?.input.action === act.input.action,
  );
  return { how: 'apart', act, loss, others: [...new Set(sameActionLosses.map(peerOf))].sort() };
}
