import type { Message } from './message';

/** Counts of what has happened so far, for stepping and for observers. They only grow and are not part of the state. */
export interface Happenings {
  stateChanges: number;
  inputs: number;
  invariantsBroken: number;
  /** The message delivered last. */
  delivered: Message | null;
}
