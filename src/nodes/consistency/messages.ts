/** The messages between replicas that accept writes themselves, and their clients. */
import type { Asked, ProbeAnswer } from '../../kernel/index';
import type { Place, VersionVector, Write } from '../../patterns/consistency/index';

export type ClientMessages = {
  read: { question: ReplicaAsk; answer: ReplicaAnswer };
  write: { question: ReplicaAsk; answer: ReplicaAnswer };
};

export type RoamingMessages = ClientMessages & { probe: { question: null; answer: ProbeAnswer } };

export type ConsistencyMessages = ClientMessages & {
  /** A replica asks another one for the writes that it does not have. */
  pull: { question: { readonly heard: VersionVector }; answer: { readonly writes: readonly Write[] } };
};

export type ClientRequest = Asked<ClientMessages>;

/** The question of a client. */
export type ReplicaAsk = {
  readonly key: number;
  /** The value of a write. All writes have different values. */
  readonly value?: number;
  /** The writes that a replica must have before it serves the request or applies the write. */
  readonly needs: VersionVector;
  /** A read must include all writes that are older than this time. */
  readonly withinUs?: number;
};

/** The answer of a replica: the value of the key or the write, and the writes of each site that the replica has. */
export type ReplicaAnswer = {
  readonly value: number | null;
  readonly place: Place | null;
  readonly had: VersionVector;
};
