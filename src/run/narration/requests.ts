/** Summarises the outcomes of client requests since an action, and finds which clients are affected. */
import { cohortsBetween, type CohortTotals } from '../../kernel/request-cohorts';
import type { Metrics } from '../../kernel/metrics';
import { firstWindowAfter } from '../../kernel/first-window';
import { windowsBetween } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { valueAt } from '../../kernel/sparse';
import type { SimNode } from '../../kernel/world';
import { totalsSince } from '../metrics/exact-count';
import { signalSourcesOf as countersOf } from '../metrics/scope';
import { countIn, endCounters, ERROR_REASONS } from '../metrics/signals';
import type { NarrationContext } from './context';
import { chartedClients } from './signal-words';

/** The requests that were sent in one metric window. */
interface WindowCounts extends CohortTotals {
  fromUs: number;
  toUs: number;
}

/** The requests that some clients sent in one interval. `asked` is their number. */
export interface IntervalCounts {
  fromUs: number;
  toUs: number;
  asked: number;
  /** Those that have ended, or should have by now. */
  due: number;
  /** Those of the due requests without a successful response, and those of these that have definitely failed. */
  without: number;
  givenUp: number;
  /** The end of the last window in which a request without a successful response was sent; −1 for none. */
  lastUs: number;
}

/** The current share of unsuccessful requests is measured over this time. */
const JUDGED_US = 1.5 * US_PER_S;
/** A request is stuck after this multiple of the normal latency bound. */
const STUCK_AFTER = 3;
/** Fewer requests than this give no meaningful share. */
const MIN_DUE_REQUESTS = 3;

const NOTABLE = { count: 5, share: 0.1 };

/** More clients than this are not named individually. */
const MAX_NAMED = 3;

/** The outcomes of client requests since the action. */
export interface RequestOutcomes {
  /** The clients that this describes; empty when it describes all. */
  from: readonly SimNode[];
  /** The requests since the action, with those in flight then. `givenUp` equals the count of the lesson's chart. */
  since: IntervalCounts;
  /** Some requests have been pending for so long that a response is unlikely. */
  isStuck: boolean;
  /** The unsuccessful share of the newest requests that are due; null while there are too few. */
  share: number | null;
  /** Nearly all requests succeeded before the action. */
  wasHealthy: boolean;
  /** The error rate before the action. */
  baselineErrorRate: number;
  /** Successful responses are arriving, at more than half the baseline rate, whatever becomes of older requests. */
  isServing: boolean;
  /** No request has succeeded for much longer than the longest gap in the baseline. */
  isSilent: boolean;
}

/** The client nodes, at which requests begin. */
export function sourcesOf(context: NarrationContext): SimNode[] {
  return context.world.nodes.filter((node) => context.kindOf(node).isSource === true);
}

/** The request counts of one client node, window by window. */
function windowCountsOf(
  { baselineFromUs }: NarrationContext,
  metrics: Metrics,
  { index }: SimNode,
): WindowCounts[] {
  const closed = metrics.fast.slice(firstWindowAfter(metrics.fast, baselineFromUs));
  return [...closed, { fromUs: metrics.fromUs, toUs: metrics.closesAtUs }].map(({ fromUs, toUs }) => ({
    fromUs,
    toUs,
    ...cohortsBetween(metrics, fromUs, toUs, index),
  }));
}

function sumInterval(
  context: NarrationContext,
  windows: readonly WindowCounts[],
  fromUs: number,
  toUs: number,
): IntervalCounts {
  const { dueUs } = context;
  const sum: IntervalCounts = { fromUs, toUs, asked: 0, due: 0, without: 0, givenUp: 0, lastUs: -1 };
  for (const counts of windows) {
    if (counts.fromUs < fromUs || counts.fromUs >= toUs) continue;
    const isDue = counts.toUs <= dueUs;
    const without = isDue ? counts.asked - counts.answered : counts.givenUp;
    sum.due += isDue ? counts.asked : counts.answered + counts.givenUp;
    sum.asked += counts.asked;
    sum.without += without;
    sum.givenUp += counts.givenUp;
    if (without > 0) sum.lastUs = Math.max(sum.lastUs, counts.toUs);
  }
  return sum;
}

/** The start of the window that contains a time. Old windows are merged, so an unaligned count would shrink. */
function windowStartOf(windows: readonly WindowCounts[], us: number): number {
  return windows.find(({ fromUs, toUs }) => fromUs <= us && us < toUs)?.fromUs ?? us;
}

/**
 * The errors of some clients that ended since a time, as the charts count them.
 * @param metrics those of the run, or of one that was the same until that time
 */
export function errorsSince(
  { session, nowUs }: NarrationContext,
  metrics: Metrics,
  sources: readonly SimNode[],
  sinceUs: number,
): number {
  const victims = sources.map(({ id }) => id);
  const counters = endCounters(countersOf(session.model, { victims }), ERROR_REASONS);
  const inWindows = (of: Metrics): number =>
    countIn(windowsBetween(of, sinceUs, Infinity, nowUs + 1), counters);
  const own = totalsSince(session, counters, sinceUs).at(-1)?.total ?? 0;
  return own + inWindows(metrics) - inWindows(session.sim.world.metrics);
}

