/** The data that a lab gives to its matrix and its state machine. Types only. */
import type { ParamValue } from '../../kernel/shared/params';

/** A table that the view `matrix` fills by runs. Each column is one run, in which the inputs of all rows happen. */
export interface LabMatrix {
  /** What the cells tell. */
  title: string;
  untilSec: number;
  /** The one knob that differs from the scenario in the run of a column. */
  columns: readonly { title: string; knob: string; value: ParamValue }[];
  /** `does` is an input without its time. Each of its tries ends in the counter `good` or in the counter `bad`. */
  rows: readonly {
    title: string;
    help: string;
    does: string;
    good: string;
    bad: string;
    /** In place of `own.bad`, where that would say too much. */
    badWords?: string;
  }[];
  /** The last row: a counter of what a column costs, and the counter of which it is a part. */
  price: { title: string; metric: string; of: string };
  /** The words of the last column, whose buttons give the inputs to the run on screen. */
  own: { title: string; button: string; good: string; bad: string };
}

export interface LabStateMachine {
  /** The height of the panel below the diagram, with its gap, in pixels. */
  height: number;
  /** What the machine says while the switch `knob` is off. */
  off?: { knob: string; status: string; effect: string };
  /** How to reach a state that the usual faults miss. It is shown until an operation is in that state. */
  hint?: { state: string; text: string };
}
