/** Nodes that hold leases, store locks, or store data that locks protect. */
import { diskOf, stateOf, type SeenNode } from '../../../../kernel/index';
import type { FencedStorageState } from '../../fenced-storage/state';
import { FENCED_STORAGE, LEASE_CANDIDATE, LOCK_CLIENT, LOCK_SERVICE } from '../../kinds';
import type { Leasing } from '../../leasing';
import type { LockServiceState } from '../../lock-service/state';

/** The lease of a node, or null when it has none or is down. */
export function leasingOf(node: SeenNode): Leasing | null {
  return (stateOf(node, LEASE_CANDIDATE) ?? stateOf(node, LOCK_CLIENT))?.leasing ?? null;
}

/** The table of a lock service, whether it is up or down; null for other nodes. */
export function locksOf(node: SeenNode): LockServiceState['durable'] | null {
  return diskOf(node, LOCK_SERVICE);
}

/** The objects of a fenced storage, whether it is up or down; null for other nodes. */
export function objectsOf(node: SeenNode): FencedStorageState['durable']['objects'] | null {
  return diskOf(node, FENCED_STORAGE)?.objects ?? null;
}
