/** The replicas of a database and their primary, for the invariants about replication. */
import { diskOf, isGood, stateOf } from '../../../../kernel/index';
import type { SeenNode, SeenWorld, Sent, TraceEntry } from '../../../../kernel/index';
import { REGION, REPLICA } from '../../kinds';
import type { ReplicationMessages } from '../../messages';
import type { ReplicaDisk } from '../../replica/index';

/** The disk of a replica or a region, whether it runs or not; null for any other node. */
export function copyOn(node: SeenNode): ReplicaDisk | null {
  return diskOf(node, REPLICA) ?? diskOf(node, REGION);
}

/** The primary of the newest term; null while there is none. */
export function newestPrimary(world: SeenWorld): { id: string; disk: ReplicaDisk } | null {
  let found: { id: string; disk: ReplicaDisk } | null = null;
  for (const node of world.nodes) {
    const replica = stateOf(node, REPLICA) ?? stateOf(node, REGION);
    if (replica?.role !== 'primary') continue;
    const disk = replica.durable;
    if (found === null || disk.term > found.disk.term) found = { id: node.id, disk };
  }
  return found;
}

/** The term and the log index of a write that a primary acknowledges; null for any other message. */
export function acknowledgement(
  world: SeenWorld,
  { subject }: Readonly<TraceEntry>,
): { id: string; term: number; index: number } | null {
  const { role, type, status, body, link } = subject as Sent<ReplicationMessages>;
  if (role !== 'reply' || type !== 'write' || status === null || !isGood(status)) return null;
  const sender = world.nodes[world.links[link].from];
  if (copyOn(sender) === null || body === null || !('index' in body)) return null;
  return { id: sender.id, term: body.term, index: body.index };
}

/** The writes of all regions that lost to a later timestamp. */
export function droppedWrites(nodes: readonly SeenNode[]): number {
  return nodes.reduce((sum, node) => sum + (diskOf(node, REGION)?.dropped ?? 0), 0);
}
