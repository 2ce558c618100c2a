/** Finds the fault that keeps messages from passing between two cards now. */
import { isKilled } from '../../kernel/faults/kill';
import type { SimLink, SimNode, World } from '../../kernel/world';
import type { Session } from '../session';

export interface Obstacle {
  is: 'crash' | 'kill' | 'cut';
  sinceUs: number;
}

/** The nodes currently present under a node id or group name. */
export function presentNodesNamed({ model, sim }: Session, name: string): SimNode[] {
  return (model.groups.get(name) ?? [])
    .map((index) => sim.world.nodes[index])
    .filter(({ present }) => present);
}

function newestObstacle(obstacles: readonly (Obstacle | undefined)[]): Obstacle | undefined {
  return obstacles
    .flatMap((one) => one ?? [])
    .sort((a, b) => a.sinceUs - b.sinceUs)
    .at(-1);
}

function deathOf(node: SimNode): Obstacle | undefined {
  return node.up || !node.present
    ? undefined
    : { is: isKilled(node) ? 'kill' : 'crash', sinceUs: node.sinceUs };
}

function cutOf({ clips }: World, { rules }: SimLink): Obstacle | undefined {
  const rule = rules.find(({ kind }) => kind === 'cut');
  return rule && { is: 'cut', sinceUs: clips.find(({ id }) => id === rule.clip)?.sinceUs ?? 0 };
}

/** The death of the last of these nodes, if all are down. */
export function deathOfAll(nodes: readonly SimNode[]): Obstacle | undefined {
  return nodes.some(({ up }) => up) ? undefined : newestObstacle(nodes.map(deathOf));
}

/**
 * What blocks all shortest paths between two nodes or groups. An arrow may stand for a path through nodes that the
 * diagram hides, but not for a detour.
 */
export function obstacleBetween(session: Session, from: string, to: string): Obstacle | undefined {
  const { world } = session.sim;
  const [senders, receivers] = [presentNodesNamed(session, from), presentNodesNamed(session, to)];
  const deadEnd = deathOfAll(senders) ?? deathOfAll(receivers);
  // The nodes at the same distance from the senders, each with what blocks its paths; undefined if one is free.
  let frontier = new Map(senders.map((node) => [node.index, deathOf(node)]));
  const visited = new Set(frontier.keys());
  while (frontier.size > 0) {
    const reached = receivers.filter(({ index }) => frontier.has(index));
    if (reached.length > 0) {
      const obstacles = reached.map(({ index }) => frontier.get(index));
      return deadEnd ?? (obstacles.every(Boolean) ? newestObstacle(obstacles) : undefined);
    }
    const next: typeof frontier = new Map();
    for (const link of world.links) {
      const node = world.nodes[link.to];
      if (!frontier.has(link.from) || visited.has(link.to) || !node.present) continue;
      const obstacle = frontier.get(link.from) ?? cutOf(world, link) ?? deathOf(node);
      const isFree = !obstacle || (next.has(link.to) && !next.get(link.to));
      next.set(link.to, isFree ? undefined : newestObstacle([obstacle, next.get(link.to)]));
    }
    frontier = next;
    for (const index of next.keys()) visited.add(index);
  }
  return deadEnd;
}
