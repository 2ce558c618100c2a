/** What the story chart counts downwards, in its columns. No harm stands left of the fault that caused it. */
import { askedBetween } from '../../kernel/asked';
import type { Metrics } from '../../kernel/metrics';
import { backdatedIn } from '../../kernel/observer';
import { windowsBetween } from '../../kernel/readings';
import { Simulation } from '../../kernel/simulation';
import { valueAt } from '../../kernel/sparse';
import { US_PER_S } from '../../kernel/time';
import { copyWorld } from '../../kernel/world';
import type { Counted } from '../../scenario/beats';
import type { AskedColumns } from './asked-columns';
import { checkpointAtTime } from '../history/checkpoints';
import type { Branch } from '../history/log';
import { levelLine } from './level';
import { measure } from './measure';
import { countOf, metricsOf, placeOf } from './metrics-of';
import type { Session } from '../session';

export interface HarmAsk {
  /** The lab's own harm; failed requests when left out. */
  counted?: Counted | null;
  /** The time of the press, from which the total counts; the first input when left out. */
  sinceUs?: number;
  /** Harm that is found later is not drawn at the time when it was suffered. */
  foundUs?: number;
}

export interface HarmColumns {
  /** Failed requests by the time they were asked, or that of the fault if they were under way then. */
  failed: number[];
  /** The lab's own harm, where that is something else; and its opposite, where that is not the answers. */
  own: number[] | null;
  opposite: number[] | null;
  /** What the lab counts beside its harm. */
  beside: number[] | null;
  /** The course of a level or a duration, as pairs of seconds and values. */
  level: number[] | null;
  /** The moments at which a trouble has acted, where that is after its input. */
  acts: { atUs: number; text: string }[];
  /** The time from which on the harm is the user's work; Infinity before the first input. */
  sinceUs: number;
  /** The harm since then, or else in all columns. */
  total: number;
}

/** Before any input, a time or a level is that of the last moments, and not that of the start of the run. */
export const LATELY_US = 3 * US_PER_S;

const FAILURES = /^(.+)\.requests\.\{failed,rejected,timedOut,dropped\}$/;

/** The node whose failed requests a metric counts; empty for any other metric. */
export function victimOf(metric = ''): string {
  return FAILURES.exec(metric)?.[1] ?? '';
}

/** The clients whose failed requests are the harm; null when it is something else, or those of all. */
export function clientsOf({ model, sim }: Session, counted: HarmAsk['counted']): number[] | null {
  const index = model.nodeIndex.get(victimOf(counted?.metric));
  return index !== undefined && sim.world.metrics.asked[index] !== null ? [index] : null;
}

