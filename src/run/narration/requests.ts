/** The fate of the requests of clients since an action, and the clients that feel it. */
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

/** Requests that were asked in one window. */
interface Column extends AskedSums {
  fromUs: number;
  toUs: number;
}

/** Requests of some clients that were asked in one stretch of time. */
export interface Stretch {
  fromUs: number;
  toUs: number;
  asked: number;
  /** Those that are decided, or should be by now. */
  due: number;
  /** Those of them without a good answer, and those of these that are given up. */
  without: number;
  givenUp: number;
  /** End of the last window in which one was asked that has no good answer; −1 for none. */
  lastUs: number;
}

/** The newest requests that can be judged were asked in so much time. */
const JUDGED_US = 1.5 * US_PER_S;
/** So many times what an answer usually takes at most is far too long. */
const STUCK_AFTER = 3;
/** Fewer say nothing of a share. */
const FEWEST_JUDGED = 3;

const NOTABLE = { count: 5, share: 0.1 };

/** More clients than these are not called by name. */
const MOST_NAMED = 3;

/** The state of the requests of clients. */
export interface Fate {
  /** The clients that it is about; empty when it is about all. */
  from: readonly SimNode[];
  /** Since the action, with those that were in flight then. `givenUp` is the count of the lesson chart. */
  since: Stretch;
  /** Some have waited for so long that they will hardly get an answer. */
  isStuck: boolean;
  /** The newest ones that can be judged; null while there are too few. */
  share: number | null;
  /** Nearly all requests got a good answer before the action. */
  wasHealthy: boolean;
  /** The share that failed before the action. */
  usualShare: number;
  /** Good answers come in again, whatever becomes of those that were asked before. */
  coming: boolean;
  /** Nobody has had a good answer for much longer than there usually is none. */
  silent: boolean;
}

/** The nodes at which requests begin. */
export function sourcesOf(look: Look): SimNode[] {
  return look.world.nodes.filter((node) => look.kindOf(node).isSource === true);
}

/** The fate of the requests of one client node, window by window. */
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

/** The start of the window that a time lies in. Old windows are merged, so the count would shrink without it. */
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
  // In a window that is not due yet, only the quick ends would count.
  const judgedUs = startOf(columns, dueUs);
  const lately = stretch(look, columns, Math.max(action.healedUs ?? atUs, judgedUs - JUDGED_US), judgedUs);
  const underWayUs = startOf(columns, atUs - patienceUs);
  const usual = stretch(look, columns, look.usualFromUs, underWayUs);
  const longAgo = stretch(look, columns, atUs - patienceUs, nowUs - STUCK_AFTER * patienceUs);
  const wasHealthy = usual.without <= 0.03 * usual.due;
  const answers = (fromUs: number, toUs = nowUs): number =>
    sources.reduce((sum, { id }) => sum + look.count(`${id}.requests.completed`, fromUs, toUs), 0);
  const usualPerSec = (answers(look.usualFromUs, atUs) * US_PER_S) / Math.max(1, atUs - look.usualFromUs);
  // The action can fail requests that were in flight, unless requests were lost before it anyway.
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

/** Tells whether no good answer has come for three times as long as there usually is none. */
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

/** The rare failures of a healthy system have added up to a notable part of all since the action. */
export function failsAnyway({ wasHealthy, usualShare, since }: Fate): boolean {
  return wasHealthy && usualShare * since.due >= Math.max(NOTABLE.count, NOTABLE.share * since.givenUp);
}

/** Of the clients that the charts count, if they are hit. Otherwise of those that are hit while others are not. */
export function fateOfRequests(look: Look): Fate {
  const sources = sourcesOf(look);
  const whole = fateOf(look, sources, []);
  if (sources.length < 2 || whole.since.without === 0) return whole;
  const charted = chartedClients(look);
  const onCharts = charted.length > 0 && charted.length <= MOST_NAMED && fateOf(look, charted, charted);
  if (onCharts && onCharts.since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0) return onCharts;
  const fates = sources.map((source) => fateOf(look, [source], [source]));
  // Clients that only wait so far do not fare well either.
  if (whole.silent && fates.every(({ since }) => since.without > 0)) return whole;
  const hit = sources.filter((_, i) => fates[i].since[whole.since.givenUp > 0 ? 'givenUp' : 'without'] > 0);
  // Others fare well only when enough of their requests can be judged.
  const isSure = fates.every(({ since }) => since.without > 0 || since.due >= FEWEST_JUDGED);
  if (!isSure || hit.length === sources.length || hit.length > MOST_NAMED) return whole;
  return fateOf(look, hit, hit);
}

/**
 * The number of lost requests that would not have been lost without the action; below 0 when the action has saved some.
 * @param without the numbers of the same run without it
 * @returns null when other requests were asked there: clients that wait for an answer before they ask again
 */
export function lostByAction(look: Look, { since, from }: Fate, without: Metrics): number | null {
  const sources = from.length > 0 ? from : sourcesOf(look);
  const columns = sources.flatMap((source) => columnsOf(look, without, source));
  const there = stretch(look, columns, since.fromUs, since.toUs);
  return there.asked === since.asked ? since.givenUp - errorsSince(look, without, sources, look.atUs) : null;
}
