import type { Context } from '../../../kernel/index';
import {
  createPartitionLog,
  type ClusterMap,
  type PartitionLog,
  type TopicPartition,
} from '../../../patterns/partitioned-log/index';
import type { FetchRequest, LogMessages, ProduceMessage, Refusal } from '../messages';
import type { brokerParams } from './params';

export type BrokerContext = Context<typeof brokerParams, LogMessages>;

/** Key of the policies of its calls. */
export const PEER = 'peer';

/** A leader's knowledge about a follower. */
export type Follower = {
  end: number;
  /** The last time at which the follower had all records, by the leader’s clock. */
  caughtUpAtUs: number;
  /** The time of its last request, and the end of the log at that time. */
  askedAtUs: number;
  endThen: number;
};

/** The part of a replica's state that a crash loses. */
export type Replica = {
  followers: Map<string, Follower>;
  /** Producers that wait until all in-sync replicas have their records up to an offset. */
  unanswered: { upTo: number; message: ProduceMessage }[];
  /** Requests that wait for new records. */
  held: { sinceUs: number; message: FetchRequest }[];
  /** The open call to the leader for records; 0 for none. `writing`: fetched records are being written. */
  fetching: number;
  writing: boolean;
  /** The controller is being asked to change the in-sync replicas. */
  asking: boolean;
};

/** The requests of a leader to the controller, in one epoch. */
export type Asked = {
  readonly epoch: number;
  /** Replicas that may be in sync by now: all that were in requests without an answer. */
  readonly inSync: readonly string[];
  /** Number of repetitions. An older request that arrives late is ignored. */
  readonly again: number;
};

/**
 * The data on the disk: logs, high watermarks, the offsets up to which producers have answers, and open requests to
 * the controller. The controller may carry these out even after a crash.
 */
export type BrokerDisk = {
  /** The time at which the disk was new and empty; 0 for the original disk. */
  newAtUs: number;
  /** Version of the newest known map. After a crash an older map may still be in flight. */
  version: number;
  logs: PartitionLog[];
  marks: number[];
  acknowledged: number[];
  asked: Asked[];
};

export type BrokerState = {
  durable: BrokerDisk;
  map: ClusterMap | null;
  replicas: Replica[];
  note: string;
};

export function createState(durable: BrokerDisk): BrokerState {
  return { durable, map: null, replicas: durable.logs.map(createReplica), note: '' };
}

function createReplica(): Replica {
  return { followers: new Map(), unanswered: [], held: [], fetching: 0, writing: false, asking: false };
}

/** Adds empty logs for all topic partitions of a map. */
export function makeRoom({ durable, replicas }: BrokerState, partitions: number): void {
  while (durable.logs.length < partitions) {
    durable.logs.push(createPartitionLog());
    durable.marks.push(0);
    durable.acknowledged.push(0);
    durable.asked.push({ epoch: 0, inSync: [], again: 0 });
    replicas.push(createReplica());
  }
}

export function partitionOf({ map }: BrokerState, place: number): TopicPartition | null {
  return map?.partitions[place] ?? null;
}

/**
 * Tells whether a follower and the broker that it asks mean the same leadership. The first two epochs have different
 * leaders, so the receiver of the request distinguishes them.
 */
export function isSameEpoch(one: number, other: number): boolean {
  return Math.max(one, 2) === Math.max(other, 2);
}

export function leads(ctx: { readonly id: string }, state: BrokerState, place: number): boolean {
  return partitionOf(state, place)?.leader === ctx.id;
}

export function refuse(
  ctx: BrokerContext,
  state: BrokerState,
  message: ProduceMessage | FetchRequest,
  why: Refusal['why'],
): void {
  if (message.role === 'note') return;
  const { partition } = message.body;
  const log = state.durable.logs[partition] as PartitionLog | undefined;
  const refusal: Refusal = { why, map: state.map, start: log?.start ?? 0, end: log?.end ?? 0 };
  ctx.reply(message, 'rejected', refusal);
}
