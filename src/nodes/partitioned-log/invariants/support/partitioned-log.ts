/** Read access to the nodes of a partitioned log, for its invariants. */
import { diskOf as onDisk, stateOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import {
  createPartitionLog,
  type ConsumerGroup,
  type PartitionLog,
} from '../../../../patterns/partitioned-log/index';
import {
  GROUP_COORDINATOR,
  LOG_BROKER,
  LOG_CONSUMER,
  LOG_CONTROLLER,
  LOG_PRODUCER,
  RESULTS,
} from '../../kinds';
import type { BrokerState } from '../../log-broker/index';
import type { LogConsumerState } from '../../log-consumer/index';
import type { ControllerState } from '../../log-controller/state';
import type { ProducerState } from '../../log-producer/index';
import type { ResultsState } from '../../results/state';

/** The disk of a broker, up or down; null for any other node. */
export function diskOf(node: SeenNode): BrokerState['durable'] | null {
  return onDisk(node, LOG_BROKER);
}

export function isBrokerOrController({ kind }: SeenNode): boolean {
  return kind === LOG_BROKER || kind === LOG_CONTROLLER;
}

/** The data on the disk of the controller; null when there is no controller. */
function controllerOf({ nodes }: SeenWorld): ControllerState['durable'] | null {
  for (const node of nodes) {
    const controller = onDisk(node, LOG_CONTROLLER);
    if (controller !== null) return controller;
  }
  return null;
}

/** The group as its coordinator has stored it. */
export function groupOf(node: SeenNode): ConsumerGroup | null {
  return onDisk(node, GROUP_COORDINATOR)?.group ?? null;
}

/** Tells whether a node is the results, where work takes effect. */
export function isResults({ kind }: SeenNode): boolean {
  return kind === RESULTS;
}

export function resultsOf({ nodes }: SeenWorld): ResultsState['durable'] | null {
  for (const node of nodes) {
    const results = onDisk(node, RESULTS);
    if (results !== null) return results;
  }
  return null;
}

export function producerOf(node: SeenNode): ProducerState | null {
  return stateOf(node, LOG_PRODUCER);
}

export function consumerOf(node: SeenNode): LogConsumerState | null {
  return stateOf(node, LOG_CONSUMER);
}

/**
 * The log that counts for each topic partition. It is that of the leader. An in-sync replica replaces it while there
 * is no leader, or while the leader's disk is lost and the controller does not know it. A broker that does not know
 * the partition yet has an empty log.
 */
export function truthsOf(world: SeenWorld): PartitionLog[] {
  const controller = controllerOf(world);
  if (controller === null) return [];
  const disks = new Map(world.nodes.map((node) => [node.id, diskOf(node)]));
  const isKept = (id: string): boolean =>
    (disks.get(id)?.newAtUs ?? Infinity) <= (controller.disks.get(id) ?? 0);
  return controller.map.partitions.map(({ leader, inSync }, place) => {
    const id = leader !== '' && isKept(leader) ? leader : (inSync.find(isKept) ?? (leader || inSync[0]));
    const logs: readonly (PartitionLog | undefined)[] = disks.get(id)?.logs ?? [];
    return logs[place] ?? createPartitionLog();
  });
}
