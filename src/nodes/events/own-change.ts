/** The user whom the cards follow: one who has moved money, and then asks for the balance. */
import { diskOf } from '../../kernel/index';
import { movementCents, type DomainEvent, type StoredEvent } from '../../patterns/event-sourcing/index';
import type { Watched } from '../display/details/contract';
import { isGone } from '../display/details/items';
import { heldUs, answerOf, hasFailed, latestRequest, sentOf, type Sent } from '../display/details/sent';
import { euros } from '../wording/phrases';
import { EVENT_STORE, READ_MODEL } from './kinds';
import type { CommandAnswer, Delivery, PastAnswer, QueryAnswer } from './messages';

export interface OwnChange {
  user: string;
  /** The node that is asked: a read model, or with `isWriteSide` the service that took the change. */
  model: string;
  isWriteSide: boolean;
  saved: CommandAnswer;
  /** Left out while the read waits. */
  answer?: Pick<QueryAnswer, 'version' | 'value'>;
  event: StoredEvent;
  /** Its number among the payments. */
  at: number;
  request: number;
  /** The times at which the user sent the change and the read, and the time that the read has taken so far. */
  changedUs: number;
  askedUs: number;
  tookUs: number;
  /** The time at which the read has reached the model. */
  arrivedUs?: number;
  /** The time at which it has ended. Without an `answer` it has failed. */
  endedUs?: number;
  /** The answer lacks the change. */
  isMissing: boolean;
}

/** A change is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 1.5, times: 2 };
/** The first change after a fault is followed for so many real seconds. */
const FIRST_SEC = 6;
/** A read that has waited for so many real seconds is stuck. */
const STUCK_SEC = 1.8;
/** The columns of the logs of payments. */
export const PAYMENTS = 7;

/** So many of the last payments are shown. */
export const NEWEST = 100;

/** The last events that move money, numbered among those. None unless the system has exactly one store. */
function lastPayments({ world }: Watched): { at: number; event: StoredEvent }[] {
  const stores = world.nodes.flatMap((node) => diskOf(node, EVENT_STORE)?.all ?? []);
  if (stores.length !== 1) return [];
  const all = stores[0].items.filter((event, i) => i < stores[0].length && movementCents(event) !== 0);
  return all.slice(-NEWEST).map((event, i, { length }) => ({ at: all.length - length + i + 1, event }));
}

/** A read that takes over half a real second was held back. */
export function hasWaited({ tookUs }: OwnChange, { secondUs }: Watched): boolean {
  return tookUs > secondUs / 2;
}

/** The amount of a payment with its sign. */
export function amountOf(event: DomainEvent): string {
  const cents = movementCents(event);
  return `${cents > 0 ? '+' : ''}${euros(cents)}`;
}

/** The reads that are answered or within their timeout. A user asks for the own change as soon as it is accepted. */
export function changesOf(seen: Watched): OwnChange[] {
  const moves = lastPayments(seen);
  const saves = new Map<string, Pick<OwnChange, 'saved' | 'changedUs'>>();
  return sentOf(seen).flatMap((sent): OwnChange | [] => {
    const { message, arrivedUs, endedUs } = sent;
    const { type, request, from: user, to: model, sentAtUs: askedUs } = message;
    const reply: unknown = answerOf(sent)?.body;
    const result = type === 'command' && (reply as CommandAnswer | null | undefined);
    if (result && result.accepted)
      saves.set(`${user} ${result.stream} ${endedUs}`, { saved: result, changedUs: askedUs });
    if (type !== 'query' && type !== 'past') return [];
    const save = saves.get(`${user} ${(message.body as { stream: string }).stream} ${askedUs}`);
    const { stream, version = 0 } = save?.saved ?? {};
    const move = moves.find(({ event }) => event.stream === stream && event.version === version);
    if (!save || !move || (!reply && isGone(message, seen.nowUs) && request !== seen.followed)) return [];
    const read = { ...move, ...save, request, user, model, isWriteSide: type === 'past', askedUs, arrivedUs };
    if (!reply) return { ...read, endedUs, tookUs: seen.nowUs - askedUs, isMissing: false };
    const got = reply as QueryAnswer | PastAnswer;
    const answer = { version: got.version, value: 'value' in got ? got.value : got.balanceCents };
    return { ...read, endedUs, answer, tookUs: (endedUs ?? 0) - askedUs, isMissing: got.version < version };
  });
}

