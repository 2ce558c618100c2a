/** The records in which a node tracks its outgoing calls (RPCs) and their attempts. The logic is in `calls.ts`. */
import type { NodeId, Sizes, Status } from '../network/message';
import { copyPlain, type Plain, type Shared } from '../plain';
import { NO_EVENT, type EventHandle } from '../events/queue';

/** The immutable part of a call: the request body, which all its messages share, and the caller's own `data`. */
export interface CallPayload extends Shared {
  readonly body: Plain;
  readonly data: Plain;
  /** Alternative targets: later attempts go to them in turn. */
  readonly elsewhere: readonly NodeId[];
  /** The call names a group with several members. */
  readonly isToGroup: boolean;
  readonly sizes: Sizes | undefined;
}

/** One outgoing call. `data` and `answer` (the response body) are set only while its outcome is reported. */
export interface Call {
  /** 0 after the call has ended. */
  id: number;
  to: NodeId;
  type: string;
  payload: CallPayload;
  data: Plain;
  startedAtUs: number;
  /** The deadline of the call, and that of the incoming request that it serves; Infinity for none. */
  endsByUs: number;
  /** The deadline of the incoming request that the call serves; Infinity for none. */
  servedByUs: number;
  /** Index of this record in `SimNode.calls`. */
  slot: number;
  toIndex: number;
  /** The number of calls from the source of the request up to this one. */
  hops: number;
  bytes: number;
  /** Number of the logical (end-to-end) request that it serves; 0 for none. */
  request: number;
  /** The key under which the node has declared the call's policies; empty for none. */
  key: string;
  /** Control traffic, such as a health check, which is not counted as a request. */
  control: boolean;
  status: Status;
  /** The response body. */
  answer: Plain;
  /** What ended the call: see `CallEnd.by`. */
  by: string;
  attempts: number;
  /** Attempts not yet ended; unused without policies. */
  open: Attempt[];
  /** The pending event that starts the next attempt: a retry, or the end of a wait that a policy imposed. */
  next: EventHandle;
}

export interface Attempt {
  number: number;
  atUs: number;
  /** The innermost policy that let the attempt pass. */
  passed: PassedPolicy | null;
  /** The pending event that ends the attempt (a timeout or a rejection), and the policy that set the timeout. */
  giveUp: EventHandle;
  /** The id of the policy that set the timeout. */
  givenUpBy: string;
  /** The pending event that starts a hedged attempt. */
  hedge: EventHandle;
  /** The callee gets a cancellation message when the attempt times out or is cancelled. */
  tellsCallee: boolean;
  /** False while it waits for its rejection. */
  isSent: boolean;
}

/**
 * A policy that let an attempt pass, with the number (`memo`) that it wants back when the attempt ends. A linked list
 * from the innermost policy outwards, which attempts with equal memos share.
 */
export interface PassedPolicy extends Shared {
  readonly id: string;
  readonly memo: number;
  readonly outer: PassedPolicy | null;
}

/** The memo that a policy attached to an attempt; null when the policy did not let it pass. */
export function memoOf(attempt: Readonly<Pick<Attempt, 'passed'>>, policy: string): number | null {
  let { passed } = attempt;
  while (passed !== null && passed.id !== policy) passed = passed.outer;
  return passed && passed.memo;
}

/** The payload of a call record that is not in use. */
export const EMPTY_PAYLOAD: CallPayload = {
  $shared: true,
  body: null,
  data: null,
  elsewhere: [],
  isToGroup: false,
  sizes: undefined,
};

/** A call record that has not been used yet. */
export function createCall(slot: number): Call {
  return {
    id: 0,
    to: '',
    type: '',
    payload: EMPTY_PAYLOAD,
    data: null,
    startedAtUs: 0,
    endsByUs: Infinity,
    servedByUs: Infinity,
    slot,
    toIndex: 0,
    hops: 0,
    bytes: 0,
    request: 0,
    key: '',
    control: false,
    status: 'completed',
    answer: null,
    by: '',
    attempts: 0,
    open: [],
    next: NO_EVENT,
  };
}

export function copyCall(call: Call): Call {
  return {
    id: call.id,
    to: call.to,
    type: call.type,
    payload: call.payload,
    data: copyPlain(call.data),
    startedAtUs: call.startedAtUs,
    endsByUs: call.endsByUs,
    servedByUs: call.servedByUs,
    slot: call.slot,
    toIndex: call.toIndex,
    hops: call.hops,
    bytes: call.bytes,
    request: call.request,
    key: call.key,
    control: call.control,
    status: call.status,
    answer: copyPlain(call.answer),
    by: call.by,
    attempts: call.attempts,
    open: call.open.map(copyAttempt),
    next: call.next,
  };
}

function copyAttempt({
  number,
  atUs,
  passed,
  giveUp,
  givenUpBy,
  hedge,
  tellsCallee,
  isSent,
}: Attempt): Attempt {
  return { number, atUs, passed, giveUp, givenUpBy, hedge, tellsCallee, isSent };
}
