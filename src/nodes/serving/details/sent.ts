/** The recent messages with their fates and replies, from which a card picks the case that it follows. */
import type { LostMessage, Message, TraceEntry } from '../../../kernel/index';
import { clientFields } from '../client-fields';
import type { Arrow } from './arrows';
import type { Period, Watched } from './contract';

export interface Sent {
  message: Message;
  /** Left out once it has arrived. */
  fate?: Arrow['fate'];
  arrivedUs?: number;
  reply?: Sent;
}

/** All cards of one frame share their entries. */
const known = new WeakMap<readonly TraceEntry[], Sent[]>();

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
      if (asked) asked.reply = sent;
      if (role === 'request' || role === 'control') byCall.set(`${from} ${call} ${attempt}`, sent);
      if (role !== 'reply') all.push(sent);
    }
    if (kind === 'drop') sent.fate = 'lost';
    if (kind === 'deliver') [sent.fate, sent.arrivedUs] = [undefined, atUs];
  }
  return all;
}

/** The requests and notes of all nodes, the oldest first. */
export function sentOf({ recent }: Watched): readonly Sent[] {
  const entries = recent();
  const all = known.get(entries) ?? pairUp(entries);
  known.set(entries, all);
  return all;
}

/** The latest of these messages that belongs to the request which *Why?* follows. */
export function askedAmong({ asked }: Watched, some: readonly Sent[]): Sent | undefined {
  return asked ? some.findLast(({ message }) => message.request === asked) : undefined;
}

/** All calls that serve the same request. */
export function tripOf(seen: Watched, { message }: Sent): Sent[] {
  return sentOf(seen).filter((one) => one.message.request === message.request);
}

export const keyOf = ({ message }: Sent): number => clientFields(message).key ?? 0;

/** The reply, once it has arrived. */
export const answerOf = ({ reply }: Sent): Message | undefined => (reply?.fate ? undefined : reply?.message);

/** Tells whether an error has come back, or the sender has given up. */
export function hasFailed({ nowUs }: Watched, sent: Sent): boolean {
  const [answer, { deadlineUs }] = [answerOf(sent), sent.message];
  return answer ? answer.status !== 'completed' : deadlineUs > 0 && deadlineUs <= nowUs;
}

/** From the sending of a request until its response arrived or the sender gave up. */
export function periodOf({ nowUs }: Watched, { message, reply }: Sent): Period {
  const untilUs = Math.min(
    reply?.arrivedUs ?? Infinity,
    message.deadlineUs > 0 ? message.deadlineUs : Infinity,
  );
  return { fromUs: message.sentAtUs, ...(untilUs <= nowUs && { untilUs }) };
}

/** In real seconds: most requests that were sent so long ago have ended. */
const ENDED_SEC = 0.3;

/**
 * A time by which a case is chosen. It counts from the trouble, so a break and its fix have the same.
 * In real seconds: it lies `first` after the trouble, moves on in steps of `every`, and is at least `ago` old.
 * Until the first step it stays just before the trouble.
 */
export function steadyUs(
  { nowUs, secondUs, troubleUs }: Watched,
  { first, every, ago }: { first: number; every: number; ago: number },
): number {
  const [fromUs, latestUs] = [(troubleUs ?? 0) + first * secondUs, nowUs - ago * secondUs];
  const stepUs = fromUs + Math.floor((latestUs - fromUs) / (every * secondUs)) * every * secondUs;
  return Math.max(stepUs, (troubleUs ?? 0) - Math.max(ago, ENDED_SEC) * secondUs);
}
