/** The narration as data: what followed from the user's latest action. Types only. */

/** What a part of the narration refers to. The page highlights it when the pointer is over the part. */
export type NarrationLink =
  | { node: string }
  /** The number of the event at which *Why?* starts. */
  | { event: number }
  /** The requests that were sent between two times: by the clients in `from`, or else by all. */
  | { asked: readonly [fromUs: number, toUs: number]; from?: readonly string[] };

export interface NarrationPart {
  text: string;
  link?: NarrationLink;
  /**
   * Styles a number of a lesson step: from the run that it is compared with, or from this one, perhaps as an impact.
   */
  mark?: 'before' | 'now' | 'harm' | 'cost';
}

/**
 * What a narration is mainly about. Two narrations of one rule say the same thing with different numbers.
 * `invariant` and `outage` are too important to wait until the previous narration has been read.
 */
export type NarrationRule =
  | 'lessonStep'
  /** The action had no effect. */
  | 'rejected'
  /** A recent violation; and an older one, or a permanent loss. */
  | 'invariant'
  | 'loss'
  /** What the system did by itself. */
  | 'reaction'
  | 'leaderless'
  /** What clients observe, the worst first. `degraded` stands for latency, fallbacks and throughput. */
  | 'outage'
  | 'errors'
  | 'pending'
  | 'degraded'
  /** Errors have paused, but the requests that failed are not shown to succeed again. */
  | 'unproven'
  | 'errorsStopped'
  | 'usualErrors'
  | 'idle'
  | 'tooEarly'
  | 'noImpact'
  /** What clients do not observe, such as a backlog. */
  | 'impact'
  /** All faults have ended. */
  | 'healing'
  | 'notRecovered'
  | 'recovered';

export type NarrationTone = 'calm' | 'warn' | 'bad' | 'good';

/** One sentence of a narration, without its full stop. */
export interface Statement {
  rule: NarrationRule;
  tone: NarrationTone;
  parts: NarrationPart[];
  /** It calls the action's target "it", so no other sentence may come between. */
  followsAction?: true;
  /** It stays when the narration is too long. */
  isEssential?: true;
}

export interface Narration {
  /** A few short sentences, in parts that are concatenated without spaces. */
  parts: readonly NarrationPart[];
  rule: NarrationRule;
  tone: NarrationTone;
  /** The id of the input that it is about: for *Undo*, and for the band in the chart. */
  aboutInput: string;
}
