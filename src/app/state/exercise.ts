/** State of the open coding exercise: the learner's code, its latest test results, and the test run on screen. */
import { create } from 'zustand';
import type { Exercise } from '../../exercises/shared/list';
import type { Checking, Failure, Trial } from '../../exercises/shared/types';
import type { Program } from '../../scenario/system/types';

/** A test of the learner's code over many seeds. */
export interface Check {
  program: Program;
  isRunning: boolean;
  /** The progress; null while the workers start. */
  now: Checking | null;
  /** Why the test could not continue. */
  problem: string | null;
  /** By seed. */
  failures: Map<number, Failure>;
}

/** A failure to show. It has no `kind` if it was read from the run on screen, and not from a check. */
export type Finding = Omit<Failure, 'kind' | 'hash'> & Partial<Pick<Failure, 'kind'>>;

/** The test run on screen. */
export interface WatchedRun {
  program: Program;
  /** The seed and the injected faults. */
  trial: Trial;
  failure: Finding | null;
}

interface ExerciseState {
  exercise: Exercise | null;
  /** Counts the source texts that were opened, so that undo in the editor does not lead from one to another. */
  visit: number;
  program: Program;
  /** Set when the code is from a link, not the user's draft. `name` is the person who submitted it, or empty. */
  linked: { name: string } | null;
  check: Check | null;
  watched: WatchedRun | null;
  /** What a narrow screen shows. */
  tab: 'code' | 'run';
  /** Counts the requests of the menu to open the editor's search panel. */
  searches: number;
}

export const useExercise = create<ExerciseState>(() => ({
  exercise: null,
  visit: 0,
  program: { language: 'js', source: '' },
  linked: null,
  check: null,
  watched: null,
  tab: 'code',
  searches: 0,
}));

/** The run without faults, with which every check begins. */
export const BASELINE: Trial = { seed: 1, inputs: [] };

export const isBaseline = ({ seed, inputs }: Trial): boolean => seed === BASELINE.seed && inputs.length === 0;
