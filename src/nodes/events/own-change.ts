/** The user whom the cards follow: one who has moved money, and then asks a read model for the balance. */
import type { Sent } from '../../kernel/exchange';
import { diskOf } from '../../kernel/kinds';
import { followersChange, movementCents, type StoredEvent } from '../../patterns/event-sourcing/index';
import type { Watched } from '../serving/insides/contract';
import { EVENT_STORE } from './kinds';
import type { CommandAnswer, QueryAnswer, UserMessages } from './messages';

export interface OwnChange {
  user: string;
  model: string;
  saved: CommandAnswer;
  answer: QueryAnswer;
  event: StoredEvent;
  askedUs: number;
  toldUs: number;
  /** The answer lacks the change. */
  isMissing: boolean;
}

/** A change is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 1.5, times: 2 };

/** The last events of the store, the oldest first; none unless the system has exactly one store. */
export function lastEvents({ world }: Watched, count: number): StoredEvent[] {
  const stores = world.nodes.flatMap((node) => diskOf(node, EVENT_STORE)?.all ?? []);
  if (stores.length !== 1) return [];
  return stores[0].items.slice(Math.max(0, stores[0].length - count), stores[0].length);
}

export function euros(cents: number): string {
  return `${cents < 0 ? '−' : ''}€${String(Math.round(Math.abs(cents) / 100))}`;
}

/** An event in one short word. */
export function wordOf(event: StoredEvent): string {
  const cents = movementCents(event);
  if (cents !== 0) return `${cents > 0 ? '+' : ''}${euros(cents)}`;
  if (followersChange(event) !== 0) return followersChange(event) > 0 ? 'follow' : 'leave';
  return event.type === 'Renamed' ? 'name' : 'open';
}

/** A user asks for the own change in the very event in which its answer arrives. */
function changesOf(seen: Watched): OwnChange[] {
  const moves = lastEvents(seen, 300).filter((event) => movementCents(event) !== 0);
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
    const event = moves.find(({ stream, version }) => stream === saved.stream && version === saved.version);
    const isMissing = answer.version < saved.version;
    if (event) found.push({ user, model, saved, answer, event, askedUs, toldUs: atUs, isMissing });
  }
  return found;
}

/** One that the answer lacks, or else any. */
export function followedChange(seen: Watched): OwnChange | undefined {
  const stepUs = HELD.sec * seen.secondUs;
  const all = changesOf(seen);
  const missed = all.filter(
    ({ isMissing, toldUs }) => isMissing && toldUs > seen.nowUs - HELD.times * stepUs,
  );
  const some = missed.length > 0 ? missed : all;
  const stepOf = ({ toldUs }: OwnChange): number => Math.floor(toldUs / stepUs);
  return some.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}