function outcomesOf(
  context: NarrationContext,
  sources: readonly SimNode[],
  from: readonly SimNode[],
): RequestOutcomes {
  const { atUs, nowUs, dueUs, latencyBoundUs, action } = context;
  const windows = sources.flatMap((source) => windowCountsOf(context, context.metrics, source));
  // In a window that is not due yet only the fast outcomes are known, which would bias the share.
  const judgedUs = windowStartOf(windows, dueUs);
  const lately = sumInterval(
    context,
    windows,
    Math.max(action.healedUs ?? atUs, judgedUs - JUDGED_US),
    judgedUs,
  );
  const inFlightFromUs = windowStartOf(windows, atUs - latencyBoundUs);
  const baseline = sumInterval(context, windows, context.baselineFromUs, inFlightFromUs);
  const longAgo = sumInterval(context, windows, atUs - latencyBoundUs, nowUs - STUCK_AFTER * latencyBoundUs);
  const wasHealthy = baseline.without <= 0.03 * baseline.due;
  const answers = (fromUs: number, toUs = nowUs): number =>
    sources.reduce((sum, { id }) => sum + context.count(`${id}.requests.completed`, fromUs, toUs), 0);
  const usualPerSec =
    (answers(context.baselineFromUs, atUs) * US_PER_S) / Math.max(1, atUs - context.baselineFromUs);
  // The action can fail requests that were in flight, so they count, unless requests were failing before it anyway.
  const since = sumInterval(context, windows, wasHealthy ? inFlightFromUs : atUs, Infinity);
  if (since.givenUp > 0) since.givenUp = errorsSince(context, context.metrics, sources, atUs);
  return {
    from,
    since,
    isStuck: longAgo.without > longAgo.givenUp,
    share: lately.due < MIN_DUE_REQUESTS ? null : lately.without / lately.due,
    wasHealthy,
    baselineErrorRate: baseline.givenUp / Math.max(1, baseline.due),
    isServing: answers(nowUs - US_PER_S) > 0.5 * usualPerSec,
    isSilent: isSilent(context, sources),
  };
}

/** Whether no request has succeeded for three times the longest gap in the baseline. */
function isSilent(context: NarrationContext, sources: readonly SimNode[]): boolean {
  const { metrics, atUs, nowUs, baselineFromUs, session } = context;
  const indices = sources.map(({ index }) => session.model.nodeMetrics[index].requests + 1);
  let lastUs = baselineFromUs;
  let longestUs = 0;
  for (const { fromUs, toUs, counters } of windowsBetween(metrics, baselineFromUs, nowUs, nowUs)) {
    if (indices.every((index) => valueAt(counters, index) === 0)) continue;
    if (fromUs < atUs) longestUs = Math.max(longestUs, fromUs - lastUs);
    lastUs = toUs;
  }
  return nowUs - Math.max(lastUs, atUs) > Math.max(500 * US_PER_MS, 3 * longestUs);
}

/** Whether the rare failures of the baseline account for a notable part of all failures since the action. */
export function failsAnyway({ wasHealthy, baselineErrorRate, since }: RequestOutcomes): boolean {
  return (
    wasHealthy && baselineErrorRate * since.due >= Math.max(NOTABLE.count, NOTABLE.share * since.givenUp)
  );
}

/**
 * The outcomes for the clients that the charts count, if they are affected. Otherwise for the affected clients, if
 * they are few and others are unaffected. Otherwise for all.
 */
export function summarizeRequests(context: NarrationContext): RequestOutcomes {
  const sources = sourcesOf(context);
  const whole = outcomesOf(context, sources, []);
  if (sources.length < 2 || whole.since.without === 0) return whole;
  const charted = chartedClients(context);
  const onCharts = charted.length > 0 && charted.length <= MAX_NAMED && outcomesOf(context, charted, charted);
  if (onCharts && onCharts.since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0) return onCharts;
  const perClient = sources.map((source) => outcomesOf(context, [source], [source]));
  // Clients whose requests are only pending so far are affected too.
  if (whole.isSilent && perClient.every(({ since }) => since.without > 0)) return whole;
  const hit = sources.filter(
    (_, i) => perClient[i].since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0,
  );
  // A client counts as unaffected only when enough of its requests are due.
  const isSure = perClient.every(({ since }) => since.without > 0 || since.due >= MIN_DUE_REQUESTS);
  if (!isSure || hit.length === sources.length || hit.length > MAX_NAMED) return whole;
  return outcomesOf(context, hit, hit);
}

/**
 * The number of requests that failed because of the action; negative when the action has saved some.
 * @param without the metrics of the same run without the action
 * @returns null when that run sent different requests, as closed-loop clients do
 */
export function countFailedByAction(
  context: NarrationContext,
  { since, from }: RequestOutcomes,
  without: Metrics,
): number | null {
  const sources = from.length > 0 ? from : sourcesOf(context);
  const windows = sources.flatMap((source) => windowCountsOf(context, without, source));
  const there = sumInterval(context, windows, since.fromUs, since.toUs);
  return there.asked === since.asked
    ? since.givenUp - errorsSince(context, without, sources, context.atUs)
    : null;
}
