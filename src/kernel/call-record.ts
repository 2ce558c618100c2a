/** The record of a call and its attempts, as a node keeps it. */
import type { NodeId, Sizes, Status } from './message';
import { copyPlain, type Plain, type Shared } from './plain';
import { NO_EVENT, type EventHandle } from './queue';

/**
 * The body of a call's request and the data that the caller attached. Never changes; the messages of the call share the
 * body.
 */
export interface Asked extends Shared {
  readonly body: Plain;
  readonly data: Plain;
  /** Nodes that could answer as well: further attempts go to them in turn. */
  readonly elsewhere: readonly NodeId[];
  /** The call names a group with several members. */
  readonly isToGroup: boolean;
  readonly sizes: Sizes | undefined;
}

/** A call. `data` and `answer` are set only while its end is reported. */
export interface Call {
  /** 0 after the call has ended. */
  id: number;
  to: NodeId;
  type: string;
  asked: Asked;
  data: Plain;
  startedAtUs: number;
  /** The deadline of the call, and that of the request it serves; Infinity for no limit. */
  endsByUs: number;
  servedByUs: number;
  slot: number;
  toIndex: number;
  /** The number of calls from the source of the request up to this one. */
  hops: number;
  bytes: number;
  request: number;
  /** Key of its policies; empty for none. */
  key: string;
  control: boolean;
  status: Status;
  answer: Plain;
  by: string;
  attempts: number;
  /** Attempts not yet ended; unused without policies. */
  open: Attempt[];
  /** The event of the next attempt, after a failure or because a policy delays it. */
  next: EventHandle;
}

export interface Attempt {
  number: number;
  atUs: number;
  /** The innermost policy that let the attempt pass. */
  passed: Passed | null;
  giveUp: EventHandle;
  givenUpBy: string;
  hedge: EventHandle;
  /** The callee is told when the attempt is given up. */
  tellsCallee: boolean;
}

/** A policy that let an attempt pass, with its memo. A linked list, which attempts with equal memos share. */
export interface Passed extends Shared {
  readonly id: string;
  readonly memo: number;
  readonly outer: Passed | null;
}

/** The memo of a policy on an attempt; null when the policy did not let it pass. */
export function memoOf(attempt: Readonly<Pick<Attempt, 'passed'>>, policy: string): number | null {
  let { passed } = attempt;
  while (passed !== null && passed.id !== policy) passed = passed.outer;
  return passed && passed.memo;
}

/** The request of a call that has ended: it has no body and no data. */
export const NOTHING_ASKED: Asked = {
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
    asked: NOTHING_ASKED,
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
    asked: call.asked,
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

function copyAttempt({ number, atUs, passed, giveUp, givenUpBy, hedge, tellsCallee }: Attempt): Attempt {
  return { number, atUs, passed, giveUp, givenUpBy, hedge, tellsCallee };
}
