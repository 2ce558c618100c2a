/** Consistency anomalies that the status of a request does not show, such as stale reads and lost writes. */

const STALE = {
  question: 'Why did this read get a stale value?',
  label: 'stale read',
  ends: '{me} gets the stale value, although a newer one was acknowledged.',
};

/** The wording for each anomaly, keyed by the counter in which kinds count it. `{me}` is the node that counted it. */
export const ANOMALIES = {
  lostWrites: {
    question: 'Why was this write lost, although it was acknowledged?',
    label: 'lost',
    ends: 'The new primary does not have this write. It is lost.',
  },
  chargedAgain: {
    question: 'Why was this order charged twice?',
    label: 'charged again',
    ends: 'The payment is retried, and {me} charges the order a second time.',
  },
  staleReads: STALE,
  staleBalances: STALE,
  outdatedReads: STALE,
  newest: STALE,
  wrongAnswers: {
    question: 'Why was this response wrong?',
    label: 'wrong response',
    ends: 'The response is wrong, and {me} cannot tell.',
  },
  ownMissing: {
    question: 'Why did this user not see their own change?',
    label: 'stale read',
    ends: '{me} gets a response without the user’s own change.',
  },
} as const;

export type AnomalyName = keyof typeof ANOMALIES;

export function isAnomaly(metric: string): metric is AnomalyName {
  return Object.hasOwn(ANOMALIES, metric);
}

/** Whether the anomaly is a stale read, as opposed to lost or incorrect data. */
export function isStale(name: AnomalyName | undefined): boolean {
  return name !== undefined && ANOMALIES[name].label === STALE.label;
}
