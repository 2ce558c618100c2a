/** The messages of queues and the entries of ledgers, for the invariants about work queues. */
import { diskOf, stateOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import type { Entry, Lease, WorkQueue } from '../../../../patterns/work-queue/index';
import { LEDGER, QUEUE } from '../../kinds';
import type { Booking } from '../../ledger/state';
import type { StoredBody } from '../../queue/standby';

/** The books of a node that is a queue; of one that is down, those on its disk, and null when it has none. */
export function booksOf(node: SeenNode): WorkQueue | null {
  return diskOf(node, QUEUE) ?? stateOf(node, QUEUE)?.memory ?? null;
}

/** The books of a queue by its name. */
export function booksNamed(world: SeenWorld, id: string): WorkQueue | null {
  const node = world.nodes.find((one) => one.id === id);
  return node ? booksOf(node) : null;
}

/** The number of the logical request that brought a message to its queue. */
export function requestOf({ message }: Entry): number {
  return (message.body as StoredBody).request;
}

/** The last booking of a ledger; null for any other node. */
export function latestBooking(node: SeenNode): Booking | null {
  return stateOf(node, LEDGER)?.latest ?? null;
}

/** Leases of a queue that more than one consumer holds. */
export function sharedLease({ leases }: WorkQueue): Lease | null {
  for (const lease of leases.values()) if (lease.holders.length > 1) return lease;
  return null;
}
