/**
 * The index of recent requests: each with its path, its outcome and its times. It is built once for all cards of a
 * snapshot, and a card picks its example from it.
 */
import {
  isGood,
  type LifecycleEntry,
  type LostMessage,
  type Message,
  type TraceEntry,
} from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import type { Arrow } from './arrows';
import type { Period, Watched } from './contract';

/** How an attempt ended for its sender. `cancelled`: another attempt won, or the sender gave up or went down. */
export type Outcome = 'answer' | 'error' | 'timeout' | 'refused' | 'cancelled';

/** A one-way message, one attempt of a call, or the reply to it. */
export interface Sent {
  message: Message;
  /** Left out once it has arrived. */
  fate?: Arrow['fate'];
  arrivedUs?: number;
  /** It is there from when it is sent, even if it is lost or late. */
  reply?: Sent;
  /** Both are left out while the sender waits, and for a one-way message. A late reply changes neither. */
  outcome?: Outcome;
  endedUs?: number;
}

interface Index {
  all: Sent[];
  byRequest: Map<number, Sent[]>;
}

const indexes = new WeakMap<readonly TraceEntry[], Index>();

const isCall = ({ role }: Message): boolean => role === 'request' || role === 'control';

function pairUp(entries: readonly TraceEntry[]): Sent[] {
  const [all, byNumber, byCall] = [[] as Sent[], new Map<number, Sent>(), new Map<string, Sent>()];
  for (const { kind, subject, atUs } of entries) {
    if (kind !== 'send' && kind !== 'deliver' && kind !== 'drop') continue;
    const message = kind === 'drop' ? (subject as LostMessage).message : (subject as Message);
    const { link, number, role, from, to, call, attempt } = message;
    const id = link * 2 ** 32 + number;
    let sent = byNumber.get(id);
    if (!sent) {
      sent = { message, fate: 'on-its-way' };
      byNumber.set(id, sent);
      const asked = role === 'reply' && byCall.get(`${to} ${call} ${attempt}`);
      if (asked && asked.reply?.arrivedUs === undefined) asked.reply = sent;
      if (isCall(message)) byCall.set(`${from} ${call} ${attempt}`, sent);
      if (role !== 'reply') all.push(sent);
    }
    // Of a duplicated message, the first copy that arrives counts.
    if (sent.arrivedUs !== undefined) continue;
    if (kind === 'drop') sent.fate = 'lost';
    if (kind === 'deliver') [sent.fate, sent.arrivedUs] = [undefined, atUs];
  }
  return all;
}

function outcomeOf({ status }: Message): Outcome {
  if (status === 'rejected') return 'refused';
  return isGood(status ?? 'completed') ? 'answer' : 'error';
}

const limitOf = ({ deadlineUs }: Message): number => (deadlineUs > 0 ? deadlineUs : Infinity);

/** An attempt ends at the first of these: its reply, its deadline, the success of its call, the end of its sender. */
function addOutcomes({ recent, world, nowUs }: Watched, attempts: readonly Sent[]): void {
  const nodes = new Map(world.nodes.map((node) => [node.id, node]));
  const stops = recent().filter(
    ({ kind, subject }) =>
      kind === 'node' && ['crashes', 'dies', 'leaves'].includes((subject as LifecycleEntry).change),
  );
  const wonUs = new Map<string, number>();
  for (const { message, reply } of attempts) {
    const [key, atUs = Infinity] = [`${message.from} ${message.call}`, reply?.arrivedUs];
    if (reply && atUs < limitOf(message) && outcomeOf(reply.message) === 'answer')
      wonUs.set(key, Math.min(atUs, wonUs.get(key) ?? Infinity));
  }
  for (const sent of attempts) {
    const { message, reply } = sent;
    const { from, call, callSlot, sentAtUs } = message;
    const sender = nodes.get(from);
    const stopUs = stops.find(({ node, atUs }) => node === sender?.index && atUs >= sentAtUs)?.atUs;
    const cancelledUs = Math.min(wonUs.get(`${from} ${call}`) ?? Infinity, stopUs ?? Infinity);
    const [repliedUs = Infinity, limitUs] = [reply?.arrivedUs, limitOf(message)];
    if (reply && repliedUs < limitUs && repliedUs <= cancelledUs)
      [sent.outcome, sent.endedUs] = [outcomeOf(reply.message), repliedUs];
    else if (limitUs <= Math.min(cancelledUs, nowUs)) [sent.outcome, sent.endedUs] = ['timeout', limitUs];
    else if (cancelledUs <= nowUs) [sent.outcome, sent.endedUs] = ['cancelled', cancelledUs];
    // The trace does not say when a sender gives up a call by itself.
    else if (sender?.calls.at(callSlot)?.id !== call) [sent.outcome, sent.endedUs] = ['cancelled', sentAtUs];
  }
}

