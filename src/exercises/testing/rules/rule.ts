/** The rules that the tasks state, each with a wrong program that breaks it. */
import type { ExerciseId } from '../../shared/titles';

/** One that several tasks list is run in the first of them. */
export interface Breach {
  /** What the program does wrong: `forgets the receipt`. */
  does: string;
  source: string;
  /** The sentence of the failure, and behind it that of the cause. */
  told: RegExp;
  /** Faults that show it in the run of `seed`, by default 1. Without them, the check of the exercise must find it. */
  inputs?: readonly string[];
  seed?: number;
  /** It takes more than about a second. */
  isSlow?: true;
}

export interface Rule {
  /** Words of one sentence of the task, or of a note on a client's message. */
  words: string;
  /** A string names a program that another test runs: `tempting`, or a title in `wrong.ts`. */
  wrong: readonly (Breach | string)[];
}

export interface TaskRules {
  exercise: ExerciseId;
  rules: readonly Rule[];
  /** Words of each sentence that asks nothing of the program. */
  noRule: readonly string[];
}
