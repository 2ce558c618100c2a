/** Messages between nodes, the statuses with which requests end, and the outcome of a call. */
import type { Plain, Shared } from '../plain';

export type NodeId = string;

/**
 * The ways in which a request can end. They are counted at the node that received the request and, for logical
 * (end-to-end) requests, at their source. `degraded` is a success with a response from a fallback. `lost`: the node
 * died while it held the request.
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

/** Index of a status in `STATUSES`, for counters and hashes. */
export const STATUS_INDEX = Object.fromEntries(STATUSES.map((status, index) => [status, index])) as Record<
  Status,
  number
>;

export type Good = 'completed' | 'degraded';

/** Tells whether a status is a success, from the service itself or from a fallback. */
export function isGood(status: Status): boolean {
  return status === 'completed' || status === 'degraded';
}

/** Type of the one-way message with which a caller cancels an attempt. */
export const CANCEL = 'cancel';

/** A packet on a link. Never changes after it was sent; checkpoints share it. */
export type Message<T extends string = string, B = Plain> = Shared & {
  /** The number of the message on its link, from 1: `lb->s1#17`. */
  readonly number: number;
  readonly link: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Its type in the protocol: `request`, `probe`, `read`… A response repeats the type of its request. */
  readonly type: T;
  /** `control`: a request that is not counted as traffic, such as a health check. `note`: a one-way message. */
  readonly role: 'request' | 'control' | 'reply' | 'note';
  /** How the request ended, on a response; null on other messages. */
  readonly status: Status | null;
  readonly body: B;
  /**
   * The id of the call: the sender's call on a request or cancellation, the receiver's on a response. 0 on other
   * one-way messages.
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
  /** The simulation time at which the attempt times out at the sender. 0 means never; only requests have a deadline. */
  readonly deadlineUs: number;
  readonly bytes: number;
  readonly sizes?: Sizes;
  /**
   * Set on the error response from the machine of a killed process. After `reset` the request may have taken effect;
   * after `refused` it has not.
   */
  readonly connection?: 'reset' | 'refused';
};

/** [K-N12] The size in bytes of a `write`, and of a successful response to a `read`, on every hop of a request. */
export type Sizes = { readonly write?: number; readonly read?: number };

/** The name and data that a timer or a piece of work was set with. Never changes. */
export type Named = Shared & {
  readonly name: string;
  readonly nameHash: number;
  readonly data: Plain;
};
export type Timer = Named;
export type Work = Named;

/** The outcome of a call, as `onOutcome` receives it. The handler must not keep the record, because it is reused. */
export interface CallEnd {
  readonly to: NodeId;
  readonly type: string;
  /** The data that the caller attached to the call. */
  readonly data: Plain;
  readonly status: Status;
  /** The response body, or null. */
  readonly answer: Plain;
  /**
   * What ended the call: the policy that rejected it or timed it out, such as `circuit-breaker`; `reset` or `refused`
   * when the callee's process is killed; `cancel` when the request that it serves was cancelled; empty when the callee responded.
   */
  readonly by: string;
  readonly attempts: number;
  readonly startedAtUs: number;
}

/** Tells whether the call failed because the callee's process is killed. */
export function isConnectionError({ by }: Pick<CallEnd, 'by'>): boolean {
  return by === 'reset' || by === 'refused';
}

/** [K-C18] Tells whether a call has ended because the request that it serves was cancelled. */
export function isCancelledByCaller(end: Pick<CallEnd, 'by'>): boolean {
  return end.by === CANCEL;
}

/** Tells whether the callee did not respond: the call timed out, or the callee's process is killed. */
export function isUnanswered(end: Pick<CallEnd, 'status' | 'by'>): boolean {
  return end.status === 'timedOut' || isConnectionError(end);
}

/**
 * The reason why a message did not arrive: its link was cut, its link lost it, the receiver was down or absent, or a
 * user dropped it.
 */
export type LossReason = 'cut' | 'down' | 'loss' | 'input';

/** The subject of a `drop` entry in the trace. */
export interface LostMessage {
  readonly message: Message;
  readonly why: LossReason;
}

type Answered<E extends { readonly answer: unknown }> = E extends { readonly status: Good }
  ? E & { readonly answer: NonNullable<E['answer']> }
  : never;

/** Tells whether a call succeeded and has a response body. */
export function isAnswered<E extends Pick<CallEnd, 'status' | 'answer'>>(end: E): end is Answered<E> {
  return isGood(end.status) && end.answer !== null;
}
