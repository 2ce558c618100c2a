/** The types that views and claims read of regions. Types only. */

export type Recovery = { name: 'recovery'; ask: null; picture: RecoveryPicture };

export type RecoveryPicture = {
  /** Each region, with the users who send their requests there. */
  regions: readonly { id: string; users: number }[];
  /** The loss that goes on, or the last one; null before the first. */
  loss: RegionLoss | null;
  /** Writes that lost to a later timestamp; null when a primary takes all writes. */
  droppedWrites: number | null;
};

export type RegionLoss = {
  region: string;
  /** Without a crash, the time counts from the first failed check. */
  hasCrashed: boolean;
  isBack: boolean;
  /** Seconds of each step that has begun: detection, promotion, the move of users, the start of servers. */
  stepsSec: readonly number[];
  isOver: boolean;
  /** Why the promotion cannot go on, as a part of a sentence; null when it can. */
  stuck: string | null;
  /** Acknowledged writes that only this region had; null until another has taken over. */
  lostWrites: number | null;
};

export type WriteOrder = {
  name: 'write-order';
  ask: null;
  /**
   * An inversion is a write with an earlier timestamp than one whose acknowledgement had arrived before it was sent.
   * `longestGapMs` is the longest time between such an acknowledgement and such a write.
   */
  picture: { writes: number; inversions: number; longestGapMs: number };
};