function indexOf(seen: Watched): Index {
  const entries = seen.recent();
  const known = indexes.get(entries);
  if (known) return known;
  const index: Index = { all: pairUp(entries), byRequest: new Map() };
  addOutcomes(
    seen,
    index.all.filter(({ message }) => isCall(message)),
  );
  for (const sent of index.all)
    if (!index.byRequest.get(sent.message.request)?.push(sent))
      index.byRequest.set(sent.message.request, [sent]);
  indexes.set(entries, index);
  return index;
}

/** The attempts and one-way messages of all nodes, the oldest first. */
export function sentOf(seen: Watched): readonly Sent[] {
  return indexOf(seen).all;
}

/** The path of a client's request: all attempts and messages that serve the same request as this one. */
export function tripOf(seen: Watched, { message }: Sent): Sent[] {
  return [...(indexOf(seen).byRequest.get(message.request) ?? [])];
}

/** The time since which the index is complete. */
export function knownSinceUs({ recent }: Watched): number {
  return recent().at(0)?.atUs ?? 0;
}

/** Those that were sent in the charts' window. Null when there is so much traffic that the index misses some. */
export function sentInWindow(seen: Watched): Sent[] | null {
  const { fromUs, toUs } = seen.window;
  if ((seen.recent().at(0)?.event ?? 0) > 1 && knownSinceUs(seen) >= fromUs) return null;
  return sentOf(seen).filter(({ message: { sentAtUs } }) => sentAtUs >= fromUs && sentAtUs < toUs);
}

/** The latest of these that belongs to the request which *Why?* replays, or to the narration's example. */
export function followedAmong({ followed }: Watched, some: readonly Sent[]): Sent | undefined {
  return followed ? some.findLast(({ message }) => message.request === followed) : undefined;
}

/**
 * The example for a card: the followed request if it is of the wanted kind, or else the latest of that kind.
 * @param untilUs the latest time at which it was sent. With `steadyUs` the example stays long enough to be read
 */
export function latestRequest(
  seen: Watched,
  isWanted: (sent: Sent) => boolean,
  untilUs = seen.nowUs,
): Sent | undefined {
  const some = sentOf(seen).filter(isWanted);
  return followedAmong(seen, some) ?? some.findLast(({ message }) => message.sentAtUs <= untilUs);
}

/**
 * The first of those whose number has the most factors of two. Closed-loop runs send the same requests at slightly
 * different times, so a fault hits a shifted range of them. Its first request differs, but this one seldom does.
 */
export function roundest<T>(some: readonly T[], numberOf: (one: T) => number): T | undefined {
  const roundness = (one: T): number => numberOf(one) & -numberOf(one);
  return some.toSorted((a, b) => roundness(b) - roundness(a)).at(0);
}

export const keyOf = ({ message }: Sent): number => clientFields(message).key ?? 0;

/** Tells whether it is an attempt of a request of these clients. A call on the side is not counted as one. */
export function isRequestOf({ message: { role, request, from } }: Sent, clients: readonly string[]): boolean {
  return role === 'request' && request !== 0 && clients.includes(from);
}

