/** What is known of the requests in flight. It is plain data, so that checkpoints can copy it. */
import type { LostMessage } from '../../../kernel/network/message';
import type { Wait } from '../../../nodes/display/index';
import type { Reason } from './reasons';

/** One attempt of a call for a request. The times are −1 until they have come. */
export interface Hop {
  from: number;
  to: number;
  call: number;
  attempt: number;
  /** The link on which its request or response is, or was last. */
  link: number;
  sentUs: number;
  arrivedUs: number;
  repliedUs: number;
  /** When the caller got the response or gave up. */
  endedUs: number;
  /** Why it has failed or will: one of its messages was lost, or its response is an error. */
  reason: Reason | null;
}

export interface OpenRequest {
  number: number;
  client: number;
  startUs: number;
  hops: Hop[];
  /** The reason that a node has given last, and when. */
  given: Reason | null;
  givenUs: number;
  /** When one of its messages was last sent or delivered. */
  movedUs: number;
  /** The longest time between two such moves, and where that was. */
  longestUs: number;
  longestAt: Reason | null;
  /** The key of the row that counts it as slow; null until it is. */
  slowRow: string | null;
}

/** What holds up work at a node. It is costly to find, so it serves all requests for a short time. */
export interface NodeCondition {
  untilUs: number;
  wait: Wait | null;
  blocker: { node: number; absence: string } | null;
}

export interface OpenRequests {
  byNumber: Map<number, OpenRequest>;
  /** Their numbers, by the time at which they began. */
  byStart: Map<number, number[]>;
  /** By node: its requests in flight, with those that began before the recording. */
  counts: number[];
  /** By node: the fault that took it down last. */
  downFaults: string[];
  /** By link: its latest message, if that was lost. */
  linkLosses: (LostMessage | null)[];
  /** By node: the reason of its latest error response to a call that serves no single request, such as a batch. */
  batchErrors: (Reason | null)[];
  conditions: (NodeCondition | null)[];
}
