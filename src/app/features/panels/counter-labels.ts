/** The labels of a node's request counters. */
const COUNTER_LABELS: Readonly<Record<string, string>> = {
  arrived: 'requests received',
  completed: 'succeeded',
  degraded: 'of these with a fallback',
  failed: 'failed',
  rejected: 'rejected',
  timedOut: 'timed out',
  dropped: 'dropped',
  lost: 'lost when it went down',
};

export function counterLabel(name: string): string {
  return COUNTER_LABELS[name] ?? name;
}
