/** A number of a run, as data. `run/metrics/measure.ts` reads it. */

/** `count` and `rate` are of counters, `last` and `max` of gauges, percentiles of histograms, `mean` of the last two. */
export type Stat = 'count' | 'rate' | 'last' | 'max' | 'mean' | 'p50' | 'p95' | 'p99';

/** Lesson steps and stored guides each allow some of the stats, and have words of their own. */
export interface Measure<S extends string = Stat> {
  /** `c*.reads` and `a.{x,y}` name several. They are added, their means averaged, and their samples ranked together. */
  metric: string;
  stat: S;
}
