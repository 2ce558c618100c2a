/** What the promise `own-verdict` has found. */
export type Verdict = {
  name: 'own-verdict';
  ask: null;
  picture: {
    says: string;
    /** False also for a wrong answer after a fault that the exercise does not have. */
    isBroken: boolean;
    /** The nodes that the sentence names; none while nothing is found. */
    nodes: readonly string[];
    /** The value at stake as JSON, or empty. */
    value: string;
    /** The line of an exception or of a claim; else 0. */
    line: number;
    cause: { says: string; atUs: number; events: number; line: number } | null;
  };
};
