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
  /** A counter that is taken off. Both it and the metric of a counter may be patterns. */
  less?: string;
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
  colour?: 'calm' | 'good' | 'warn' | 'bad' | 'muted';
}

/** What a lab says about its signals, where the defaults do not fit. Names are those of nodes or groups. */
export interface LabSignals {
  /** The clients whose requests count, without those that they mark as aside. By default the clients on screen. */
  victims?: readonly string[];
  /**
   * Latency is that of the jobs or messages that these nodes report to the observer. `title` follows "p99". With `min`, a second is written as
   * a minute, as on the clock in the lab's diagram.
   */
  waits?: { title: string; of: readonly string[]; unit?: 'min' };
  /** What the throughput counts, where a success is less than the whole work: `orders accepted`. */
  successes?: string;
  /** Patterns of the counters of hits and lookups, and what the ratio is of. By default those of all caches. */
  hits?: { of?: string; metric?: string; over?: string };
  /** Windows stay a second long in a short step: most shorter ones would be empty. */
  hasFewRequests?: true;
}

export interface ChartSpec {
  id: string;
  /** Its id in a release. The chart of a signal has that id now. */
  formerId?: string;
  title: string;
  unit: string;
  help: string;
  scale?: 'linear' | 'log';
  /** Upper end of the axis, such as 1 for a ratio, unless a value is higher. */
  top?: number;
  series: readonly ChartSeries[];
}
