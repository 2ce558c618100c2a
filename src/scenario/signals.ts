/** Whose requests the signals count, and in which windows. `run/metrics/signals.ts` defines the signals. */
import type { LabSignals } from './chart-spec';

const US_PER_S = 1_000_000;
/** Counters have windows of this length, so every window of a signal is made of whole ones. */
export const COUNTED_US = 100_000;

export interface SignalScope extends LabSignals {
  /** The nodes and groups on screen, where those are not all. */
  shown?: readonly string[] | null;
  /** One node in place of the clients: the requests that it serves, or those that it sends if it is a client. */
  node?: string;
}

/** Adjoining windows of one length, of which one begins at `originUs`. */
export interface Grid {
  windowUs: number;
  originUs: number;
}

/** The grid of a guided step, which holds until the step ends. */
export interface StepGrid extends Grid {
  untilUs: number;
}

export const PLAIN_GRID: Grid = { windowUs: US_PER_S, originUs: 0 };

export function gridAt(step: StepGrid | null | undefined, us: number): Grid {
  return step && us <= step.untilUs ? { windowUs: step.windowUs, originUs: step.originUs } : PLAIN_GRID;
}

/** The start of the window in which a time lies. */
export function windowStart({ windowUs, originUs }: Grid, us: number): number {
  return originUs + Math.floor((us - originUs) / windowUs) * windowUs;
}

const FAILURES = /^(.+)\.requests\.\{failed,rejected,timedOut,dropped\}$/;

/** The node whose failed requests a metric counts; empty for any other metric. */
export function victimOf(metric = ''): string {
  return FAILURES.exec(metric)?.[1] ?? '';
}

/** @param metric of the lesson's figure. When it counts the failures of one client, only that client's requests count */
export function scopeOf(
  { victims, waits, hits }: LabSignals,
  shown?: SignalScope['shown'],
  metric?: string,
): SignalScope {
  const victim = victimOf(metric);
  return { victims: victim === '' ? victims : [victim], waits, hits, shown };
}

export const SIGNAL_CHART_IDS = ['hit-ratio', 'throughput', 'latency', 'in-flight'] as const;
export type SignalChartId = (typeof SIGNAL_CHART_IDS)[number];

/** Ids of released lab charts that repeated a signal. */
const SUCCESSORS: Readonly<Record<SignalChartId, readonly string[]>> = {
  'hit-ratio': ['hits', 'cache-hits'],
  throughput: ['answers', 'errors', 'goodput', 'operations', 'requests', 'users', 'clients'],
  latency: ['response-time', 'read-time', 'time'],
  'in-flight': [],
};

/** The signal's chart to which an id leads, unless the lab has a chart with that id. */
export function signalChartOf(id: string, own: readonly { id: string }[]): SignalChartId | undefined {
  if (own.some((chart) => chart.id === id)) return undefined;
  return SIGNAL_CHART_IDS.find((signal) => signal === id || SUCCESSORS[signal].includes(id));
}
