/** What a chart shows, as data. */

/**
 * Ways to show a gauge that has a present value, such as a term or a number of servers. Its mean over time would be a
 * value that it never had.
 */
export type Level = 'last' | 'highest' | 'lowest';

/** Tells whether a line shows actual values of its gauge. */
export function isLevel(stat: ChartSeries['stat']): stat is Level {
  return stat === 'last' || stat === 'highest' || stat === 'lowest';
}

/** One or more lines of a chart. */
export interface ChartSeries {
  label: string;
  /** Name of a metric, or several metrics to add. With `of`, the short name of a metric of each member. */
  metric: string | readonly string[];
  of?: string;
  /**
   * For counters: `rate` per second, `count`, `share` of a member among all members of `of`, `ratio` to `over`. For
   * histograms: `mean`, `p50`, `p95`, `p99`. For gauges: `mean` for loads and queue lengths; `last` for values that
   * stay until they change, such as a term; `highest` or `lowest` for short changes that must be visible, such as
   * servers out of service. Over a whole run the last two are means.
   */
  stat: 'rate' | 'count' | 'share' | 'ratio' | 'mean' | 'p50' | 'p95' | 'p99' | Level;
  over?: string;
  /** The trailing window of a histogram or a ratio, 5 s when left out. */
  overSec?: number;
  /** A rate or ratio is read since its last change, so that it follows an event at once. `over` may be a pattern. */
  isPrompt?: boolean;
  colour?: 'calm' | 'good' | 'warn' | 'bad' | 'muted';
}

/** A row of the story chart. */
export interface LaneSpec extends ChartSpec {
  /** The row shows waits in place of its series: of these nodes and groups, or else of the clients in the picture. */
  waits?: { of?: readonly string[]; medianUs?: number };
}

/** What a lab says of the rows of its story chart. */
export interface LabRows {
  /**
   * Whose time the first row shows, where that is not every request of the clients in the picture. The nodes are
   * clients, whose requests that are aside then do not count, or report their waits to the observer. With `min`, a second is
   * written as a minute, as on the clock of the lab's picture.
   */
  waits?: { title: string; of: readonly string[]; unit?: 'min' };
  /** The median covers at least this time, where a mix of quick and slow answers makes a prompt one jump. */
  medianUs?: number;
  /** The name of the hit ratio, and the lookups that it is a share of. */
  hits?: { title: string; over?: string };
  /**
   * The lab's own figure, in the last row: the first series of the chart with this id, a series by its label with a
   * title of its own, a series that no chart has, or `false` for none. Else it is the first chart that is neither of
   * times nor of rates.
   */
  figure?:
    | string
    | false
    | { chart: string; series?: string; title: string }
    | (Pick<ChartSeries, 'metric' | 'stat'> & { title: string });
}

export interface ChartSpec {
  id: string;
  title: string;
  unit: string;
  help: string;
  scale?: 'linear' | 'log';
  /** Upper end of the axis, such as 1 for a ratio, unless a value is higher. */
  top?: number;
  series: readonly ChartSeries[];
}
