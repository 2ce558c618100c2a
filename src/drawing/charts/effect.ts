/** How the first chart shows the effect that the narration tells. */
import type { ChartRowData, Effect, Narration } from '../../protocol/messages';
import type { LabSignals } from '../../scenario/lab/chart-spec';
import type { SignalChartId } from '../../scenario/lab/signals';
import { formatLatency, formatRate } from '../../scenario/text/signal-format';
import type { Plotted } from './lesson-chart';
import { highest, pointsFromPairs } from './shapes';
import type { Subject } from './subject';

const OUTCOMES = {
  failed: { says: 'requests failed', one: 'request failed' },
  degraded: { says: 'requests got a fallback', one: 'request got a fallback' },
};

export const FAILED_REQUESTS: Plotted = { ...OUTCOMES.failed, stat: 'count' };

const SIGNALS: Readonly<Record<Extract<Effect, { kind: 'signal' }>['signal'], Plotted>> = {
  inFlight: { says: 'requests in flight', stat: 'last' },
  waitingMs: { title: 'Oldest request', says: 'pending', stat: 'last', format: formatLatency },
  fallback: { title: 'Fallbacks', says: 'req/s', stat: 'window', format: formatRate },
  throughput: { title: 'Throughput', says: 'req/s', stat: 'window', format: formatRate },
  p50Ms: { title: 'Median request latency', says: 'p50', stat: 'window', format: formatLatency },
  p99Ms: { title: 'Request latency', says: 'p99', stat: 'window', format: formatLatency },
};

/** The effect to plot. A lesson step and a cell of *Compare* keep their chart, and so do roles while they are told. */
export function effectFor(
  { step, first, showsRoles }: Subject,
  narration: Pick<Narration, 'effect' | 'tellsLeader'> | null | undefined,
): Effect | undefined {
  return step || first || (showsRoles && narration?.tellsLeader) ? undefined : narration?.effect;
}

/** A forecast has no narration. Unless an effect is plotted already, it counts the requests that will fail. */
export function forecastEffect(playheadUs: number): Effect {
  return { kind: 'requests', outcome: 'failed', sinceUs: playheadUs, ignoresEarlierFaults: true };
}

/** Failures displace the lab's figure if that stays at zero, or if they are new and it is no total of damage. */
export function forecastsFailures(
  { step, first, figure }: Subject,
  present: ChartRowData,
  { effect, lesson }: ChartRowData,
): boolean {
  if (step || first || !effect?.value) return false;
  const isFlat = !lesson?.value && highest(pointsFromPairs(lesson?.points ?? [])) === 0;
  return isFlat || (figure?.stat !== 'count' && present.signals.now.errors === 0);
}

/** The standard chart that shows an effect already. It is not drawn twice, and is the one to show where only one fits. */
export function standardChartOf(
  effect: Effect | undefined,
  { waits }: LabSignals,
): SignalChartId | undefined {
  if (effect?.kind !== 'signal') return undefined;
  if (effect.signal === 'throughput') return 'throughput';
  return ['p99Ms', 'waitingMs'].includes(effect.signal) && !waits ? 'latency' : undefined;
}

/** Shortens a clause to a caption: `jobs were lost` to `jobs lost`, and without a remark at its end. */
function captionOf(clause: string): string {
  return clause
    .replace(/(,| \().*/, '')
    .replace(/^((?:\S+ ){1,2})(?:is|are|was|were|ha(?:s|ve) been) /, '$1');
}

export function plottedOf(effect: Effect): Plotted {
  if (effect.kind === 'signal') return SIGNALS[effect.signal];
  if (effect.kind === 'requests') return { ...OUTCOMES[effect.outcome], stat: 'count' };
  const [one, says] = [captionOf(effect.one), captionOf(effect.many)];
  return { says, one, stat: effect.isGauge ? 'last' : 'count' };
}
