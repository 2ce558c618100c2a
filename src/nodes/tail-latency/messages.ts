/** Messages between clients, fan-outs and leaves. */
import type { Message, OtherType } from '../../kernel/index';
import type { Copy } from '../../patterns/tail-tolerance/index';

/**
 * A fan-out requests each part of an answer with the message type that its client has used. A fan-out can be a leaf of
 * another fan-out, so clients and fan-outs send the same messages.
 */
type PartMessages = Record<OtherType, { question: PartBody | null; answer: PartAnswer | WholeAnswer }>;

export type TreeMessages = PartMessages & {
  /** A leaf tells another leaf that it has started a request that both leaves have received. */
  begun: { note: Copy };
};

export type PartRequest = Message<OtherType, PartBody | null>;

/** The body of a request for a part. The request of a client has none of these fields. */
export type PartBody = {
  /** The number of the part, from 0. */
  part?: number;
  /** The amount of work, which is the same on every leaf: 1 on average. */
  work?: number;
  /** The leaves that get a copy of the request, in the order in which they are asked. */
  tied?: readonly string[];
};

/** The answer of a leaf. */
export type PartAnswer = {
  readonly leaf: string;
};

/** The answer of a fan-out: the number of good parts, and the number of parts requested. */
export type WholeAnswer = {
  readonly parts: number;
  readonly of: number;
};
