/** Warnings about a learner's code. They change neither a run nor its verdict. */

export type CodeWarning = {
  /** The line of the code, or 0. */
  readonly line: number;
  /** What it is about, such as `an Error`. */
  readonly topic: string;
  readonly text: string;
};

const MOST_WARNINGS = 5;

/** Keeps the first warning for each line and topic, since nodes, restarts and seeds repeat them. */
export function distinctWarnings(all: readonly CodeWarning[]): CodeWarning[] {
  return all
    .filter((one, i) => i === all.findIndex(({ line, topic }) => line === one.line && topic === one.topic))
    .slice(0, MOST_WARNINGS);
}