/** Tells whether a reply has ended the attempt. */
export const isAnswered = ({ outcome }: Sent): boolean =>
  outcome === 'answer' || outcome === 'error' || outcome === 'refused';

/** The reply, if it has arrived while the sender waited for it. */
export const answerOf = (sent: Sent): Message | undefined =>
  isAnswered(sent) ? sent.reply?.message : undefined;

/** Tells whether the attempt has ended without a good reply. */
export const hasFailed = ({ outcome }: Sent): boolean => outcome !== undefined && outcome !== 'answer';

/** In real seconds: in free play, an example is shown for at most so long after its end. */
export const PRESENT_SEC = 2;

/** How long a card holds an example. A story may ask for `sec` real seconds; free play moves on sooner. */
export function heldUs({ isFreePlay, secondUs }: Watched, sec: number): number {
  return (isFreePlay ? Math.min(sec, PRESENT_SEC / 2) : sec) * secondUs;
}

/**
 * The time since which a card sums up how requests have ended. A story may ask for `sec` real seconds. Free play looks
 * back neither beyond the present nor beyond the charts' window, so that no outcome outlasts the charts' headline.
 */
export function outcomesSinceUs(seen: Watched, sec: number): number {
  const { isFreePlay, nowUs, secondUs, window } = seen;
  const presentUs = isFreePlay ? Math.max(nowUs - PRESENT_SEC * secondUs, window.fromUs) : 0;
  return Math.max(nowUs - sec * secondUs, presentUs, knownSinceUs(seen));
}

/**
 * While no request of some clients succeeds: the one to follow in place of an older success. It is the latest that has
 * failed, or else the first that waits.
 */
export function unservedRequest(seen: Watched, clients: readonly string[]): Sent | undefined {
  const own = sentOf(seen).filter((sent) => isRequestOf(sent, clients));
  const servedUs = own.reduce(
    (us, one) => (one.outcome === 'answer' ? Math.max(us, one.endedUs ?? 0) : us),
    0,
  );
  const since = own.filter(({ message, outcome }) => message.sentAtUs > servedUs && outcome !== 'cancelled');
  if (since.length === 0) return undefined;
  const { message: first } = since[0];
  const isOverdue = seen.isFreePlay && seen.nowUs - servedUs > limitOf(first) - first.sentAtUs;
  if (!isOverdue && seen.nowUs - first.sentAtUs < PRESENT_SEC * seen.secondUs) return undefined;
  return followedAmong(seen, since) ?? since.findLast(hasFailed) ?? since[0];
}

/** From the sending of a request until it ended, or of a one-way message until it arrived or was lost. */
export function periodOf({ message, fate, arrivedUs, endedUs }: Sent): Period {
  const fromUs = message.sentAtUs;
  return { fromUs, untilUs: isCall(message) ? endedUs : fate === 'lost' ? fromUs : arrivedUs };
}

/** In real seconds: most requests that were sent so long ago have ended. */
const ENDED_SEC = 0.3;

/**
 * A time by which a case is chosen. It counts from the trouble, so a break and its fix have the same.
 * In real seconds: it lies `first` after the trouble, moves on in steps of `every`, and is at least `ago` old.
 * Until the first step it stays just before the trouble.
 */
export function steadyUs(
  seen: Watched,
  { first, every, ago }: { first: number; every: number; ago: number },
): number {
  const { nowUs, secondUs, troubleUs } = seen;
  const fromUs = (troubleUs ?? 0) + first * secondUs;
  const everyUs = heldUs(seen, every);
  const agoUs = heldUs(seen, ago);
  const stepUs = fromUs + Math.floor((nowUs - agoUs - fromUs) / everyUs) * everyUs;
  return Math.max(stepUs, (troubleUs ?? 0) - Math.max(agoUs, ENDED_SEC * secondUs));
}
