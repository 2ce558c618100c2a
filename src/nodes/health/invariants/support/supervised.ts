/** Orchestrators and their servers, for the invariants about health checks. */
import { stateOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { CHECKED_SERVICE, ORCHESTRATOR } from '../../kinds';
import type { Watched } from '../../orchestrator/state';

/** An orchestrator, and its knowledge about its servers. */
export interface Supervisor {
  node: SeenNode;
  watched: readonly Watched[];
}

/** The orchestrators that are up. */
export function supervisorsOf(world: SeenWorld): Supervisor[] {
  return world.nodes.flatMap((node) => {
    const watched = stateOf(node, ORCHESTRATOR)?.watched;
    return watched ? [{ node, watched }] : [];
  });
}

/**
 * The time since which a node cannot serve requests, because it reports that, is down or is paused; −1 while it can.
 */
export function unreadySinceUs(node: SeenNode): number {
  if (!node.up) return node.sinceUs;
  if (node.pauses > 0) return node.pausedSinceUs;
  return stateOf(node, CHECKED_SERVICE)?.unreadySinceUs ?? -1;
}