/** @param clients indices of the nodes whose requests the columns hold; all when left out */
export function harmColumns(
  session: Session,
  columns: AskedColumns,
  clients: readonly number[] | undefined,
  ask: HarmAsk & Parameters<typeof levelLine>[2],
): HarmColumns {
  const { counted, sinceUs: pressUs, foundUs = Infinity } = ask;
  const { branch, playheadUs } = session;
  const times = branch.inputs.flatMap(({ atUs, muted }) => (muted || atUs > playheadUs + 1 ? [] : [atUs]));
  const sinceUs = pressUs ?? Math.min(...times);
  const failed = failedColumns(session, columns, clients, times);
  if (!counted)
    return {
      failed,
      own: null,
      opposite: null,
      beside: null,
      level: null,
      acts: [],
      sinceUs,
      total: sum(failed),
    };
  const edges = [...columns.asked, 0].map((_, i) => {
    const us = columns.fromUs + i * columns.columnUs;
    // What follows the fault within its column counts for the next one.
    return Math.min(playheadUs, us > sinceUs && us < sinceUs + columns.columnUs ? sinceUs : us);
  });
  const along = (read: Reader): number[] => columns.asked.map((_, i) => read(edges[i], edges[i + 1]) || 0);
  // The first input comes a microsecond after a press.
  const lateUs = pressUs === undefined ? 0 : 1;
  const exactAt = (us: number, what: Counted): Reader =>
    what.stat === 'count' && us <= playheadUs
      ? splitAt(session, what, us, us + lateUs)
      : readerOf(session, what);
  const isRequests = counted.metric === 'errorsPerSec' || clientsOf(session, counted) !== null;
  const calmUs = counted.stat === 'count' ? columns.fromUs : Math.max(0, playheadUs - LATELY_US);
  const fromUs = sinceUs <= playheadUs ? sinceUs + (counted.fromSec ?? 0) * US_PER_S : calmUs;
  const total = exactAt(sinceUs <= playheadUs ? fromUs : Infinity, counted)(
    Math.min(fromUs, playheadUs),
    playheadUs,
  );
  const counts = (metric: string): number[] => along(exactAt(sinceUs, { says: '', metric, stat: 'count' }));
  const { opposite, beside, acts } = counted;
  const less = opposite?.less === undefined ? [] : counts(opposite.less);
  const own = isRequests ? null : along(exactAt(sinceUs, counted));
  const isAtFault = counted.isAtFault && pressUs !== undefined;
  return {
    failed,
    own:
      own &&
      (isAtFault ? atFault(own, edges, sinceUs) : backdated(session, counted, own, edges, sinceUs, foundUs)),
    opposite: opposite
      ? counts(opposite.metric).map((count, i) => Math.max(0, count - (less[i] ?? 0)))
      : null,
    beside: beside ? counts(beside.metric) : null,
    level: levelLine(session, counted, ask, sinceUs),
    acts: acts && pressUs !== undefined ? actsOf(session, acts, pressUs) : [],
    sinceUs,
    total: counted.stat === 'count' ? Math.round(total) : total,
  };
}

/** The column of a time; −1 outside of them. */
function columnAt(edges: readonly number[], us: number): number {
  return us > edges[edges.length - 1]
    ? -1
    : Math.min(
        edges.length - 2,
        edges.findLastIndex((edge) => edge <= us),
      );
}

/** All harm since the fault, in the first column after it. */
function atFault(own: readonly number[], edges: readonly number[], sinceUs: number): number[] {
  const first = columnAt(edges, sinceUs);
  if (first < 0) return [...own];
  return own.map((count, i) => (i < first ? count : i === first ? sum(own.slice(first)) : 0));
}

/** Moves each harm that was found late to the time when it was suffered, but not left of its fault. */
function backdated(
  { model, sim }: Session,
  { metric, stat }: Counted,
  own: readonly number[],
  edges: readonly number[],
  sinceUs: number,
  foundUs: number,
): number[] {
  const moved = [...own];
  const names = stat === 'count' ? metricsOf(model, metric) : [];
  for (const one of backdatedIn(sim.world)) {
    if (!names.includes(one.metric) || one.foundUs > foundUs) continue;
    const sufferedUs = one.foundUs > sinceUs ? Math.max(sinceUs, one.sufferedUs) : one.sufferedUs;
    const [from, to] = [columnAt(edges, one.foundUs), columnAt(edges, sufferedUs)];
    if (from >= 0) moved[from] = Math.max(0, moved[from] - 1);
    if (to >= 0) moved[to]++;
  }
  return moved;
}

/** For each node of the metric, the first window since the press in which it has counted. */
function actsOf(
  { model, sim, playheadUs }: Session,
  { says, metric }: NonNullable<Counted['acts']>,
  pressUs: number,
): HarmColumns['acts'] {
  const windows = windowsBetween(sim.world.metrics, pressUs, playheadUs, playheadUs);
  const acts = metricsOf(model, metric).flatMap((name) => {
    const first = windows.find(({ counters }) => valueAt(counters, placeOf(model, name).index) > 0);
    return first ? { atUs: Math.max(pressUs, first.fromUs), text: `${name.split('.')[0]} ${says}` } : [];
  });
  return acts.sort((a, b) => a.atUs - b.atUs);
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}

