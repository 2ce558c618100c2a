import type { Plain, Shared } from './plain';

export type NodeId = string;

/**
 * The ways in which a request can end. They are counted at the node that received the request and, for logical
 * requests, at their source. `degraded` is a good end: an answer from a fallback. `lost`: the node died while it had
 * the request.
 */
export const STATUSES = [
  'completed',
  'degraded',
  'failed',
  'rejected',
  'timedOut',
  'cancelled',
  'dropped',
  'lost',
] as const;
export type Status = (typeof STATUSES)[number];

/** Place of a status in `STATUSES`, for counters and hashes. */
export const STATUS_INDEX = Object.fromEntries(STATUSES.map((status, index) => [status, index])) as Record<
  Status,
  number
>;

export type Good = 'completed' | 'degraded';

/** A good end: an answer of the service or of a fallback. */
export function isGood(status: Status): boolean {
  return status === 'completed' || status === 'degraded';
}

/** Type of the note with which a caller reports that it has given an attempt up. */
export const CANCEL = 'cancel';

/** A packet on a link. Never changes after it was sent; checkpoints share it. */
export type Message<T extends string = string, B = Plain> = Shared & {
  /** The number of the message on its link, from 1: `lb->s1#17`. */
  readonly number: number;
  readonly link: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The type of the message in its protocol: `request`, `probe`, `read`… A reply repeats the type of its request. */
  readonly type: T;
  /** `control`: a request that is no traffic, such as a health probe, and is not counted. */
  readonly role: 'request' | 'control' | 'reply' | 'note';
  /** The end of the request, on a reply; null on other messages. */
  readonly status: Status | null;
  readonly body: B;
  /**
   * The number of the call. On a request and its cancellation it is a call of the sender, on a reply a call of the
   * receiver; 0 on a note.
   */
  readonly call: number;
  /** The slot in which the caller keeps the record of the call. */
  readonly callSlot: number;
  readonly attempt: number;
  /** Number of the logical request it serves, 0 for none. */
  readonly request: number;
  /** On a request, the number of calls from its source up to this one; 0 on other messages. */
  readonly hops: number;
  readonly sentAtUs: number;
  /** The true time at which the sender gives the attempt up. 0 means never; all messages except requests have 0. */
  readonly deadlineUs: number;
  readonly bytes: number;
  readonly sizes?: Sizes;
  /**
   * On the failed reply that the machine of a killed process sends. After `reset` the request may have had its effect;
   * after `refused` it has had none.
   */
  readonly connection?: 'reset' | 'refused';
};

/** [K-N12] The bytes of a `write`, and of the good answer to a `read`, on the whole way of a request. */
export type Sizes = { readonly write?: number; readonly read?: number };

/** The name and data that a timer or a piece of work was set with. Never changes. */
export type Named = Shared & {
  readonly name: string;
  readonly nameHash: number;
  readonly data: Plain;
};
export type Timer = Named;
export type Work = Named;

/** The end of a call, as the caller receives it. The handler must read the record at once, because it is reused. */
export interface CallEnd {
  readonly to: NodeId;
  readonly type: string;
  /** The data that the caller attached to the call. */
  readonly data: Plain;
  readonly status: Status;
  /** The answer, or null. */
  readonly answer: Plain;
  /**
   * The policy that refused or gave up, such as `circuit-breaker`; `reset` or `refused` when the process of the callee
   * is killed; empty when the answer came from the callee.
   */
  readonly by: string;
  readonly attempts: number;
  readonly startedAtUs: number;
}

/** The call has failed because the process of the callee is killed. */
export function isClosed({ by }: Pick<CallEnd, 'by'>): boolean {
  return by === 'reset' || by === 'refused';
}

/** The callee itself has said nothing: it was silent for too long, or its process is killed. */
export function isUnanswered(end: Pick<CallEnd, 'status' | 'by'>): boolean {
  return end.status === 'timedOut' || isClosed(end);
}

/**
 * The reason why a message did not arrive: its link was cut, its link lost it, the receiver was down or absent, or a
 * user dropped it.
 */
export type LossReason = 'cut' | 'down' | 'loss' | 'input';

/** A lost message, as it stands in the trace. */
export interface LostMessage {
  readonly message: Message;
  readonly why: LossReason;
}

type Answered<E extends { readonly answer: unknown }> = E extends { readonly status: Good }
  ? E & { readonly answer: NonNullable<E['answer']> }
  : never;

/** Tells whether a call ended well and with an answer. */
export function isAnswered<E extends Pick<CallEnd, 'status' | 'answer'>>(end: E): end is Answered<E> {
  return isGood(end.status) && end.answer !== null;
}