/** The followed change, or else the last that has ended, if it has failed. */
export function failedChange(seen: Watched): Sent | undefined {
  const last = latestRequest(seen, ({ message, outcome }) => message.type === 'command' && !!outcome);
  return last && hasFailed(last) ? last : undefined;
}

/** The first change in the newest step of time, so that the choice lasts for a step. */
function heldAmong(changes: readonly OwnChange[], { secondUs }: Watched): OwnChange | undefined {
  const stepOf = ({ askedUs }: OwnChange): number => Math.floor(askedUs / (HELD.sec * secondUs));
  return changes.find((one) => stepOf(one) === stepOf(changes[changes.length - 1]));
}

/** One whose read is stuck, or the first after a fault, which a break and its fix share, or else a typical one. */
export function followedChange(seen: Watched): OwnChange | undefined {
  const { nowUs, secondUs, followed, troubleUs } = seen;
  const changes = changesOf(seen);
  const own = changes.find(({ request }) => request === followed);
  const failed = failedChange(seen);
  if (own || (failed && failed.message.request === followed)) return own;
  const stuck = changes.filter(({ tookUs }) => tookUs > STUCK_SEC * secondUs);
  if (stuck.some(({ answer }) => !answer)) return heldAmong(stuck, seen);
  const sinceUs = troubleUs !== null && nowUs < troubleUs + heldUs(seen, FIRST_SEC) ? troubleUs : Infinity;
  const first = changes
    .filter(({ changedUs }) => changedUs >= sinceUs)
    .sort((a, b) => a.at - b.at)
    .at(0);
  if (first) return first;
  const stepUs = HELD.sec * secondUs;
  const all = changes.filter(({ answer }) => answer);
  const late = all.filter(({ askedUs }) => askedUs > nowUs - HELD.times * stepUs);
  // An old success would hide that changes fail now.
  if (late.length === 0 && failed) return undefined;
  const areMissed = 2 * late.filter(({ isMissing }) => isMissing).length > late.length;
  const typical = all.filter(({ isMissing }) => isMissing === areMissed);
  return heldAmong(typical, seen);
}

/**
 * The last payments, and whether a read model has applied each. A read that has missed its change is past, so they
 * are shown as that read met them, up to its change.
 */
export function paymentsSeen(
  seen: Watched,
  modelId?: string,
): { at: number; event: StoredEvent; isApplied: boolean }[] {
  const own = followedChange(seen);
  const id = modelId ?? own?.model;
  const model = seen.world.nodes.find((node) => node.id === id);
  const versions = model && diskOf(model, READ_MODEL)?.model.entries;
  const missed = own?.isMissing ? own : undefined;
  const nameOf = ({ stream, version }: StoredEvent): string => `${stream} ${version}`;
  const cameUs = new Map<string, number>();
  for (const { message, arrivedUs } of missed ? sentOf(seen).toReversed() : [])
    if (arrivedUs !== undefined && message.to === id && message.type === 'events')
      for (const event of (message.body as Delivery).events) cameUs.set(nameOf(event), arrivedUs);
  return lastPayments(seen)
    .filter(({ at }) => at <= (missed?.at ?? Infinity))
    .map(({ at, event }) => {
      const isLate =
        (at === missed?.at && id === missed.model) ||
        (cameUs.get(nameOf(event)) ?? 0) > (missed?.arrivedUs ?? Infinity);
      return {
        at,
        event,
        isApplied: !isLate && event.version <= (versions?.get(event.stream)?.version ?? 0),
      };
    });
}
