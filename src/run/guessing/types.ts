/** How far a report rests on guesses. `faultline report --json` prints it as it is. Types only. */

/** The system with one guess halved or doubled. */
export interface Variation {
  /** Within the range of the parameter, and rounded where it must be whole. */
  value: number;
  /** The weakest part and those that are about as weak. Empty when no failure does harm. */
  weakest: string[];
  /** The tipping load, good to about a fifth; null when none was found. */
  tipsPerSec: number | null;
  /** Without a failure it is over its limit, or near it. */
  isOverloaded: boolean;
}

export interface Guess {
  /** `api.serviceTimeMs`, or `api.count` for the size of a group. */
  target: string;
  /** `the service time of api` */
  title: string;
}

export interface TriedGuess extends Guess {
  value: number;
  unit: string;
  /** Null where the range of the parameter allows no such value. */
  halved: Variation | null;
  doubled: Variation | null;
  /** The weakest parts are the same in both. */
  holds: boolean;
}

export interface Guesswork {
  /** What holds anyway and what does not, in a sentence each. */
  says: string[];
  /** The weakest parts with the values as they are, as in a `Variation`. */
  weakest: string[];
  /** The targets that change a finding or move the tipping load most, in that order. */
  measureFirst: string[];
  tried: TriedGuess[];
  /** The bound on work left no time for them, or the changed system allows no report. */
  untried: Guess[];
  /** They cannot be halved or doubled: a choice, a switch, a name or a zero. */
  fixed: Guess[];
}

export interface Guessed {
  /** Left out for a system without guesses. */
  guesses?: Guesswork;
}
