/** Describes service that is worse than before the faults, although requests do not fail. */
import { formatLatency, formatRate } from '../../scenario/text/signal-format';
import { countIn, endCounters, storedWindows, type Signals } from '../metrics/signals';
import type { Clients } from './clients';
import type { BriefSentence, NarrationPart } from './narration';
import { claim, event, say } from '../shared/narration-parts';

/** With fewer requests per second, a window's throughput is mostly noise. */
const MIN_STEADY_RATE = 10;

interface Degradation {
  parts: NarrationPart[];
  brief: BriefSentence;
}

export function describeDegradation(clients: Clients): Degradation | null {
  return (
    describeCancelled(clients) ??
    describeFallbacks(clients) ??
    describeLatency(clients) ??
    describeThroughput(clients)
  );
}

/** Whether the charts' window shows something. Unless the faults are over, one window alone may be noise. */
function shows({ context, now, previous }: Clients, isSo: (signals: Signals) => boolean): boolean {
  const isHealed = context.action.healedUs !== null;
  return now.toUs > context.startUs && isSo(now) && (isHealed || isSo(previous));
}

/** Whether it was so before the action, or the charts' window, which lags, may have it from then. */
function isOlder({ context, now, beforeAction }: Clients, isSo: (signals: Signals) => boolean): boolean {
  return context.actionUs > context.startUs && (isSo(beforeAction) || now.fromUs < context.actionUs);
}

/** Cancelled requests are neither successes nor errors, so they leave a gap below the offered traffic. */
function describeCancelled({ context, sources, now, from }: Clients): Degradation | null {
  const windows = storedWindows(context.session, now.fromUs).filter(({ fromUs }) => fromUs < now.toUs);
  const cancelled = countIn(windows, endCounters(sources, ['cancelled']));
  if (2 * cancelled <= countIn(windows, sources.requests)) return null;
  const fact = say`most requests${from} are cancelled`;
  return { parts: say`${fact}: their client sends the next before the response arrives`, brief: claim(fact) };
}

function describeFallbacks(clients: Clients): Degradation | null {
  const { now, baseline, from } = clients;
  const isSo = ({ fallback }: Signals): boolean => fallback > 2 * baseline.fallback;
  if (!isSo(now)) return null;
  const isOld = isOlder(clients, isSo);
  return {
    parts: say`${formatRate(now.fallback)} req/s${from} ${isOld ? 'still ' : ''}get a fallback`,
    brief: isOld
      ? claim(say`requests${from} still get a fallback`)
      : event(say`requests${from} began to get a fallback`),
  };
}

function describeLatency(clients: Clients): Degradation | null {
  const { context, now, baseline, from } = clients;
  // A median can jump between cache hits and misses at random, which must not look like a failed recovery.
  const p50Limit = Math.max(1.5 * baseline.p50Ms, context.action.healedUs === null ? 0 : baseline.p99Ms);
  const limits = { p50Ms: p50Limit, p99Ms: 2 * baseline.p99Ms };
  const isHigh = (signals: Signals, key: keyof typeof limits): boolean =>
    signals[key] > Math.max(limits[key], baseline[key] + 20);
  const key = (['p99Ms', 'p50Ms'] as const).find((one) => shows(clients, (signals) => isHigh(signals, one)));
  if (!key) return null;
  const whose = from.length > 0 || context.charts.scope.waits ? say` of requests${from}` : [];
  const isOld = isOlder(clients, (signals) => isHigh(signals, key));
  return {
    parts: say`the ${key.slice(0, 3)} latency${whose} is ${isOld ? 'still ' : ''}${formatLatency(now[key])}, up from ${formatLatency(baseline[key])}`,
    brief: isOld ? claim(say`the latency${whose} is still high`) : event(say`the latency${whose} rose`),
  };
}

/** Closed-loop clients see few errors, but their throughput drops. */
function describeThroughput(clients: Clients): Degradation | null {
  const { now, baseline, from } = clients;
  const usual = baseline.throughput;
  const isLow = ({ throughput }: Signals): boolean =>
    throughput < Math.min(0.7 * usual, usual - 3 * Math.sqrt(usual));
  if (!(usual >= MIN_STEADY_RATE) || !shows(clients, isLow)) return null;
  const isOld = isOlder(clients, isLow);
  return {
    parts: say`the throughput${from} is ${isOld ? 'still ' : ''}${formatRate(now.throughput)} req/s, down from ${formatRate(usual)}`,
    brief: isOld ? claim(say`the throughput${from} is still low`) : event(say`the throughput${from} dropped`),
  };
}
