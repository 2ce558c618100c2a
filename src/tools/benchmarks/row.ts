/** What a row of the benchmark is. */

/** A row with our result divided by that of another library. Both are measured in alternating rounds. */
export interface PairRow {
  name: string;
  ours: () => Promise<number>;
  peer: () => Promise<number>;
  /** The lowest allowed ratio. */
  atLeast: number;
  rounds: number;
}

/** A row without a comparison. */
export interface SingleRow {
  name: string;
  measure: () => Promise<Finding>;
  goal: string;
  /** The speed of simjs for which the goal is set, in million events per second. Ratios and sizes have none. */
  simjs?: number;
}

/** The result in words, and whether it meets the goal. */
export interface Finding {
  says: string;
  /** The result on the processor for which the goal is set. */
  scaled?: string;
  /** The result of a peer library in the same run. */
  peer?: string;
  /** All details of the row, one per line. They are printed when the row is selected by name. */
  all?: readonly string[];
  met: boolean;
}
