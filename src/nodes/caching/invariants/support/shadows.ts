/** The state of shadow caches, for the invariants about evictions. */
import { stateOf, type SeenNode } from '../../../../kernel/index';
import type { Race } from '../../../../patterns/cache/index';
import { SHADOW_CACHES } from '../../kinds';

/** A race of shadow caches after a read. */
export interface Raced {
  race: Race;
  /** The key that was read last. */
  key: number;
  /** The capacity of each shadow cache. */
  capacity: number;
}

/** The race of shadow caches that run and have received a read; null for all other nodes. */
export function racedAt(node: SeenNode): Raced | null {
  const { race = null, latest = [], capacity = 0 } = stateOf(node, SHADOW_CACHES) ?? {};
  if (race === null) return null;
  return { race, key: latest[latest.length - 1], capacity };
}
