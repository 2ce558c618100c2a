/** The instrument *gates*: checks in their order, and how far the requests of some senders get. */

export type Gate = {
  /** A shorter wording may follow a `|`. */
  name: string;
  hint?: string;
  isOff?: boolean;
};

export type GateLane = {
  who: string;
  /** It stands below the name: `30/s`. */
  small?: string;
  /** Its token or its text. */
  carries?: string;
  /** It does harm if it gets through. */
  isHarmful?: boolean;
  /** The number of gates behind it. The next one, if there is one, has stopped it. */
  passed: number;
  /** The places of gates that do not look at it. */
  skips?: readonly number[];
  /** Why the last of these does not: `only reads`. */
  exception?: string;
  /** How it ends, from the longest to the shortest: `401 expired`, `401`. */
  ends: readonly string[];
  /** It has ended by an error, and not by the decision of a gate. */
  hasFailed?: boolean;
};

export type Gates = { is: 'gates'; gates: readonly Gate[]; lanes: readonly GateLane[] };
