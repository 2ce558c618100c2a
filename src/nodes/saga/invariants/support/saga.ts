/**
 * The participants of orders, their accounts, and the nodes that are responsible for open orders, for invariants about
 * sagas.
 */
import { diskOf as onDisk, stateOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { ORDER_SAGA, type Books, type HoldingState, type SagaNews } from '../../../../patterns/saga/index';
import { eventStoreOf, SAGA_ORCHESTRATOR, SAGA_PARTICIPANT } from '../../kinds';
import type { EventStore } from '../../outbox';
import type { OrchestratorState } from '../../saga-orchestrator/state';
import type { ParticipantState } from '../../saga-participant/state';

/** The disk of a participant, whether it is up or down; null for any other node. */
export function diskOf(node: SeenNode): ParticipantState['durable'] | null {
  return onDisk(node, SAGA_PARTICIPANT);
}

/** The last change of the accounts of a participant that is up. */
export function latestEffect(node: SeenNode): ParticipantState['latest'] {
  return stateOf(node, SAGA_PARTICIPANT)?.latest ?? null;
}

/** The state of an orchestrator that is up, otherwise null. */
export function orchestratorOf(node: SeenNode): OrchestratorState | null {
  return stateOf(node, SAGA_ORCHESTRATOR);
}

/** The accounts by the role of their participant. */
export function booksByRole(world: SeenWorld): Map<string, Books> {
  const found = new Map<string, Books>();
  for (const node of world.nodes) {
    const disk = diskOf(node);
    if (disk !== null) found.set(String(node.params.role), disk.books);
  }
  return found;
}

/** For each participant, the state of its own steps after all of them are done. */
const WHEN_DONE: ReadonlyMap<string, HoldingState> = new Map(
  ORDER_SAGA.map(({ at, does }) => [at, does === 'reserve' ? 'held' : 'taken']),
);

/** Roles whose accounts do not match a saga that is done, or compensated. */
export function strayRoles(books: ReadonlyMap<string, Books>, saga: number, done: boolean): string[] {
  return [...WHEN_DONE].flatMap(([role, wanted]) => {
    const state = books.get(role)?.holdings.get(saga)?.state;
    const stands = state === 'held' || state === 'taken';
    return (done ? state === wanted : !stands) ? [] : [role];
  });
}

/** Steps whose effect exists, according to the accounts. */
export function standingSteps(books: ReadonlyMap<string, Books>, saga: number): boolean[] {
  return ORDER_SAGA.map(({ at, does }) => {
    const state = books.get(at)?.holdings.get(saga)?.state;
    return state === 'taken' || (does === 'reserve' && state === 'held');
  });
}

/** The place where an open order is: at a node that continues it, in a list for a person, or nowhere. */
export type Hand = 'somebody' | 'list' | 'nobody';

/** An order that has just changed has its event among so many newest ones of a store. */
const NEWEST = 16;

/** Returns a function that tells whether an order has an event in an outbox. It seldom has to read a whole backlog. */
function sentIn(stores: readonly Readonly<EventStore>[]): (saga: number) => boolean {
  let sent: Set<number> | null = null;
  return (saga) => {
    if (sent !== null) return sent.has(saga);
    for (const { outbox, lastEvent } of stores)
      for (let id = lastEvent; id > lastEvent - NEWEST; id--)
        if (outbox.get(id)?.news.saga === saga) return true;
    sent = new Set();
    for (const { outbox } of stores) for (const { news } of outbox.values()) sent.add(news.saga);
    return sent.has(saga);
  };
}

/** Returns a function that finds the place of an open order in this world. */
export function handsIn(world: SeenWorld): (saga: number, choreographed: boolean) => Hand {
  const disks = world.nodes.flatMap((node) => eventStoreOf(node) ?? []);
  const orchestrators = world.nodes.flatMap((node) => orchestratorOf(node) ?? []);
  const isSent = sentIn(disks);
  let parked: Set<number> | null = null;
  return (saga, choreographed) => {
    if (choreographed) {
      if (isSent(saga)) return 'somebody';
      parked ??= new Set(disks.flatMap((disk) => disk.parked.map(({ news }) => news.saga)));
      return parked.has(saga) ? 'list' : 'nobody';
    }
    for (const { sagas } of orchestrators) {
      const mode = sagas.get(saga)?.mode;
      if (mode !== undefined) return mode === 'needsPerson' ? 'list' : 'somebody';
    }
    // An orchestrator that is down has its orders on its disk, and continues them after its restart.
    const comesBack = world.nodes.some((node) => !node.up && onDisk(node, SAGA_ORCHESTRATOR) !== null);
    return comesBack ? 'somebody' : 'nobody';
  };
}

/**
 * The list entries of choreographed orders that only a person can continue. A listed order may have continued by
 * itself, if only an answer was lost. Then it has ended, or another event continues it. @param among the orders of
 * interest; null for all
 */
export function listedOrders(world: SeenWorld, among: ReadonlySet<number> | null): Map<number, SagaNews[]> {
  const lists = new Map<number, SagaNews[]>();
  const open: ReadonlySet<number> = booksByRole(world).get('orders')?.held ?? new Set();
  const wanted = new Set(among === null ? open : [...among].filter((saga) => open.has(saga)));
  if (wanted.size === 0) return lists;
  const disks = world.nodes.flatMap((node) => eventStoreOf(node) ?? []);
  const isSent = sentIn(disks);
  for (const { parked } of disks) {
    for (const { news } of parked)
      if (wanted.has(news.saga) && !isSent(news.saga))
        lists.set(news.saga, [...(lists.get(news.saga) ?? []), news]);
  }
  return lists;
}

/** Tells whether an orchestrator has an order in memory, or on its disk while it is down. */
export function isOrchestrated(world: SeenWorld, saga: number): boolean {
  return world.nodes.some(
    (node) => orchestratorOf(node)?.sagas.has(saga) ?? (!node.up && onDisk(node, SAGA_ORCHESTRATOR) !== null),
  );
}

/** Tells whether an order is in a list for a person. */
export function isOnList(world: SeenWorld, saga: number): boolean {
  return world.nodes.some(
    (node) =>
      orchestratorOf(node)?.sagas.get(saga)?.mode === 'needsPerson' ||
      eventStoreOf(node)?.parked.some(({ news }) => news.saga === saga) === true,
  );
}
