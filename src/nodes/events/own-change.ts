/** The user whom the cards follow: one who has moved money, and then asks a read model for the balance. */
import type { Sent } from '../../kernel/exchange';
import { diskOf } from '../../kernel/kinds';
import { movementCents, type StoredEvent } from '../../patterns/event-sourcing/index';
import type { Watched } from '../serving/insides/contract';
import { euros } from '../serving/phrases';
import { EVENT_STORE } from './kinds';
import type { CommandAnswer, QueryAnswer, UserMessages } from './messages';

export interface OwnChange {
  user: string;
  model: string;
  saved: CommandAnswer;
  answer: QueryAnswer;
  event: StoredEvent;
  /** Its number among the payments. */
  at: number;
  askedUs: number;
  toldUs: number;
  /** The answer lacks the change. */
  isMissing: boolean;
}

/** A change is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 1.5, times: 2 };

/** So many of the last payments are shown. */
const NEWEST = 100;

/** The last events that move money, numbered among those. None unless the system has exactly one store. */
export function lastPayments({ world }: Watched): { at: number; event: StoredEvent }[] {
  const stores = world.nodes.flatMap((node) => diskOf(node, EVENT_STORE)?.all ?? []);
  if (stores.length !== 1) return [];
  const all = stores[0].items.filter((event, i) => i < stores[0].length && movementCents(event) !== 0);
  return all.slice(-NEWEST).map((event, i, { length }) => ({ at: all.length - length + i + 1, event }));
}

/** The amount of a payment with its sign. */
export function amountOf(event: StoredEvent): string {
  const cents = movementCents(event);
  return `${cents > 0 ? '+' : ''}${euros(cents)}`;
}

/** A user asks for the own change in the very event in which its answer arrives. */
function changesOf(seen: Watched): OwnChange[] {
  const moves = lastPayments(seen);
  const [saves, asks] = [new Map<number, CommandAnswer>(), new Map<number, [CommandAnswer, number]>()];
  const found: OwnChange[] = [];
  for (const { kind, subject, atUs, event: number } of seen.recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Sent<UserMessages>;
    if (
      message.type === 'command' &&
      message.role === 'reply' &&
      kind === 'deliver' &&
      message.body?.accepted
    )
      saves.set(number, message.body);
    if (message.type !== 'query') continue;
    const [save, [saved, askedUs = 0] = []] = [saves.get(number), asks.get(message.request)];
    if (save && kind === 'send') asks.set(message.request, [save, atUs]);
    if (!saved || kind !== 'deliver' || message.role !== 'reply' || !message.body) continue;
    const { to: user, from: model, body: answer } = message;
    const move = moves.find(({ event }) => event.stream === saved.stream && event.version === saved.version);
    const isMissing = answer.version < saved.version;
    if (move) found.push({ ...move, user, model, saved, answer, askedUs, toldUs: atUs, isMissing });
  }
  return found;
}

/** One that has fared like most recent ones. */
export function followedChange(seen: Watched): OwnChange | undefined {
  const stepUs = HELD.sec * seen.secondUs;
  const all = changesOf(seen);
  const late = all.filter(({ toldUs }) => toldUs > seen.nowUs - HELD.times * stepUs);
  const areMissed = 2 * late.filter(({ isMissing }) => isMissing).length > late.length;
  const some = all.filter(({ isMissing }) => isMissing === areMissed);
  const stepOf = ({ toldUs }: OwnChange): number => Math.floor(toldUs / stepUs);
  return some.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}
