/** The capacity plan of a lab, as data. Types only. */

/** One number of a capacity plan. */
export interface CapacityRow {
  id: string;
  /** With its unit. Formulas name the row by it. */
  title: string;
  /** An assumption, or a formula of constants and the ids of rows above. */
  is:
    | number
    | { sum: readonly string[] }
    | { times: readonly (string | number)[]; over?: readonly (string | number)[]; roundsUp?: true };
  /** The same number in the run, before it is scaled up. `times` turns the metric into the unit of the row. */
  measured?: { metric: string | readonly string[]; stat: 'rate' | 'mean'; times?: number };
}

/** The arithmetic of a system at its full size, for the view `capacity`. */
export interface Capacity {
  /** Id of the row with the factor by which the run is scaled down. */
  scale: string;
  steps: readonly { title: string; rows: readonly CapacityRow[] }[];
  /** What the paper leaves out. */
  note: string;
}
