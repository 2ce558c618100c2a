/** The data model of a chart. Recharts renders it on the page, and `svg.ts` renders it without a browser. */
import type { Ink } from '../../../ui/colours';
import type { Range } from '../time-axis';

/** A value of NaN is a gap. An area reaches from `base` up to the value. */
export interface Point {
  us: number;
  value: number;
  base?: number;
}

/** A line, an area, or both. Bars, steps and dots are made of these: see `shapes.ts`. */
export interface Series {
  id: string;
  ink: Ink;
  points: readonly Point[];
  fill?: 'solid' | 'tint' | 'hatch';
  /** The width of the line; none when left out. */
  stroke?: number;
  dash?: string;
  /** The label stands at one of the anchors, at an early one if that is free. */
  label?: { text: string; anchors: readonly Point[] };
}

/** A large number. */
export interface Reading {
  number: string;
  words: string;
  ink: Ink;
  /** In a forecast, the number as it is now. */
  before?: string;
  /** The value on the chart's scale, near which the number of a lesson stands. */
  value?: number;
}

export interface Fault {
  fromUs: number;
  toUs: number;
  words: string;
}

export interface Chart {
  id: string;
  title: string;
  /** Says the window of the numbers. */
  subtitle: string;
  help: string;
  /** The node whose own signal it shows. */
  node?: string;
  /** The lesson chart is framed, and its numbers stand beside the plot. */
  isLesson?: true;
  readings: readonly Reading[];
  series: readonly Series[];
  /** Every scale starts at zero. */
  top: number;
  /** The words at the gridline; none for a chart of rows. */
  topLabel: string;
  /** Words at fixed places. With `us` they are centred on that time, and otherwise they name a row at the left. */
  notes?: readonly { text: string; value: number; ink: Ink; us?: number; withinUs?: number }[];
  /** From here on the data are those of a window under way. */
  paleFromUs?: number;
  /** The exact values, for the tooltip and the CSV file. Each holds for the time up to its point. */
  table: { unit: string; columns: readonly { title: string; points: readonly Point[] }[] };
}

/** What the charts of a row share. */
export interface Frame {
  range: Range;
  playheadUs: number;
  faults: readonly Fault[];
  /** All after the playhead is a forecast, which these words name. */
  forecast?: string;
}
