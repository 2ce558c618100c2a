/** What has become of the recent orders and their events, as an observer sees it. */
import type { Sent } from '../../kernel/exchange';
import { diskOf, stateOf, type SeenNode } from '../../kernel/kinds';
import { isGood } from '../../kernel/message';
import type { Watched } from '../serving/insides/contract';
import { OUTBOX_DATABASE, PUBLISHING_SERVICE } from './kinds';
import type { OutboxMessages } from './messages';

export interface Order {
  /** The number of its request. */
  key: number;
  storedUs: number;
  /** Its event was stored with it, and is still in the outbox. */
  hasEvent: boolean;
  waits: boolean;
  /** The time at which the broker took its event. */
  publishedUs?: number;
  /** It has no event, and nobody tries to publish one any more. */
  isForgotten: boolean;
  /** Its event was in the outbox for longer than two real seconds. */
  wasKept: boolean;
}

/** So many of the last requests are looked at. */
const NEWEST = 250;

/** The orders that a database has stored, by their number. */
export function ordersIn(
  database: SeenNode | undefined,
  { recent, world, nowUs, secondUs }: Watched,
): Order[] {
  const disk = database && diskOf(database, OUTBOX_DATABASE);
  if (!disk) return [];
  const [asked, published] = [
    new Map<number, { hasEvent: boolean; storedUs: number }>(),
    new Map<number, number>(),
  ];
  const travelling = new Map<string, number>();
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'send' && kind !== 'deliver' && kind !== 'drop') continue;
    const message = (
      kind === 'drop' ? (subject as { message: unknown }).message : subject
    ) as Sent<OutboxMessages>;
    const { request, status } = message;
    if (message.type === 'commit' && message.role === 'request' && kind === 'deliver')
      asked.set(message.body.key, { hasEvent: message.body.event !== undefined, storedUs: atUs });
    if (message.type !== 'event') continue;
    const id = `${String(message.link)} ${String(message.number)}`;
    if (kind === 'send') travelling.set(id, request);
    else travelling.delete(id);
    if (status && isGood(status) && !published.has(request)) published.set(request, atUs);
  }
  const tasks = world.nodes.flatMap((node) => [...(stateOf(node, PUBLISHING_SERVICE)?.hand.values() ?? [])]);
  const open = new Set([...tasks.map(({ key }) => key), ...travelling.values()]);
  // The event of an order at the start of the trace may have been published before that start.
  const knownUs = recent()[0]?.event > 1 ? recent()[0].atUs + secondUs : 0;
  return [...asked]
    .filter(
      ([key, { storedUs }]) => key > world.requests - NEWEST && disk.changes.has(key) && storedUs >= knownUs,
    )
    .map(([key, { hasEvent, storedUs }]) => {
      const publishedUs = published.get(key);
      const isForgotten = !hasEvent && publishedUs === undefined && !open.has(key);
      const wasKept = hasEvent && (publishedUs ?? nowUs) - storedUs > 2 * secondUs;
      return { key, storedUs, hasEvent, publishedUs, isForgotten, wasKept, waits: disk.outbox.has(key) };
    })
    .sort((a, b) => a.key - b.key);
}

/** The first that was forgotten, or whose event had to wait. */
export function troubledIn(orders: readonly Order[]): Order | undefined {
  return orders.find(({ isForgotten }) => isForgotten) ?? orders.find(({ wasKept }) => wasKept);
}
