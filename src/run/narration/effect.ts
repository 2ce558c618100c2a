/** Finds the effect that the first chart plots: that of the most important fact which has one. */
import { STUCK_MS } from '../../scenario/text/signal-format';
import type { Effect } from '../metrics/effect';
import type { Amount, Fact, Remainder, RequestFact } from './facts';
import { isOlder } from './ranking';

function effectOnRequests(fact: RequestFact, sinceUs: number): Effect | undefined {
  const { errors, now, isCharted, clients, names } = fact.requests;
  const failed: Effect | undefined =
    errors && fact.kind !== 'usualErrors'
      ? { kind: 'requests', outcome: 'failed', sinceUs, ...(!isCharted && { from: { clients, names } }) }
      : undefined;
  switch (fact.kind) {
    case 'stalled':
    case 'pending':
      // Timeouts come in bursts, between which requests are only pending.
      return fact.kind === 'pending' && errors?.isUsual === false
        ? failed
        : { kind: 'signal', signal: now.waitingMs < STUCK_MS ? 'waitingMs' : 'inFlight', sinceUs };
    case 'fallbacks':
      return now.fallback > 0
        ? { kind: 'signal', signal: 'fallback', sinceUs }
        : { kind: 'requests', outcome: 'degraded', sinceUs };
    case 'latency':
      return { kind: 'signal', signal: fact.key, sinceUs };
    case 'throughput':
      return { kind: 'signal', signal: 'throughput', sinceUs };
    default:
      return failed;
  }
}

function effectOfAmount(
  {
    harm: { one, many },
    sources,
    isGauge,
  }: Pick<Amount, 'sources' | 'isGauge'> & { harm: Record<'one' | 'many', string> },
  sinceUs: number,
  at?: string,
): Effect {
  return { kind: 'harm', metrics: sources, one, many, isGauge, sinceUs, ...(at !== undefined && { at }) };
}

function effectOf(fact: Fact | Remainder, sinceUs: number): Effect | undefined {
  if ('requests' in fact) return effectOnRequests(fact, sinceUs);
  switch (fact.kind) {
    case 'violation':
    case 'loss':
      return fact.losses.length > 0 ? effectOfAmount(fact.losses[0], sinceUs) : undefined;
    case 'harm':
    case 'pastHarm':
      return effectOfAmount(fact.amount, sinceUs, fact.amount.shares.at(0)?.id);
    case 'protocolEvent':
      return effectOfAmount({ ...fact, isGauge: false }, sinceUs);
    case 'unfinished':
      return effectOf(fact.remainder, sinceUs);
    case 'backlog': {
      const { harm, at } = fact;
      if (at === null) return undefined;
      return effectOfAmount({ harm, sources: [`${at}.${harm.metric}`], isGauge: true }, sinceUs, at);
    }
    case 'spikeLoad':
      return { kind: 'signal', signal: fact.isSlower ? 'p99Ms' : 'throughput', sinceUs };
    default:
      return undefined;
  }
}

/**
 * A fact without a figure, such as a violation, has the effect of another that measures the same metric.
 * @param ranked the most important first
 * @param sinceUs the start of the narration's totals
 */
export function firstEffect(
  ranked: readonly Fact[],
  measured: readonly Fact[],
  sinceUs: number,
): Effect | undefined {
  // A loss from before the action gives way to the errors that followed it.
  const hasNewErrors = ranked.some(
    (fact) => 'requests' in fact && (fact.requests.errors?.own ?? 0) > 0 && fact.kind !== 'usualErrors',
  );
  const effects = ranked
    .filter((fact) => !(hasNewErrors && isOlder(fact)))
    .flatMap((fact) => [
      fact,
      ...measured.filter(({ metrics }) => metrics?.some((metric) => fact.metrics?.includes(metric))),
    ])
    .flatMap((fact) => effectOf(fact, sinceUs) ?? []);
  // The throughput has a chart of its own, so the first one is free for other harm.
  const first = effects.at(0);
  const isThroughput = first?.kind === 'signal' && first.signal === 'throughput';
  return (isThroughput ? effects.find(({ kind }) => kind === 'harm') : undefined) ?? first;
}
