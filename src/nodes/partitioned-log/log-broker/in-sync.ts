/**
 * A broker as the leader of a topic partition: the followers that are in sync, and the requests to the controller.
 */
import { US_PER_MS } from '../../../kernel/index';
import {
  countedBy,
  mayJoin,
  startOfEpoch,
  type TopicPartition,
} from '../../../patterns/partitioned-log/index';
import type { InSyncBody } from '../messages';
import { partitionOf, PEER, type Asked, type BrokerContext, type BrokerState, type Follower } from './state';

/** A follower's request for the next records shows which records it has. */
export function noteFollower(
  ctx: BrokerContext,
  state: BrokerState,
  place: number,
  id: string,
  end: number,
): void {
  const { followers } = state.replicas[place];
  const { logs, marks } = state.durable;
  const log = logs[place];
  const nowUs = ctx.clockUs();
  const known = followers.get(id);
  const follower: Follower = known ?? { end, caughtUpAtUs: -Infinity, askedAtUs: nowUs, endThen: log.end };
  if (end >= log.end) follower.caughtUpAtUs = nowUs;
  else if (end >= follower.endThen) follower.caughtUpAtUs = follower.askedAtUs;
  follower.end = end;
  follower.askedAtUs = nowUs;
  follower.endThen = log.end;
  if (!known) followers.set(id, follower);
  const partition = partitionOf(state, place);
  if (partition === null || partition.inSync.includes(id)) return;
  if (mayJoin(end, marks[place], startOfEpoch(log, partition.epoch)))
    askInSync(ctx, state, place, partition, [...partition.inSync, id]);
}

/**
 * Removes followers that have been behind for too long from the in-sync replicas. Requests without an answer are
 * repeated.
 */
export function checkFollowers(ctx: BrokerContext, state: BrokerState, place: number): void {
  const partition = partitionOf(state, place);
  if (partition?.leader !== ctx.id) return;
  const { followers } = state.replicas[place];
  const { inSync: asked } = askedIn(state, place, partition);
  const latestUs = ctx.clockUs() - ctx.params.replicaLagMs * US_PER_MS;
  const stay = countedBy(partition, asked).filter(
    (id) => id === ctx.id || (followers.get(id)?.caughtUpAtUs ?? -Infinity) >= latestUs,
  );
  if (stay.length < partition.inSync.length || asked.length > 0)
    askInSync(ctx, state, place, partition, stay);
}

/** The requests of this leader in its epoch that have no answer. */
function askedIn({ durable }: BrokerState, place: number, { epoch }: TopicPartition): Asked {
  const asked = durable.asked[place];
  return asked.epoch === epoch ? asked : { epoch, inSync: [], again: 0 };
}

/** The replicas that the high watermark waits for. */
export function countedIn(state: BrokerState, place: number, partition: TopicPartition): readonly string[] {
  return countedBy(partition, askedIn(state, place, partition).inSync);
}

/** Only the controller can change the in-sync replicas. It may have done so before its answer arrives. */
function askInSync(
  ctx: BrokerContext,
  state: BrokerState,
  place: number,
  partition: TopicPartition,
  inSync: readonly string[],
): void {
  const replica = state.replicas[place];
  if (replica.asking) return;
  replica.asking = true;
  const { epoch } = partition;
  const before = askedIn(state, place, partition);
  const again = before.again + (before.inSync.length > 0 ? 1 : 0);
  state.durable.asked[place] = { epoch, inSync: [...new Set([...before.inSync, ...inSync])], again };
  const body: InSyncBody = { partition: place, epoch, inSync, ...(again > 0 ? { again } : {}) };
  ctx.call(ctx.params.controller, 'inSync', body, {
    policies: PEER,
    control: true,
    data: { asked: place },
  });
}

/** The controller has answered, or has not answered in time. */
export function noteAsked(state: BrokerState, place: number, isAnswered: boolean): void {
  state.replicas[place].asking = false;
  const { asked } = state.durable;
  if (isAnswered) asked[place] = { ...asked[place], inSync: [] };
}
