/** The messages between the nodes of a partitioned log. */
import type { Asked, ReceivedNote } from '../../kernel/index';
import type { ClusterMap, RecordBatch, StoredBatch } from '../../patterns/partitioned-log/index';

export type LogMessages = {
  // To brokers. A producer that wants no answer sends its records as a note.
  produce: { question: ProduceBody; answer: null; refusal: Refusal; note: ProduceBody };
  fetch: { question: FetchBody; answer: FetchAnswer; refusal: Refusal };
  /** The leaders of all topic partitions. A client asks any broker, and the controller informs all of them. */
  map: { question: null; answer: ClusterMap; note: ClusterMap };
  // To the controller. It answers a heartbeat with the map when the broker has an older one.
  alive: { question: AliveBody; answer: ClusterMap | null };
  inSync: { question: InSyncBody; answer: ClusterMap };
  /** Asks for the end offset of each topic partition. */
  ends: { question: null; answer: readonly number[] };
  // To the coordinator of a consumer group.
  join: { question: JoinBody; answer: JoinAnswer };
  beat: { question: BeatBody; answer: BeatAnswer };
  commit: { question: CommitBody; answer: null };
  leave: { note: null };
  /** To the results: the finished work of a consumer. */
  effect: { question: EffectBody; answer: null };
};

export type ProduceMessage = Asked<LogMessages, 'produce'> | ReceivedNote<LogMessages, 'produce'>;
export type FetchRequest = Asked<LogMessages, 'fetch'>;

/**
 * The time at which a producer counts its records as written: at once, when the leader has them, or when all in-sync
 * replicas have them.
 */
export type Acks = 'none' | 'leader' | 'all';

export type ProduceBody = {
  readonly partition: number;
  readonly acks: Acks;
  readonly records: RecordBatch;
};

export type FetchBody = {
  readonly partition: number;
  readonly from: number;
  readonly records: number;
  /** True for a request of a follower, false for one of a consumer. */
  readonly copies: boolean;
  /** Epoch of the previous record, which the leader needs to compare the logs; −1 for none. */
  readonly lastEpoch: number;
  /** The epoch in which the follower sees this broker as leader; left out when it is clear without it. */
  readonly epoch?: number;
};

export type FetchAnswer = {
  readonly batches: readonly StoredBatch[];
  /** The offset up to which consumers may read, and the end of the leader's log. */
  readonly mark: number;
  readonly end: number;
  /** The point where the logs differ. The follower must remove everything after it. */
  readonly parts: { readonly epoch: number; readonly end: number } | null;
};

/** The reason of a broker's refusal, and the map that it knows. */
export type Refusal = {
  readonly why: 'notLeader' | 'tooFewInSync' | 'gap' | 'outOfRange';
  readonly map: ClusterMap | null;
  readonly start: number;
  readonly end: number;
};

/**
 * A heartbeat of a broker to its controller, with the version of its map and the end offsets of the logs that it
 * leads; −1 for others.
 */
export type AliveBody = {
  readonly version: number;
  readonly ends: readonly number[];
  /**
   * The time at which the disk was new, by which the controller recognises a replaced disk. Left out for the original
   * disk.
   */
  readonly newAtUs?: number;
};

/** A leader asks for a change of the in-sync replicas. */
export type InSyncBody = {
  readonly partition: number;
  readonly epoch: number;
  readonly inSync: readonly string[];
  /** Number of repetitions in this epoch; left out in the first request. */
  readonly again?: number;
};

export type JoinBody = {
  /** Topic partitions that the member has and would like to keep. */
  readonly owned: readonly number[];
  /** Tells the processes of one consumer apart. Left out by a process that started with the run. */
  readonly startedAtUs?: number;
};

/**
 * A member’s part of a generation. For each topic partition it has the offset from which reading continues, −1
 * without a commit.
 */
export type JoinAnswer = {
  readonly generation: number;
  readonly owned: readonly { readonly partition: number; readonly offset: number }[];
};

export type BeatBody = {
  readonly generation: number;
};

/**
 * `join`: join again, and continue to read until then. `giveUp`: give up all partitions and join again. `unknown`:
 * the node is no longer a member and has no partitions.
 */
export type BeatAnswer = 'fine' | 'join' | 'giveUp' | 'unknown';

export type CommitBody = {
  /** Number of this commit at the member, so that an older commit never replaces a newer one. */
  readonly nth: number;
  readonly generation: number;
  readonly offsets: readonly { readonly partition: number; readonly offset: number }[];
};

/** Records of one partition, from one offset to another, that take effect together. */
export type EffectBody = {
  readonly partition: number;
  readonly from: number;
  readonly to: number;
  readonly batches: readonly StoredBatch[];
};
