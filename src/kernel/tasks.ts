/**
 * Tasks of views that do not belong to a run, such as a race on a list. A task runs in steps, so that the user can
 * cancel it between two steps.
 */
import type { Plain } from './plain';

/** The question and answer of each step of a task, declared in the `shown.ts` of a room. */
export type TaskSteps = Readonly<Record<string, { ask: Plain; answer: Plain }>>;

/** The other arguments of a step. */
export interface StepMeans {
  /** The file that belongs to the question. */
  file: Uint8Array | null;
  /** A step that takes seconds calls this function now and then. */
  onWay: () => void;
  /** Tells whether a step that can be continued later may still go on. */
  mayGoOn: () => boolean;
}

/** A task that has been started. */
export type Task<S extends TaskSteps> = {
  readonly [step in keyof S]: (ask: S[step]['ask'], means: StepMeans) => S[step]['answer'];
};
