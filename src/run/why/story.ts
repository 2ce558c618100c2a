/** What *Why?* plays again, as data: a few captions, and the way of one request. Types only. */
import type { WhyAsk } from '../trace/why';

export interface ReplayAsk {
  /** What was clicked; null for the latest harm. */
  about: WhyAsk | null;
  /** The moment that was left. Nothing after it is told. */
  untilUs: number;
  /** A request that went well is wanted. */
  isAnswered?: boolean;
  /** A report has caused the faults of the run, and not the user. */
  isOfReport?: boolean;
  /** Requests that were shown already. */
  not?: readonly number[];
  /** What the chart counts in a lesson step, and its total. */
  impact?: { metric: string; says: string; total: number };
}

export interface Caption {
  /** At most 14 words. Ids of nodes stand in braces. */
  says: string;
  /** A word or two for the time axis. */
  label: string;
  /** The node beside which it stands; empty for none. */
  node: string;
  atUs: number;
  /** It is true after this event. Without one, it is true at its time. */
  event?: number;
}

/** A message of the request on its wire. */
export interface Leg {
  link: number;
  from: string;
  to: string;
  fromUs: number;
  toUs: number;
  /** It is lost on the wire, and reaches no node. */
  isLost: boolean;
}

export interface Bar {
  fromUs: number;
  toUs: number;
  says: string;
}

/** What happened to a request. `open`: it has waited unusually long, and still does. */
export type Fate = 'failed' | 'wrong' | 'slow' | 'open' | 'answered';

export interface Replay {
  /** Null when no request shows the impact. The captions then tell what followed the user's act. */
  request: { number: number; fate: Fate } | null;
  question: string;
  /** In the order of time. */
  captions: Caption[];
  legs: Leg[];
  /** The tries of the request. */
  tries: Bar[];
  /** The act of the user that the captions name, and how long it lasted. */
  act: Bar | null;
}
