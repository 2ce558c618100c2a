/** Event stores of a world and the results of their events, for invariants about event sourcing. */
import { appendToLog, createLog, diskOf } from '../../../../kernel/index';
import type { AppendLog, SeenNode, SeenWorld } from '../../../../kernel/index';
import { movementCents, upcast, type EventStore } from '../../../../patterns/event-sourcing/index';
import { EVENT_STORE } from '../../kinds';

/** The disk of an event store, whether it is up or down; null for other nodes. */
export function eventStoreIn(node: SeenNode | undefined): EventStore | null {
  return node ? diskOf(node, EVENT_STORE) : null;
}

/** The event store that a node names in its parameters; null when there is none. */
export function storeNamedBy({ nodes }: SeenWorld, { params }: SeenNode): EventStore | null {
  return eventStoreIn(nodes.find(({ id }) => id === params.store));
}

/** The name of that store. */
export function storeName({ params }: SeenNode): string {
  return typeof params.store === 'string' ? params.store : '';
}

/**
 * The results of the events of a store, updated as it grows: for each stream, the balance at each version from 1 on.
 */
export interface AddedUp {
  position: number;
  balances: Map<string, AppendLog<number>>;
}

export function nothingAdded(): AddedUp {
  return { position: 0, balances: new Map() };
}

/** Adds up the new events of the store. `below` is called with the first balance below zero. */
export function addUp(
  added: AddedUp,
  { all }: EventStore,
  below: (stream: string, version: number, balanceCents: number) => void = () => undefined,
): void {
  for (; added.position < all.length; added.position++) {
    const event = all.items[added.position];
    let balances = added.balances.get(event.stream);
    if (balances === undefined) {
      balances = createLog<number>();
      added.balances.set(event.stream, balances);
    }
    const before = balances.length > 0 ? balances.items[balances.length - 1] : 0;
    const now = before + movementCents(upcast(event));
    appendToLog(balances, now);
    if (now < 0) below(event.stream, event.version, now);
  }
}

/** The result of the first events of a stream; NaN when the stream has fewer. */
export function balanceAt({ balances }: AddedUp, stream: string, version: number): number {
  if (version === 0) return 0;
  const log = balances.get(stream);
  return log !== undefined && version <= log.length ? log.items[version - 1] : NaN;
}

/** The results for the store that a node names. */
export function addedUpFor(memo: Map<string, AddedUp>, world: SeenWorld, node: SeenNode): AddedUp | null {
  const store = storeNamedBy(world, node);
  if (store === null) return null;
  const name = storeName(node);
  let added = memo.get(name);
  if (added === undefined) {
    added = nothingAdded();
    memo.set(name, added);
  }
  addUp(added, store);
  return added;
}

/** An amount in words. NaN stands for an unknown balance. */
export function inEuros(cents: number): string {
  return Number.isNaN(cents) ? 'nothing' : `${(cents / 100).toFixed(2)} €`;
}
