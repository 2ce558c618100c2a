/** What the narration says about partitions while a consumer, the coordinator or a broker is gone. */
import { diskOf, type SeenNode } from '../../kernel/index';
import type { DowntimeContext } from '../display/index';
import { ownedBy } from '../../patterns/partitioned-log/index';
import { counted, linked, listed } from '../wording/phrases';
import { GROUP_COORDINATOR, LOG_CONSUMER, LOG_CONTROLLER, RESULTS } from './kinds';

/** Consumers that commit before they process cannot go on without the coordinator. */
function commitFirst(nodes: readonly SeenNode[]): boolean {
  const consumers = nodes.filter(({ kind }) => kind === LOG_CONSUMER);
  return consumers.length > 0 && consumers.every(({ params }) => params.commits === 'before');
}

export function withoutCoordinator({ nodes }: DowntimeContext): string | null {
  return commitFirst(nodes) ? 'the consumers process no new records, because they must commit first' : null;
}

export function withoutConsumer({ gone, nodes, count }: DowntimeContext): string | null {
  const coordinator = nodes.find(({ id }) => id === gone.params.coordinator);
  const group = coordinator && diskOf(coordinator, GROUP_COORDINATOR)?.group;
  if (!group) return null;
  if (!coordinator.up)
    return `without {${coordinator.id}}, no partition is reassigned${commitFirst(nodes) ? ' and no new record is processed' : ''}`;
  if (group.members.length === 0) return null;
  // The partitions of a member that has left have no owner.
  const owned = ownedBy(group, group.joining ? '' : gone.id).map((partition) => `p${partition}`);
  const unread = owned.length > 0 ? `nobody reads ${listed(owned)}` : null;
  // A rebalance is too short for a sentence of its own while the run plays, which shows only the first.
  if (group.joining)
    return unread === null
      ? 'its heartbeats have stopped, so the partitions are reassigned'
      : `${unread}. The group has noticed that, and rebalances`;
  if (group.members.some(({ id }) => id === gone.id)) {
    const sec = String(Number(coordinator.params.sessionTimeoutMs) / 1000);
    return unread && `${unread}. The group notices that after ${sec} s without a heartbeat`;
  }
  const results = nodes.find(({ kind }) => kind === RESULTS);
  const repeats = results ? count(results, 'repeats') : 0;
  const skipped = results ? count(results, 'skipped') : 0;
  const tookOver = `all partitions were reassigned ${group.members.length > 1 ? 'among' : 'to'} ${linked(group.members.map(({ id }) => id))}`;
  if (skipped > 0) return `it had committed records before it processed them, and ${tookOver}`;
  if (repeats === 0) return `${tookOver}. Reading resumes from the last commits`;
  return `${tookOver}. ${counted(repeats, 'record was', 'records were')} processed twice, because {${gone.id}} had not committed its last reads`;
}

export function withoutBroker({ gone, nodes }: DowntimeContext): string | null {
  const controller = nodes.find(({ id }) => id === gone.params.controller);
  const partitions = (controller && diskOf(controller, LOG_CONTROLLER)?.map.partitions) ?? [];
  const led = partitions.flatMap(({ leader }, i) => (leader === gone.id ? [`p${i}`] : []));
  if (led.length > 0)
    return `nobody can write or read ${listed(led)}${controller?.up ? ' until another broker takes over' : ''}`;
  const heirs = partitions.filter(({ replicas }) => replicas[0] === gone.id).map(({ leader }) => leader);
  if (heirs.length === 0 || heirs.includes('')) return null;
  return `${linked([...new Set(heirs)])} had replicas of its partitions and took them over. Until then they were unavailable`;
}
