/** The messages between users, services, event stores, buses and read models. */
import type { Shared } from '../../kernel/index';
import type { Value } from '../../patterns/cqrs/index';
import type {
  AccountCommand,
  Append,
  Appended,
  ReadStream,
  Refusal,
  Snapshot,
  StoredEvent,
  StreamPart,
} from '../../patterns/event-sourcing/index';

/** The questions of users to services, projections and read models. */
export type UserMessages = {
  command: { question: CommandBody; answer: CommandAnswer };
  past: { question: PastBody; answer: PastAnswer };
  balance: { question: { readonly stream: string }; answer: BalanceAnswer };
  query: { question: Query; answer: QueryAnswer };
};

/** The messages to an event store. */
export type StoreMessages = {
  append: { question: Append; answer: Appended & { ok: true }; refusal: Appended & { ok: false } };
  read: { question: ReadStream; answer: StreamPart };
  readAll: { question: ReadAll; answer: AllPart };
  /** A snapshot for the store, without an answer. */
  snapshot: { note: SnapshotNote };
};

export type EventMessages = UserMessages &
  StoreMessages & {
    subscribe: { question: Subscribe; answer: null };
    // A bus delivers events, and a read model acknowledges those that it has saved.
    events: { note: Delivery };
    ack: { note: Ack };
  };

/** A command as a client sends it. */
export type CommandBody = AccountCommand & { readonly stream: string };

/** The answer to a command: its result, and the account after it. */
export type CommandAnswer = {
  readonly command: number;
  readonly stream: string;
  readonly accepted: boolean;
  readonly reason: '' | Refusal;
  readonly version: number;
  readonly balanceCents: number;
};

/** A question about the past: the balance at a version or a time. */
export type PastBody = {
  readonly stream: string;
  readonly upTo?: number;
  readonly atUs?: number;
};

export type PastAnswer = {
  readonly stream: string;
  readonly version: number;
  readonly balanceCents: number;
};

/** The question of `readAll`: the next events after a position, up to a limit. */
export type ReadAll = {
  readonly after: number;
  readonly max: number;
  /** The answer may wait for the next event when there is none. */
  readonly waits?: boolean;
};

/** The answer to `readAll`; `head` is the position of the newest event. */
export type AllPart = {
  readonly events: readonly StoredEvent[];
  readonly head: number;
};

export type SnapshotNote = {
  readonly stream: string;
  readonly snapshot: Snapshot;
};

/**
 * Asks for all events after a position. A higher round starts the subscription again; the same round changes nothing.
 */
export type Subscribe = {
  readonly after: number;
  readonly round: number;
};

/** Events that a bus delivers to a subscriber. */
export type Delivery = Shared & {
  readonly round: number;
  /** Position of the first event, with which the delivery is acknowledged. */
  readonly first: number;
  readonly events: readonly StoredEvent[];
  /** Position of the newest event in the log. */
  readonly newest: number;
};

/** Acknowledges a delivery that is saved. */
export type Ack = {
  readonly round: number;
  readonly first: number;
};

/** The answer to a question about a balance. */
export type BalanceAnswer = {
  readonly version: number;
  readonly balanceCents: number;
};

/** The question of a reader. */
export type Query = {
  readonly stream: string;
  /** The lowest version that the answer must include; 0 for any. */
  readonly atLeast: number;
};

export type QueryAnswer = Query & {
  readonly version: number;
  readonly value: Value;
};
