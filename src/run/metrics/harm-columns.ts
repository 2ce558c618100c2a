/** What the story chart counts downwards, in its columns. No harm stands left of the fault that caused it. */
import { askedBetween } from '../../kernel/asked';
import type { Metrics } from '../../kernel/metrics';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/time';
import { copyWorld } from '../../kernel/world';
import type { Counted } from '../../scenario/beats';
import type { AskedColumns } from './asked-columns';
import { checkpointAtTime } from '../history/checkpoints';
import type { Branch } from '../history/log';
import { measure } from './measure';
import { countOf, metricsOf } from './metrics-of';
import type { Session } from '../session';

export interface HarmAsk {
  /** The lab's own harm; failed requests when left out. */
  counted?: Counted | null;
  /** The time of the press, from which the total counts; the first input when left out. */
  sinceUs?: number;
}

export interface HarmColumns {
  /** Failed requests by the time they were asked, or that of the fault if they were under way then. */
  failed: number[];
  /** The lab's own harm, where that is something else; and its opposite, where that is not the answers. */
  own: number[] | null;
  opposite: number[] | null;
  /** The time from which on the harm is the user's work; Infinity before the first input. */
  sinceUs: number;
  /** The harm since then, or else in all columns. */
  total: number;
}

/** Before any input, a time or a level is that of the last moments, and not that of the start of the run. */
const LATELY_US = 3 * US_PER_S;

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
  { counted, sinceUs: pressUs }: HarmAsk,
): HarmColumns {
  const { branch, playheadUs } = session;
  const times = branch.inputs.flatMap(({ atUs, muted }) => (muted || atUs > playheadUs + 1 ? [] : [atUs]));
  const sinceUs = pressUs ?? Math.min(...times);
  const failed = failedColumns(session, columns, clients, times);
  if (!counted) return { failed, own: null, opposite: null, sinceUs, total: sum(failed) };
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
  return {
    failed,
    own: isRequests ? null : along(exactAt(sinceUs, counted)),
    opposite: counted.opposite ? along(exactAt(sinceUs, { ...counted.opposite, stat: 'count' })) : null,
    sinceUs,
    total: counted.stat === 'count' ? Math.round(total) : total,
  };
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
