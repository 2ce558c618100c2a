/** Summarises the outcomes of client requests since an action, and finds which clients are affected. */
import { askedBetween, type AskedSums } from '../../kernel/asked';
import type { Metrics } from '../../kernel/metrics';
import { firstWindowAfter } from '../../kernel/first-window';
import { windowsBetween } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { valueAt } from '../../kernel/sparse';
import type { SimNode } from '../../kernel/world';
import { totalsSince } from '../metrics/exact-count';
import { sourcesOf as countersOf } from '../metrics/scope';
import { countIn, endCounters, ERROR_REASONS } from '../metrics/signals';
import type { Look } from './look';
import { chartedClients } from './signal-words';

/** The requests that were sent in one metric window. */
interface Column extends AskedSums {
  fromUs: number;
  toUs: number;
}

/** The requests that some clients sent in one interval. `asked` is their number. */
export interface Stretch {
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
const FEWEST_JUDGED = 3;

const NOTABLE = { count: 5, share: 0.1 };

/** More clients than this are not named individually. */
const MOST_NAMED = 3;

/** The outcomes of client requests since the action. */
export interface Fate {
  /** The clients that this describes; empty when it describes all. */
  from: readonly SimNode[];
  /** The requests since the action, with those in flight then. `givenUp` equals the count of the lesson's chart. */
  since: Stretch;
  /** Some requests have been pending for so long that a response is unlikely. */
  isStuck: boolean;
  /** The unsuccessful share of the newest requests that are due; null while there are too few. */
  share: number | null;
  /** Nearly all requests succeeded before the action. */
  wasHealthy: boolean;
  /** The error rate before the action. */
  usualShare: number;
  /** Successful responses are arriving, at more than half the baseline rate, whatever becomes of older requests. */
  coming: boolean;
  /** No request has succeeded for much longer than the longest gap in the baseline. */
  silent: boolean;
}

/** The client nodes, at which requests begin. */
export function sourcesOf(look: Look): SimNode[] {
  return look.world.nodes.filter((node) => look.kindOf(node).isSource === true);
}

/** The request counts of one client node, window by window. */
function columnsOf({ usualFromUs }: Look, m: Metrics, { index }: SimNode): Column[] {
  const closed = m.fast.slice(firstWindowAfter(m.fast, usualFromUs));
  return [...closed, { fromUs: m.fromUs, toUs: m.closesAtUs }].map(({ fromUs, toUs }) => ({
    fromUs,
    toUs,
    ...askedBetween(m, fromUs, toUs, index),
  }));
}

function stretch(look: Look, columns: readonly Column[], fromUs: number, toUs: number): Stretch {
  const { dueUs } = look;
  const sum: Stretch = { fromUs, toUs, asked: 0, due: 0, without: 0, givenUp: 0, lastUs: -1 };
  for (const column of columns) {
    if (column.fromUs < fromUs || column.fromUs >= toUs) continue;
    const isDue = column.toUs <= dueUs;
    const without = isDue ? column.asked - column.answered : column.givenUp;
    sum.due += isDue ? column.asked : column.answered + column.givenUp;
    sum.asked += column.asked;
    sum.without += without;
    sum.givenUp += column.givenUp;
    if (without > 0) sum.lastUs = Math.max(sum.lastUs, column.toUs);
  }
  return sum;
}

/** The start of the window that contains a time. Old windows are merged, so an unaligned count would shrink. */
function startOf(columns: readonly Column[], us: number): number {
  return columns.find(({ fromUs, toUs }) => fromUs <= us && us < toUs)?.fromUs ?? us;
}

/**
 * The errors of some clients that ended since a time, as the charts count them.
 * @param metrics those of the run, or of one that was the same until that time
 */
export function errorsSince(
  { session, nowUs }: Look,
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

function fateOf(look: Look, sources: readonly SimNode[], from: readonly SimNode[]): Fate {
  const { atUs, nowUs, dueUs, patienceUs, action } = look;
  const columns = sources.flatMap((source) => columnsOf(look, look.metrics, source));
  // In a window that is not due yet only the fast outcomes are known, which would bias the share.
  const judgedUs = startOf(columns, dueUs);
  const lately = stretch(look, columns, Math.max(action.healedUs ?? atUs, judgedUs - JUDGED_US), judgedUs);
  const underWayUs = startOf(columns, atUs - patienceUs);
  const usual = stretch(look, columns, look.usualFromUs, underWayUs);
  const longAgo = stretch(look, columns, atUs - patienceUs, nowUs - STUCK_AFTER * patienceUs);
  const wasHealthy = usual.without <= 0.03 * usual.due;
  const answers = (fromUs: number, toUs = nowUs): number =>
    sources.reduce((sum, { id }) => sum + look.count(`${id}.requests.completed`, fromUs, toUs), 0);
  const usualPerSec = (answers(look.usualFromUs, atUs) * US_PER_S) / Math.max(1, atUs - look.usualFromUs);
  // The action can fail requests that were in flight, so they count, unless requests were failing before it anyway.
  const since = stretch(look, columns, wasHealthy ? underWayUs : atUs, Infinity);
  if (since.givenUp > 0) since.givenUp = errorsSince(look, look.metrics, sources, atUs);
  return {
    from,
    since,
    isStuck: longAgo.without > longAgo.givenUp,
    share: lately.due < FEWEST_JUDGED ? null : lately.without / lately.due,
    wasHealthy,
    usualShare: usual.givenUp / Math.max(1, usual.due),
    coming: answers(nowUs - US_PER_S) > 0.5 * usualPerSec,
    silent: isSilent(look, sources),
  };
}

/** Whether no request has succeeded for three times the longest gap in the baseline. */
function isSilent(look: Look, sources: readonly SimNode[]): boolean {
  const { metrics, atUs, nowUs, usualFromUs, session } = look;
  const indices = sources.map(({ index }) => session.model.nodeMetrics[index].requests + 1);
  let lastUs = usualFromUs;
  let longestUs = 0;
  for (const { fromUs, toUs, counters } of windowsBetween(metrics, usualFromUs, nowUs, nowUs)) {
    if (indices.every((index) => valueAt(counters, index) === 0)) continue;
    if (fromUs < atUs) longestUs = Math.max(longestUs, fromUs - lastUs);
    lastUs = toUs;
  }
  return nowUs - Math.max(lastUs, atUs) > Math.max(500 * US_PER_MS, 3 * longestUs);
}

/** Whether the rare failures of the baseline account for a notable part of all failures since the action. */
export function failsAnyway({ wasHealthy, usualShare, since }: Fate): boolean {
  return wasHealthy && usualShare * since.due >= Math.max(NOTABLE.count, NOTABLE.share * since.givenUp);
}

/**
 * The outcomes for the clients that the charts count, if they are affected. Otherwise for the affected clients, if
 * they are few and others are unaffected. Otherwise for all.
 */
export function fateOfRequests(look: Look): Fate {
  const sources = sourcesOf(look);
  const whole = fateOf(look, sources, []);
  if (sources.length < 2 || whole.since.without === 0) return whole;
  const charted = chartedClients(look);
  const onCharts = charted.length > 0 && charted.length <= MOST_NAMED && fateOf(look, charted, charted);
  if (onCharts && onCharts.since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0) return onCharts;
  const fates = sources.map((source) => fateOf(look, [source], [source]));
  // Clients whose requests are only pending so far are affected too.
  if (whole.silent && fates.every(({ since }) => since.without > 0)) return whole;
  const hit = sources.filter((_, i) => fates[i].since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0);
  // A client counts as unaffected only when enough of its requests are due.
  const isSure = fates.every(({ since }) => since.without > 0 || since.due >= FEWEST_JUDGED);
  if (!isSure || hit.length === sources.length || hit.length > MOST_NAMED) return whole;
  return fateOf(look, hit, hit);
}

/**
 * The number of requests that failed because of the action; negative when the action has saved some.
 * @param without the metrics of the same run without the action
 * @returns null when that run sent different requests, as closed-loop clients do
 */
export function lostByAction(look: Look, { since, from }: Fate, without: Metrics): number | null {
  const sources = from.length > 0 ? from : sourcesOf(look);
  const columns = sources.flatMap((source) => columnsOf(look, without, source));
  const there = stretch(look, columns, since.fromUs, since.toUs);
  return there.asked === since.asked ? since.givenUp - errorsSince(look, without, sources, look.atUs) : null;
}