type Reader = (fromUs: number, toUs: number) => number;

function readerOf(session: Session, { metric, stat }: Counted): Reader {
  const names = metricsOf(session.model, metric);
  return (fromUs, toUs) => (stat === 'broken' ? NaN : measure(session, stat, names, fromUs, toUs));
}

/** Further from a time than this, no count is in the same window as that time. */
const NEAR_US = 5 * US_PER_S;

/**
 * Reads a count that is exact at one time. Metrics spread a count evenly over its window, so a part of what a fault
 * does at once would stand before the fault.
 * @param firstUs the first time whose events count as after `atUs`
 */
function splitAt(session: Session, counted: Counted, atUs: number, firstUs: number): Reader {
  const { model } = session;
  const read = readerOf(session, counted);
  const [then, lastUs] = [metricsBefore(session, firstUs), Math.max(0, firstUs - 1)];
  const exact = sum(
    metricsOf(model, counted.metric).map((name) => countOf(model, then, name, 0, lastUs, lastUs)),
  );
  const early = read(0, atUs) - exact;
  const since = (us: number): number => {
    if (us === atUs) return 0;
    return us > atUs ? Math.max(0, early + read(atUs, us)) : Math.min(0, early - read(us, atUs));
  };
  return (fromUs, toUs) =>
    toUs < atUs - NEAR_US || fromUs > atUs + NEAR_US ? read(fromUs, toUs) : since(toUs) - since(fromUs);
}

/** A fault is the only cause of what fails after it when nothing was done and nothing failed for so long before. */
const CALM_US = 5 * US_PER_S;

/** @param times of all inputs up to the playhead */
function failedColumns(
  session: Session,
  { fromUs, columnUs, givenUp }: AskedColumns,
  clients: readonly number[] | undefined,
  times: readonly number[],
): number[] {
  const failed = [...givenUp];
  const lost = (metrics: Metrics, from: number, to: number): number =>
    sum((clients ?? [undefined]).map((node) => askedBetween(metrics, from, to, node).givenUp));
  for (const atUs of new Set(times)) {
    const first = Math.ceil((atUs - 1 - fromUs) / columnUs);
    const earlier = times.filter((us) => us < atUs);
    if (first <= 0 || first > failed.length || earlier.some((us) => us > atUs - CALM_US)) continue;
    const from = Math.max(0, first - Math.ceil(CALM_US / columnUs));
    if (sum(failed.slice(from, first)) === 0) continue;
    const then = metricsBefore(session, atUs);
    if (earlier.length > 0 && lost(then, atUs - CALM_US, atUs) > 0) continue;
    for (let i = from; i < first; i++) {
      const later = givenUp[i] - lost(then, fromUs + i * columnUs, fromUs + (i + 1) * columnUs);
      failed[i] -= later;
      if (first < failed.length) failed[first] += later;
    }
  }
  return failed;
}

const pasts = new WeakMap<Session, { inputs: Branch['inputs']; at: Map<number, Metrics> }>();
const PASTS_KEPT = 8;

/** The metrics of a run as they were just before a time. */
function metricsBefore(session: Session, atUs: number): Metrics {
  const { model, kept, branch } = session;
  let past = pasts.get(session);
  if (past?.inputs !== branch.inputs || past.at.size > PASTS_KEPT)
    pasts.set(session, (past = { inputs: branch.inputs, at: new Map() }));
  const known = past.at.get(atUs);
  if (known) return known;
  const sim = new Simulation(model, { without: ['hash'] });
  sim.restore(copyWorld(checkpointAtTime(kept, atUs - 1).world));
  sim.setInputs(branch.inputs);
  sim.advance(atUs - 1, Infinity);
  past.at.set(atUs, sim.world.metrics);
  return sim.world.metrics;
}
