/** The user whom the cards follow: one who has moved money, and then asks for the balance. */
import { diskOf, type Sent } from '../../kernel/index';
import { movementCents, type DomainEvent, type StoredEvent } from '../../patterns/event-sourcing/index';
import type { Watched } from '../serving/details/contract';
import { isGone } from '../serving/details/items';
import { answerOf, hasFailed, sentOf } from '../serving/details/sent';
import { euros } from '../serving/phrases';
import { EVENT_STORE, READ_MODEL } from './kinds';
import type { CommandAnswer, EventMessages, QueryAnswer, UserMessages } from './messages';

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
  /** The read has got an error. */
  isError?: true;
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

/** The reads that are answered or still awaited. A user asks for the own change in the very event in which its answer arrives. */
export function changesOf(seen: Watched): OwnChange[] {
  const moves = lastPayments(seen);
  const [saves, asks] = [new Map<number, [CommandAnswer, number]>(), new Map<number, OwnChange>()];
  const [givenUp, sentUs] = [new Set<number>(), new Map<number, number>()];
  for (const { kind, subject, atUs, event: number } of seen.recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Sent<UserMessages>;
    if (message.type === 'command' && !sentUs.has(message.request)) sentUs.set(message.request, atUs);
    if (
      message.type === 'command' &&
      message.role === 'reply' &&
      kind === 'deliver' &&
      message.body?.accepted
    )
      saves.set(number, [message.body, sentUs.get(message.request) ?? atUs]);
    if (message.type !== 'query' && message.type !== 'past') continue;
    const { request, from: user, to: model } = message;
    const [saved, changedUs = atUs] = saves.get(number) ?? [];
    const move =
      saved && moves.find(({ event }) => event.stream === saved.stream && event.version === saved.version);
    if (saved && move && kind === 'send') {
      asks.set(request, {
        ...move,
        request,
        user,
        model,
        isWriteSide: message.type === 'past',
        saved,
        changedUs,
        askedUs: atUs,
        tookUs: seen.nowUs - atUs,
        isMissing: false,
      });
      if (isGone(message, seen.nowUs)) givenUp.add(request);
    }
    const asked = asks.get(request);
    if (asked && kind === 'deliver' && message.role === 'request') asked.arrivedUs = atUs;
    if (asked && kind === 'deliver' && message.role === 'reply' && !message.body) asked.isError = true;
    if (asked && kind === 'deliver' && message.role === 'reply' && message.body)
      Object.assign(asked, {
        answer: {
          version: message.body.version,
          value: 'value' in message.body ? message.body.value : message.body.balanceCents,
        },
        tookUs: atUs - asked.askedUs,
        isMissing: message.body.version < asked.saved.version,
      });
  }
  return [...asks.values()].filter(({ answer, request }) => answer !== undefined || !givenUp.has(request));
}

/** Tells whether the last change that has ended got an error, or timed out. */
export function hasLastChangeFailed(seen: Watched): boolean {
  const last = sentOf(seen).findLast(
    (one) => one.message.type === 'command' && (answerOf(one) ?? hasFailed(one)),
  );
  return last !== undefined && hasFailed(last);
}

/** The first change in the newest step of time, so that the choice lasts for a step. */
function heldAmong(changes: readonly OwnChange[], { secondUs }: Watched): OwnChange | undefined {
  const stepOf = ({ askedUs }: OwnChange): number => Math.floor(askedUs / (HELD.sec * secondUs));
  return changes.find((one) => stepOf(one) === stepOf(changes[changes.length - 1]));
}

/** One whose read is stuck, or the first after a fault, which a break and its fix share, or else a typical one. */
export function followedChange(seen: Watched): OwnChange | undefined {
  const { nowUs, secondUs, asked, troubleUs } = seen;
  const changes = changesOf(seen);
  const own = changes.find(({ request }) => request === asked);
  if (own) return own;
  const stuck = changes.filter(({ tookUs }) => tookUs > STUCK_SEC * secondUs);
  if (stuck.some(({ answer }) => !answer)) return heldAmong(stuck, seen);
  const sinceUs = troubleUs !== null && nowUs < troubleUs + FIRST_SEC * secondUs ? troubleUs : Infinity;
  const first = changes
    .filter(({ changedUs }) => changedUs >= sinceUs)
    .sort((a, b) => a.at - b.at)
    .at(0);
  if (first) return first;
  const stepUs = HELD.sec * secondUs;
  const all = changes.filter(({ answer }) => answer);
  const late = all.filter(({ askedUs }) => askedUs > nowUs - HELD.times * stepUs);
  // An old success would hide that changes fail now.
  if (late.length === 0 && hasLastChangeFailed(seen)) return undefined;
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
  for (const { kind, subject, atUs } of missed ? seen.recent().toReversed() : []) {
    const message = subject as Sent<EventMessages>;
    if (kind === 'deliver' && message.to === id && message.type === 'events')
      for (const event of message.body.events) cameUs.set(nameOf(event), atUs);
  }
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
