/** The chart of a machine, as views draw it. Types only. */

/** One edge of a state machine in the chart: the event, its guard and the next mode. */
export interface ChartEdge {
  from: string;
  event: string;
  /** Name of the guard, empty for none. */
  guard: string;
  to: string;
  /** What happens, in plain words: `times out`. */
  says?: string;
  /** The options without which it is not drawn. */
  needs?: string[];
}

/** A machine as plain data, taken from the machine that runs. */
export interface StateChart {
  id: string;
  initial: string;
  /** The event with which a node leaves the initial mode as soon as it starts. */
  start?: string;
  modes: { id: string; title: string; help: string; needs?: string[] }[];
  edges: ChartEdge[];
}
