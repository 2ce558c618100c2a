import type { Status } from '../../kernel/message';

/** Times are in microseconds of the run. */
export interface Stretch {
  fromUs: number;
  toUs: number;
}

/**
 * The end of an attempt. `unneeded`: other attempts were faster, and the callee was not told. `lost`: the request or
 * its answer was lost, and no node knows it yet.
 */
export type HopEnd = Status | 'unneeded' | 'lost' | 'open';

/** One attempt of one call. */
export interface Hop {
  /** Index of the hop for which this call was made; −1 for a call of the client. */
  parent: number;
  depth: number;
  from: string;
  to: string;
  type: string;
  /** Number of the call at its caller. All attempts of a call have the same number. */
  call: number;
  /** 1 for the first attempt; retries and second copies continue the count. */
  attempt: number;
  sentUs: number;
  /** Null for an event that has not happened. */
  arrivedUs: number | null;
  answeredUs: number | null;
  endedUs: number | null;
  /** The time at which the caller gives the attempt up; 0 for never. */
  deadlineUs: number;
  end: HopEnd;
  /** The callee's own record of its work on the request: `waiting`, `serving`. */
  spans: (Stretch & { name: string })[];
  /** The periods during which the whole request waited only for this hop. */
  critical: Stretch[];
  /** The request message of this attempt on the network. */
  message: { link: number; number: number };
}
