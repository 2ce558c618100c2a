/** The messages between the nodes of a quorum store and their clients. */
import type { Asked } from '../../kernel/index';
import type { Digests } from '../../patterns/merkle/index';
import type { Report } from '../../patterns/partition-detector/index';
import type { Clock, Version } from '../../patterns/quorum/index';

/** A client asks a coordinator. */
export type ClientMessages = {
  read: { question: ClientBody; answer: ClientAnswer };
  write: { question: ClientBody; answer: ClientAnswer };
  delete: { question: ClientBody; answer: ClientAnswer };
};

export type QuorumMessages = ClientMessages & {
  // A coordinator sends a question or data to a replica.
  get: { question: ReplicaBody; answer: ClientAnswer };
  put: { question: ReplicaBody; answer: null };
  repair: { question: ReplicaBody; answer: null };
  /** A node sends its hints to their replica. */
  handOff: { question: { readonly entries: Entries }; answer: null };
  /** Two nodes compare their Merkle trees, and exchange the data that differ. */
  compare: { question: Digests; answer: { readonly differ: readonly number[] } };
  exchange: {
    question: { readonly leaves: readonly number[]; readonly entries: Entries };
    answer: { readonly entries: Entries };
  };
  /** A node reports which nodes it hears. */
  beat: { note: { readonly reports: readonly Report[] } };
};

export type ClientRequest = Asked<ClientMessages>;

/** A request whose answer waits until data are on the disk. */
export type CopyRequest = Asked<QuorumMessages, 'put' | 'repair' | 'handOff'>;

/** Keys with their versions, as messages carry them. */
export type Entries = readonly (readonly [key: number, versions: readonly Version[]])[];

/** The question of a client to a coordinator. */
export type ClientBody = {
  readonly key: number;
  /** Only plain clients send it. */
  readonly op?: 'read' | 'write';
  /** The value of a write, or the name of a delete. All of them are different. */
  readonly value?: number;
  /** The versions of the key that the writer has seen. */
  readonly context?: Clock;
  /** A read must include these versions, or newer ones. */
  readonly atLeast?: readonly Version[];
};

/** The answer of a coordinator: the versions of the key, or the new version. */
export type ClientAnswer = {
  readonly versions: readonly Version[];
  /** For plain clients: the newest of the versions, as other stores answer. */
  readonly value?: number;
  readonly version?: number;
  /** The answer comes from a side of a partition that may have missed writes. */
  readonly maybeOld?: true;
  /** For an empty answer: deletes of the key whose tombstones were removed. Only for statistics. */
  readonly forgotten?: readonly Version[];
};

/** The question of a coordinator to a replica. */
export type ReplicaBody = {
  readonly key: number;
  readonly versions: readonly Version[];
  /** The replica that the copy is for. It differs from the receiver when that one is a stand-in. */
  readonly owner: string;
  /** The true time of sending, only for statistics. */
  readonly sentUs: number;
};
