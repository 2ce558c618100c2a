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
 * The rule that produced a narration. Two narrations of one rule say the same thing with different numbers.
 * `invariant` and `outage` are too important to wait until the previous narration has been read.
 */
export type NarrationRule =
  | 'lessonStep'
  | 'invariant'
  | 'action'
  | 'source'
  | 'unaffected'
  | 'outage'
  | 'waits'
  | 'until'
  | 'over'
  | 'loses'
  | 'takeover'
  | 'leaderless'
  | 'answer'
  | 'slower'
  | 'harm'
  | 'needless'
  | 'early'
  | 'none'
  | 'healing'
  | 'still'
  | 'well';

export type NarrationTone = 'calm' | 'warn' | 'bad' | 'good';

export interface Narration {
  /** One or two sentences, in parts that are concatenated without spaces. */
  parts: readonly NarrationPart[];
  rule: NarrationRule;
  tone: NarrationTone;
  /** The id of the input that it is about: for *Undo*, and for the band in the chart. */
  aboutInput: string;
  /** The action in a few words: `s2 crashed`. */
  action: string;
  /** The first reaction of the system, without its reason; null when there has been none. */
  answer: { atUs: number; text: string } | null;
}
