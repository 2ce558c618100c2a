/** The state of a batch job. */
import type { Phase } from '../../../patterns/batch-job/index';

/** The job as it runs on one system. */
export type Run = {
  startedAtUs: number;
  servers: number;
  phases: Phase[];
  /** Phases that have been given out; the last of them is under way. */
  begun: number;
  /** Parts without an answer. */
  open: number;
};

export type SystemState = {
  /** Servers it has, as it last said; 0 while it has not. */
  servers: number;
  /** Asked for, and not begun: nobody has said yet how many servers there are. */
  isDue: boolean;
  run: Run | null;
  /** The last job that came to its end; null before. */
  done: { servers: number; tookUs: number; speedUp: number } | null;
};

export type BatchJobState = {
  systems: SystemState[];
};
