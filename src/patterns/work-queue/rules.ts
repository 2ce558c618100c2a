/** The settings of a work queue; times in microseconds. */
export type QueueRules = {
  /**
   * A message is removed when it is delivered. It is never delivered twice, and it is lost when its consumer fails.
   */
  readonly atMostOnce: boolean;
  /** The time for which a delivered message is hidden from other consumers. */
  readonly visibilityUs: number;
  /** Number of deliveries after which a message is dead: at least 1, or Infinity without a dead-letter queue. */
  readonly maxAttempts: number;
  /** The wait after the refusal of the first attempt. It doubles with each further one. */
  readonly backoffUs: number;
  /** Messages of a group are delivered in order, one at a time. */
  readonly ordered: boolean;
  /** A deliberate mistake: the next message of a group is delivered while an earlier one is still being processed. */
  readonly handsOutAhead: boolean;
  /**
   * A deliberate mistake: each of these consumers gets every message, and one failure requeues it for all. Null for
   * none.
   */
  readonly everyone: readonly string[] | null;
};

/** Largest exponent of the backoff. With a first wait of two seconds it gives about twelve days. */
const MAX_EXPONENT = 19;

/** [WQ6] The wait after the refusal of the n-th attempt. */
export function backoffUs({ backoffUs: firstUs }: Pick<QueueRules, 'backoffUs'>, attempts: number): number {
  return firstUs * (1 << Math.min(attempts - 1, MAX_EXPONENT));
}
