/** The open exercise: its code, its last check, and the run on screen. */
import { create } from 'zustand';
import type { Exercise } from '../../exercises/list';
import type { Checking, Failure, Trial } from '../../exercises/types';
import type { Program } from '../../scenario/types';

export interface Check {
  program: Program;
  isRunning: boolean;
  /** Null while the workers start. */
  now: Checking | null;
  /** Why it could not go on. */
  problem: string | null;
  /** By seed. */
  failures: Map<number, Failure>;
}

export type Finding = Omit<Failure, 'kind' | 'hash'> & Partial<Pick<Failure, 'kind'>>;

export interface Watched {
  program: Program;
  trial: Trial;
  failure: Finding | null;
}

interface Code {
  exercise: Exercise | null;
  /** Counts the texts that were opened. Undo in the editor does not lead from one to another. */
  visit: number;
  program: Program;
  /** The code is not the draft. `name` is of the person who has handed it in, or empty. */
  linked: { name: string } | null;
  check: Check | null;
  watched: Watched | null;
  /** What a narrow screen shows. */
  tab: 'code' | 'run';
}

export const useCode = create<Code>(() => ({
  exercise: null,
  visit: 0,
  program: { language: 'js', source: '' },
  linked: null,
  check: null,
  watched: null,
  tab: 'code',
}));

/** The run without faults, with which every check begins. */
export const BASELINE: Trial = { seed: 1, inputs: [] };

export const isBaseline = ({ seed, inputs }: Trial): boolean => seed === BASELINE.seed && inputs.length === 0;
