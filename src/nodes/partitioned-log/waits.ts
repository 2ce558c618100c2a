/** Why records cannot be written, or are not consumed. */
import { diskOf } from '../../kernel/index';
import type { Wait, WaitContext } from '../display/index';
import { listed } from '../wording/phrases';
import { describeAbsent, waitForAbsent, type Surroundings } from '../display/waits';
import type { CoordinatorContext, CoordinatorState } from './group-coordinator/state';
import { LOG_CONTROLLER } from './kinds';
import type { BrokerContext, BrokerState } from './log-broker/state';

/** Null while every partition has a leader that the controller reaches. */
export function waitForLeaders(context: Surroundings, id: string, of: Wait['of']): Wait | null {
  const controller = context.nodes.find((node) => node.id === id);
  const partitions = (controller && diskOf(controller, LOG_CONTROLLER)?.map.partitions) ?? [];
  const leaderless = partitions.flatMap(({ leader }, index) => (leader === '' ? `p${index}` : []));
  if (leaderless.length > 0) {
    const names = leaderless.length > 3 ? 'several partitions' : listed(leaderless);
    return { reason: 'noInSyncReplica', of, says: `no in-sync replica is left to lead ${names}` };
  }
  const leaders = partitions.map(({ leader }) => leader);
  const wait = waitForAbsent(
    context,
    leaders,
    { reason: 'leaderAbsent', of, says: 'partitions wait for a new leader in place of' },
    id,
  );
  if (!wait || (controller?.up && controller.pauses === 0)) return wait;
  return {
    reason: 'controllerAbsent',
    of,
    says: `partitions get no new leader without ${describeAbsent(context, [id])}`,
  };
}

export function whyBrokerWaits(context: WaitContext<BrokerState, BrokerContext['params']>): Wait | null {
  const { me, state, params, lately } = context;
  const led = (state.map?.partitions ?? []).flatMap((one, index) =>
    one.leader === me.id ? { ...one, index } : [],
  );
  if (lately('refusedTooFew') > 0 && led.some(({ inSync }) => inSync.length < params.minInSync))
    return {
      reason: 'tooFewInSync',
      of: 'requests',
      says: `{${me.id}} rejects records, because fewer than ${params.minInSync} replicas are in sync (minInSync)`,
    };
  const awaited = led.flatMap(({ inSync, index }) =>
    state.replicas[index].unanswered.length > 0 ? inSync : [],
  );
  const says = `records at {${me.id}} wait for an ack from`;
  return (
    waitForAbsent(context, awaited, { reason: 'inSyncReplicaAbsent', of: 'requests', says }) ??
    waitForLeaders(context, params.controller, 'requests')
  );
}

export function whyGroupLags(
  context: WaitContext<CoordinatorState, CoordinatorContext['params']>,
): Wait | null {
  const { me, state, params, nodes, members, reaches } = context;
  const [{ group }, of] = [state.durable, { metric: 'lag' }];
  if (!group) return null;
  if (!members(params.consumers).some((id) => reaches(id)))
    return { reason: 'noConsumer', of, says: `records pile up, because {${me.id}} reaches no consumer` };
  const restarted = group.abandoned.at(0)?.id;
  if (restarted !== undefined)
    return {
      reason: 'oldSession',
      of,
      says: `{${restarted}} has restarted as a new member, and the rebalance waits for its old session to end`,
    };
  const says = 'until a rebalance, nobody reads the partitions of';
  const unread = waitForAbsent(context, group.owners, { reason: 'ownerAbsent', of, says });
  if (unread) return unread;
  if (group.joining && !state.opening && params.rebalance !== 'cooperative')
    return { reason: 'rebalancing', of, says: 'all consumers stop reading until the rebalance is complete' };
  for (const { id, params: own } of nodes.filter((node) => group.owners.includes(node.id))) {
    const stuck = { reason: 'resultsAbsent', of, says: `{${id}} cannot finish its records without` };
    const wait = waitForAbsent(context, [String(own.results)], stuck, id);
    if (wait) return wait;
  }
  return waitForLeaders(context, params.controller, of);
}
