/** The narration as data: what followed from the user's latest action. Types only. */
import type { Effect } from '../metrics/effect';
import type { NarrationPart } from '../shared/narration-parts';

export type { NarrationLink, NarrationPart } from '../shared/narration-parts';

/** What a narration is mainly about. */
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

/** A sentence without its running numbers, for the time while the run plays. */
export interface BriefSentence {
  parts: NarrationPart[];
  /** It may stay until it has been read, as one in the past tense. Any other holds only while the narration has it. */
  mayStay?: boolean;
  /** It says that harm has stopped, so it takes over at once from words that suggest the opposite. */
  isUrgent?: boolean;
  /** For an action: it harms no node, so what was said of nodes holds after it. */
  isOnlyLoad?: boolean;
  /** For a recent violation: the number of its event. */
  violation?: number;
}

/** Sentences are read in the order of their places. A new one takes over from the one that had its place. */
export interface PlacedSentence extends BriefSentence {
  place: number;
  /** The same for all wordings of one fact. */
  topic?: string;
  /** The metrics that it tells. It takes over from another sentence on the same, whatever its place. */
  metrics?: string;
}

/** The sentence for a fact, without its full stop. */
export interface Statement {
  parts: NarrationPart[];
  /** Default: the abridged first sentence of `parts`, which may not stay. */
  brief?: BriefSentence;
  /** Other words that are true as well, and so may stay on screen while the run plays. */
  alsoTrue?: NarrationPart[][];
}

/** The first sentence of a narration. While the run plays, the action is told apart from a remark on it. */
export interface Opening {
  parts: NarrationPart[];
  action: BriefSentence;
  remark?: BriefSentence;
}

export interface Narration {
  /** A few short sentences with the totals, in parts that are concatenated without spaces. */
  parts: readonly NarrationPart[];
  /** The same text without its running numbers, for the time while free play runs. */
  brief?: {
    /** The id of the user's newest input. Unlike `aboutInput`, it also changes when the user heals a fault. */
    lastInput: string;
    /** The first is the action. */
    sentences: readonly PlacedSentence[];
    /** The texts of all facts that hold, in each length. One that is on screen may stay until it has been read. */
    alsoTrue: readonly string[];
  };
  rule: NarrationRule;
  tone: NarrationTone;
  /** The number of a request that shows the cause which it names. *Why?* explains that one. */
  example?: number;
  /** The most important effect that has a figure. The first chart plots it. */
  effect?: Effect;
  /** Set while requests fail: `afterFault` if all faults have ended. */
  failing?: 'duringFault' | 'afterFault';
  /** It tells who leads a cluster, or that nobody does. */
  tellsLeader?: boolean;
  /** The id of the input that it is about: for *Undo*, and for the band in the chart. */
  aboutInput: string;
}
