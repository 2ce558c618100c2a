/** Computes the time series of the effect that the narration tells, with the same clients. */
import { isFaultName } from '../../kernel/shared/input';
import { sum } from '../../kernel/shared/numbers';
import { valueAt } from '../../kernel/metrics/sparse';
import type { SignalScope } from '../../scenario/lab/signals';
import type { ReplayableRun } from './exact-count';
import { flatWhileIdle, runningTotal, type LessonChartData } from './lesson';
import { signalSourcesOf } from './scope';
import { endCounters, ERROR_REASONS, signalsIn, storedWindows, type Signals, type Span } from './signals';

/** Something to plot. It has no running number, so it stays the same while a run plays. */
export type Effect = {
  /** A total counts from this time, or from the run's first fault if that is earlier. */
  sinceUs: number;
  ignoresEarlierFaults?: true;
} & (
  | {
      kind: 'requests';
      outcome: 'failed' | 'degraded';
      /** The clients, and their names if they are on screen. Default: those that the charts count. */
      from?: { clients: readonly string[]; names: readonly string[] };
    }
  | { kind: 'signal'; signal: 'inFlight' | 'waitingMs' | 'fallback' | 'throughput' | 'p50Ms' | 'p99Ms' }
  | {
      kind: 'harm';
      /** The full names of counters and gauges, which are added up. */
      metrics: readonly string[];
      /** The words after its number. */
      one: string;
      many: string;
      isGauge: boolean;
      /** The node, if it is about one that is on screen. */
      at?: string;
    }
);

function firstFaultUs({ branch }: ReplayableRun): number {
  return branch.inputs
    .filter(({ muted, action }) => !muted && isFaultName(action))
    .reduce((first, { atUs }) => Math.min(first, atUs), Infinity);
}

/** @param charted the windows of the charts, and the period of their large numbers */
export function effectData(
  run: ReplayableRun,
  scope: SignalScope,
  effect: Effect,
  range: Span,
  charted: { windows: readonly Signals[]; now: Signals },
): LessonChartData {
  const sinceUs = Math.min(effect.sinceUs, effect.ignoresEarlierFaults ? Infinity : firstFaultUs(run));
  if (effect.kind === 'harm') return harmData(run, effect.metrics, sinceUs, range);
  if (effect.kind === 'requests') {
    const sources = signalSourcesOf(run.model, effect.from ? { victims: effect.from.clients } : scope);
    const statuses = effect.outcome === 'failed' ? ERROR_REASONS : [effect.outcome];
    return runningTotal(run, endCounters(sources, statuses), sinceUs, range);
  }
  const { signal } = effect;
  const { windows, now } = charted;
  // In a lab with queues the charts have the latency of jobs, and the narration that of requests.
  const requestScope = { ...scope, waits: undefined };
  if (signal === 'inFlight' || signal === 'waitingMs') {
    const points = (scope.waits ? signalsIn(run, requestScope, windows) : windows).flatMap((window) => [
      Math.min(window.toUs, run.playheadUs),
      window[signal],
    ]);
    return { sinceUs, points, value: now[signal] };
  }
  // Each point covers as long a period as the large number, so that the line ends at that number.
  const periods = windows
    .filter(({ toUs }) => toUs < now.toUs)
    .map(({ toUs }) => ({ fromUs: Math.max(0, toUs - (now.toUs - now.fromUs)), toUs }));
  const signals = signalsIn(run, requestScope, [...periods, now]);
  const points = signals.flatMap((period) => [period.toUs, period[signal]]);
  return { sinceUs, points, value: signals[periods.length][signal] };
}

/** The growth of the counters plus the level of the gauges. A run that is compared may lack some of them. */
function harmData(
  run: ReplayableRun,
  metrics: readonly string[],
  sinceUs: number,
  range: Span,
): LessonChartData {
  const places = metrics.flatMap((name) => run.model.catalog.places.get(name) ?? []);
  const [counters, gauges] = ['counter', 'gauge'].map((wanted) =>
    places.filter(({ type }) => type === wanted).map(({ index }) => index),
  );
  const total = runningTotal(run, counters, sinceUs, range);
  if (gauges.length === 0) return total;
  const totalAt = new Map(total.points.flatMap((us, i) => (i % 2 === 0 ? [[us, total.points[i + 1]]] : [])));
  const levels = storedWindows(run, range.fromUs - 1).map(({ toUs, ends }) => {
    const known = gauges.map((index) => valueAt(ends, index)).filter((value) => !Number.isNaN(value));
    return { us: toUs, level: known.length > 0 ? Math.round(sum(known)) : NaN };
  });
  const { level: levelNow } = levels[levels.length - 1];
  return {
    sinceUs,
    points: flatWhileIdle(run, levels).flatMap(({ us, level }) =>
      us <= range.toUs ? [us, level + (totalAt.get(us) ?? 0)] : [],
    ),
    value: total.value > 0 ? total.value + (levelNow || 0) : levelNow,
  };
}
