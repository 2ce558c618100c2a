/**
 * The limit to enforce: `limit` requests every `periodUs` microseconds. All calculations use whole numbers: a request
 * costs `periodUs` shares, and every microsecond adds `limit` shares. So with five requests a second the next one is
 * due after exactly .2 s, which a count of seconds in floating point would miss.
 */
export type LimiterSettings = {
  readonly $shared: true;
  readonly algorithm: LimiterAlgorithm;
  /** Requests allowed in a period; a whole number, at least 1. */
  readonly limit: number;
  /** Length of the period, or window, in whole microseconds; at least 1. */
  readonly periodUs: number;
  /**
   * Buckets and GCRA: the number of requests that may arrive at the same time, or wait in the leaky bucket; a whole
   * number, at least 1.
   */
  readonly burst: number;
  /** Breaks the rule of the token bucket: each call adds only whole tokens and loses the fraction. */
  readonly floorsRefill: boolean;
  /** A leaky bucket sends a request on at the beginning of its interval, and not at its end. */
  readonly leavesAtSlotStart?: true;
};

export type LimiterAlgorithm =
  | 'tokenBucket'
  | 'leakyBucket'
  | 'fixedWindow'
  | 'slidingLog'
  | 'slidingCounter'
  | 'gcra';

/** Tells whether two limiters enforce the same limit. */
export function sameSettings(a: LimiterSettings, b: LimiterSettings): boolean {
  return (
    a.algorithm === b.algorithm &&
    a.limit === b.limit &&
    a.periodUs === b.periodUs &&
    a.burst === b.burst &&
    a.leavesAtSlotStart === b.leavesAtSlotStart &&
    a.floorsRefill === b.floorsRefill
  );
}

/** The size of a bucket, in shares. */
export function capacity({ burst, periodUs }: LimiterSettings): number {
  return burst * periodUs;
}

/** The time in which this many shares are added, rounded up to whole microseconds; 0 for none. */
export function sharesTakeUs(shares: number, { limit }: LimiterSettings): number {
  return shares <= 0 ? 0 : Math.ceil(shares / limit);
}

/** The shares that a microsecond adds: `limit` requests per period. */
export function allowedRate({ limit }: LimiterSettings): number {
  return limit;
}
