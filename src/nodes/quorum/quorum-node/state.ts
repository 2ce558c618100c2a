/** The state of a node of a quorum store. */
import { NO_EVENT, type Context, type EventHandle, type ParamsOf, type Shared } from '../../../kernel/index';
import type { Placement } from '../../../patterns/consistent-hashing/index';
import {
  createIssuer,
  createPreference,
  type Hints,
  type Issuer,
  quorumSize,
  preferenceOf,
  type Rule,
  type Store,
  type Tally,
  tombstonesIn,
  type Version,
} from '../../../patterns/quorum/index';
import type { Arrivals } from '../../../patterns/partitioned-log/index';
import type { Detector, Side } from '../../../patterns/partition-detector/index';
import type { ClientRequest, CopyRequest, Entries, QuorumMessages } from '../messages';
import type { quorumNodeParams } from './params';

export type QuorumContext = Context<typeof quorumNodeParams, QuorumMessages>;
export type QuorumParams = ParamsOf<typeof quorumNodeParams>;

/** The answer of a replica to a read. Its versions are replaced after a repair. */
export type ReadAnswer = {
  replica: string;
  versions: readonly Version[];
  forgotten: readonly Version[];
};

/** A request that this node coordinates. */
export type Operation = {
  id: number;
  message: ClientRequest;
  key: number;
  tally: Tally;
  /** Nodes to which requests were sent, in this order. */
  asked: string[];
  /** Number of open requests, including repairs. */
  outstanding: number;
  replied: boolean;
  /** For a write: the versions for the replicas. */
  sent: readonly Version[];
  /**
   * For a read: the answers of the replicas, the versions for the client, and the number of repairs that the answer
   * waits for.
   */
  answers: ReadAnswer[];
  told: readonly Version[];
  repairing: number;
};

/** Data that are being written to the disk, and the request that waits for them. */
export type DiskJob = {
  entries: Entries;
  /** The replica that the copies are for; empty for this node. */
  owner: string;
  /** The request to answer, or null. */
  message: CopyRequest | null;
  /** An own operation that waits for the disk, 0 for none. */
  operation: number;
  purpose: 'put' | 'repair' | 'quiet';
  sentUs: number;
};

/** The ring at the start. Nodes that join or leave later do not change the replicas of a key. */
export type Ring = Shared & {
  readonly members: readonly string[];
  readonly placement: Placement;
  /** The zone of each member, if the placement is zone-aware. */
  readonly zones?: readonly string[];
};

export type QuorumNodeState = {
  durable: {
    members: string[];
    store: Store;
    /** Versions that are kept for others. */
    hints: Hints;
    /** Removed tombstones. They have no effect and only show which values came back. */
    forgotten: Store;
    issuer: Issuer;
    /** For each client, the messages that have arrived. */
    heard: Map<string, Arrivals>;
    /** Number of conflicts that were found, and of those that were settled. */
    conflictsFound: number;
    conflictsSettled: number;
  };
  ring: Ring;
  operations: Map<number, Operation>;
  operationsMade: number;
  /** Nodes that did not answer, and the time until which they are avoided. */
  suspects: Map<string, number>;
  /** Nodes that have been silent since a time, and whether hints are still written for them. */
  silent: Map<string, { sinceUs: number; givenUp: boolean }>;
  disk: { queue: DiskJob[]; busy: boolean; startedUs: number };
  /** Replicas to which hints are being sent. */
  handingOver: string[];
  handOffTimer: EventHandle;
  compareTimer: EventHandle;
  /** The timer after which the oldest tombstone may be removed. */
  forgetTimer: EventHandle;
  tombstones: number;
  /** Number of versions beyond the first of each key. */
  siblings: number;
  /** The node's knowledge about a partition; null without detection. */
  split: Split | null;
  /** Keys whose siblings this node must settle, in the order of their detection. */
  conflicts: number[];
  settleTimer: EventHandle;
};

/** The node's own side of the network, as far as it knows. */
export type Split = {
  detector: Detector;
  side: string[];
  standing: Side;
  beatTimer: EventHandle;
};

export function emptyDisk(members: readonly string[]): QuorumNodeState['durable'] {
  return {
    members: [...members],
    store: new Map(),
    hints: new Map(),
    forgotten: new Map(),
    issuer: createIssuer(),
    heard: new Map(),
    conflictsFound: 0,
    conflictsSettled: 0,
  };
}

export function createNode(durable: QuorumNodeState['durable'], zones?: readonly string[]): QuorumNodeState {
  const members = [...durable.members];
  return {
    durable,
    ring: { $shared: true, members, placement: createPreference(members), ...(zones && { zones }) },
    operations: new Map(),
    operationsMade: 0,
    suspects: new Map(),
    silent: new Map(),
    disk: { queue: [], busy: false, startedUs: 0 },
    handingOver: [],
    handOffTimer: NO_EVENT,
    compareTimer: NO_EVENT,
    forgetTimer: NO_EVENT,
    ...countsOf(durable.store),
    split: null,
    conflicts: [],
    settleTimer: NO_EVENT,
  };
}

/** The counters for a disk. */
export function countsOf(store: Store): Pick<QuorumNodeState, 'siblings' | 'tombstones'> {
  const lists = [...store.values()];
  return {
    siblings: lists.reduce((sum, list) => sum + list.length - 1, 0),
    tombstones: lists.reduce((sum, list) => sum + tombstonesIn(list), 0),
  };
}

/** All nodes for a key in the order of the ring, its replicas first. */
export function nodesOf({ ring }: QuorumNodeState, key: number): string[] {
  return preferenceOf(ring.placement, key, ring.zones).map((place) => ring.members[place]);
}

/** The number of replicas of a key: N, or the number of nodes when there are fewer. */
export function replicaCount({ ring }: Pick<QuorumNodeState, 'ring'>, params: QuorumParams): number {
  return Math.min(params.replicas, ring.members.length);
}

export function replicasOf(state: QuorumNodeState, params: QuorumParams, key: number): string[] {
  return nodesOf(state, key).slice(0, replicaCount(state, params));
}

export function ruleOf({ conflicts, clocksOnly }: QuorumParams): Rule {
  return conflicts === 'vectorClocks' && clocksOnly ? 'clocksOnly' : conflicts;
}

/** The number of replicas that a read and a write wait for. */
export function needsOf(params: QuorumParams, replicas: number): { read: number; write: number } {
  return {
    read: quorumSize(params.readLevel, params.readCount, replicas),
    write: quorumSize(params.writeLevel, params.writeCount, replicas),
  };
}
