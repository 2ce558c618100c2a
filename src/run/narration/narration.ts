/** The narration, as data: what followed from the newest action of the user. Types only. */

/** The subject of a part of the line: the page lights it when the part is pointed at. */
export type NarrationLink =
  | { node: string }
  /** Number of an event: *Why?* begins there. */
  | { event: number }
  /** Requests that were asked between two times: by these clients, else by all. */
  | { asked: readonly [fromUs: number, toUs: number]; from?: readonly string[] };

export interface NarrationPart {
  text: string;
  link?: NarrationLink;
  /** A number of a lesson step: of the other run, or of this one, where it may be an impact. */
  mark?: 'before' | 'now' | 'harm' | 'cost';
}

/**
 * The rule that spoke. Two lines of one rule are the same news with other numbers.
 * - `invariant`, `outage`: too important to wait until the line before has been read.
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
  /** One or two sentences, in pieces that follow one another without a space between them. */
  parts: readonly NarrationPart[];
  rule: NarrationRule;
  tone: NarrationTone;
  /** Id of the input that it is about: for *Undo*, and for the band in the chart. */
  aboutInput: string;
  /** The action in a few words: `s2 crashed`. */
  action: string;
  /** The first answer of the system, without its reason; null when it has done nothing. */
  answer: { atUs: number; text: string } | null;
}
