/** The settings of a breaker. The differences between well-known libraries are settings, not code. */
export type BreakerSettings = {
  /**
   * The rule that opens a closed breaker: failures in a row, or a rate among the last calls or over the last period.
   */
  tripRule: 'consecutive' | 'countWindow' | 'timeWindow';
  /** `consecutive`: this many failures in a row open the breaker; at least 1. */
  failuresInARow: number;
  /** `countWindow`: the rates are those of this many last calls; at least 1. */
  windowCalls: number;
  /**
   * `timeWindow`: the rates are those of the last `windowUs`. Old results are removed one bucket at a time. Both
   * values are at least 1.
   */
  windowUs: number;
  windowBuckets: number;
  /** `timeWindow`: a call is counted when it starts, even if it is refused. Its failure is added when it ends. */
  countAtStart: boolean;
  /** `timeWindow`: the window goes on while the breaker is open or half-open, and the breaker closes with it. */
  keepWindow: boolean;
  /**
   * The breaker does not judge rates before it has counted this many calls. A count window never needs more calls
   * than it holds.
   */
  minimumCalls: number;
  /** The breaker opens when this share of the calls has failed, 0 to 1. */
  failureRatio: number;
  /** `atLeast`: a rate equal to its limit opens the breaker. `above`: only a higher rate does. */
  threshold: 'atLeast' | 'above';
  /** The time of the decision in a closed breaker: after every call, or only after a bad one. */
  judgeAfter: 'everyCall' | 'badCalls';
  /** Calls longer than `slowAfterUs` count as slow, and a share of `slowRatio` of slow calls opens the breaker. */
  countSlowCalls: boolean;
  slowAfterUs: number;
  slowRatio: number;
  /** The time for which the breaker stays open before the next trial. */
  openTimeUs: number;
  /** The event that ends the open state: the next call after the open time, or a timer. */
  halfOpenBy: 'nextCall' | 'timer';
  /** The longest time in half-open state. After it the breaker opens again. 0 sets no limit. */
  maxHalfOpenUs: number;
  /** Number of trial calls that are allowed in half-open state; at least 1. */
  halfOpenPermits: number;
  /**
   * The end of a trial call frees its permit. So the permits limit the trial calls at one time, not their total
   * number.
   */
  permitsReturn: boolean;
  /**
   * The condition for closing: the closed breaker's own limits over a window of only the trial calls (`rates`), or a
   * number of good calls without a bad one (`successes`).
   */
  halfOpenRule: 'rates' | 'successes';
  /** `successes`: this many successful trial calls close the breaker; at least 1. */
  successesToClose: number;
  /** A deliberate mistake: the half-open breaker allows all calls at once. */
  letEveryoneIn: boolean;
};

/** Tells whether two breakers have the same settings. */
export function sameSettings(a: BreakerSettings, b: BreakerSettings): boolean {
  return (Object.keys(a) as (keyof BreakerSettings)[]).every((name) => a[name] === b[name]);
}
