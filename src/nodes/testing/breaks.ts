/** Runs in which invariants break. An invariant that cannot break proves nothing. */

/** An experiment of a lab, or the run beside it. */
export interface BreakingExperiment {
  lab: string;
  experiment: string;
  beside?: boolean;
}

/**
 * For each invariant, an experiment in which it breaks, or a separate run that returns whether the invariant has broken.
 */
export type Breaks = Readonly<Partial<Record<string, BreakingExperiment | (() => boolean)>>>;
