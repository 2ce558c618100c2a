/** The data model of a chart. Recharts renders it on the page, and `svg.ts` renders it without a browser. */
import type { Ink } from '../pens/colours';
import type { Range } from './time-axis';
import type { Exemplars } from './exemplars';

/** A value of NaN is a gap. An area reaches from `base` up to the value. */
export interface Point {
  us: number;
  value: number;
  base?: number;
}

/** A line, an area, or both. Bars, steps and dots are made of these: see `shapes.ts`. */
export interface Series {
  id: string;
  /** The colour, as a theme token. */
  ink: Ink;
  points: readonly Point[];
  /** Set if the axis need not cover the series: the series before it was cut off at the top. */
  uncut?: Series;
  fill?: 'solid' | 'tint' | 'hatch';
  /** The line width. Without it no line is drawn. */
  stroke?: number;
  dash?: string;
  /**
   * The label is placed at one of the anchors. Earlier anchors are preferred. A label without room there goes
   * into the legend, unless it is optional.
   */
  label?: { text: string; anchors: readonly Point[]; isOptional?: boolean };
}

/** A headline number of a chart, with its caption (`words`). */
export interface Reading {
  id: string;
  number: string;
  words: string;
  ink: Ink;
  /** During a forecast, the current value, for comparison. */
  before?: string;
  /** The value on the y axis. The lesson chart places the number near that height. */
  value?: number;
}

/** One measure over time. Each value covers the interval that ends at its point. */
export interface Trend {
  name: string;
  points: readonly Point[];
  /** The current value, as in the headline. */
  now: number;
  format: (value: number) => string;
}

/** An injected fault or change, drawn as a band. `words` is its label; empty for none. */
export interface Fault {
  fromUs: number;
  toUs: number;
  words: string;
  /** A shorter label, for a crowded chart. */
  brief?: string;
}

export interface Chart {
  id: string;
  title: string;
  /** States the time window that the headline numbers cover. */
  subtitle: string;
  help: string;
  /** Set if the chart shows a metric of a single node. */
  node?: string;
  /** The lesson chart has a border, and its numbers are beside the plot. */
  isLesson?: true;
  readings: readonly Reading[];
  /** Numbers that are not worth showing now. One that has just appeared stays for a moment, with its current value. */
  hiddenReadings?: readonly Reading[];
  /** What is plotted, for a chart that has a choice. */
  plots?: string;
  /** After a change of settings: the figure since then, beside that of the previous settings. */
  comparison?: string;
  series: readonly Series[];
  /** Set where the chart is about the clients' requests, which the user can follow. */
  exemplars?: Exemplars;
  /** The maximum of the y axis. The minimum is always zero. */
  top: number;
  /** The highest value in view. A chart whose axis does not depend on its data has none. */
  peak?: number;
  /** Stands in for the y axis while all values are zero. */
  emptyText?: string;
  /** Writes the label of the top gridline; empty for a chart of lanes. */
  formatTop: (top: number) => string;
  /** Text at fixed positions. With `us` it is centred on that time; otherwise it labels a lane at the left. */
  notes?: readonly { text: string; value: number; ink: Ink; us?: number; withinUs?: number }[];
  /** The start of the incomplete window, whose data are drawn faded. */
  paleFromUs?: number;
  /** What the description for screen readers tells, from before the fault until now. */
  trends?: readonly Trend[];
  /** The exact values, for the tooltip and the CSV file. Each value covers the interval that ends at its point. */
  table: { unit: string; columns: readonly { title: string; points: readonly Point[] }[] };
}

/** What a chart showed in the previous row, unless the user has acted or gone back since. */
export interface EarlierChart extends Pick<Chart, 'plots'> {
  /** It has only just changed, and must not change again yet. */
  isHeld: boolean;
}

/** What the charts of a row share. */
export interface Frame {
  range: Range;
  playheadUs: number;
  faults: readonly Fault[];
  /** The input since which the descriptions tell the trends. */
  cause?: { atUs: number; isFault: boolean };
  /** If set, everything after the playhead is a forecast, and this is its label. */
  forecast?: string;
}
