/** The result types of the sensitivity analysis: how far a report depends on guessed parameters. */

/** The result for the system with one guessed parameter halved or doubled. */
export interface Variation {
  /** The new value: clamped to the parameter's range, and rounded if it must be an integer. */
  value: number;
  /** The weakest component and those that are about as weak. Empty when no failure has an impact. */
  weakest: string[];
  /** The capacity in requests per second, accurate to about 20 %; null when none was found. */
  tipsPerSec: number | null;
  /** Even without a fault, the load is above or near the capacity. */
  isOverloaded: boolean;
}

/** A parameter whose value is marked as a guess. */
export interface Guess {
  /** `api.serviceTimeMs`, or `api.count` for the size of a group. */
  target: string;
  /** `the service time of api` */
  title: string;
}

export interface TriedGuess extends Guess {
  value: number;
  unit: string;
  /** Null when the parameter's range allows no such value. */
  halved: Variation | null;
  doubled: Variation | null;
  /** The weakest components stay the same with both values. */
  holds: boolean;
}

/** The sensitivity analysis: each guess is halved and doubled, one at a time. */
export interface Guesswork {
  /** Which conclusions hold and which do not, in a sentence each. */
  says: string[];
  /** The names that stand for zones, if the system has any. */
  zones?: string[];
  /** The weakest components with the original values, as in a `Variation`. */
  weakest: string[];
  /** The parameters worth measuring first: those that change a conclusion or move the capacity most, in that order. */
  measureFirst: string[];
  tried: TriedGuess[];
  /** Not tested, because the budget of events was spent or the modified system allows no report. */
  untried: Guess[];
  /** Guesses that cannot be halved or doubled: a choice, a switch, a name or a zero. */
  fixed: Guess[];
}

export interface Guessed {
  /** Left out for a system without guesses. */
  guesses?: Guesswork;
}
