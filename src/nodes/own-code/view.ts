/** A message that took part in a failure, from the event `since` on. */
export type Arrow = {
  from: string;
  to: string;
  label: string;
  /** A few words below the label. */
  note?: string;
  since: number;
  isWrong?: boolean;
  /** It stands for messages in both directions. */
  isMutual?: boolean;
  /** Without one it has arrived. */
  fate?: 'lost' | 'late';
};

/** A failure as a picture: only what took part in it, whenever that happened. */
export type Sketch = {
  /** It is shown while the run stands at one of these. */
  events: readonly number[];
  /** The node that stands in the middle of a crowd. */
  hub: string;
  arrows: readonly Arrow[];
  tags: readonly { node: string; says: string; since: number; isWrong: boolean }[];
  /** Ids of inputs. */
  faults: readonly string[];
};

/** What the invariant `own-verdict` has found. */
export type CodeVerdict = {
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
    /** The line of an exception, of a claim, or of the handler that gave a wrong answer; else 0. */
    line: number;
    cause: { says: string; atUs: number; events: number; line: number; aside?: string } | null;
    sketch: Sketch | null;
  };
};
