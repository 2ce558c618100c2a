import { exp } from '../../kernel/shared/maths';
import type { ServerView, Random } from './candidate';
import type { Pool } from './pool';

/**
 * Least response time. The cost of a server is a moving average of its latency, which follows peaks at once, times
 * its number of requests including the new one. After Finagle's `PeakEwma`.
 */
export type PeakEwma = {
  strategy: 'peakEwma';
  /** Without new measurements, an estimate falls to 1/e of its value in this time. */
  decayMs: number;
  /** Latency of each server at the time `observedAtUs`, by place; 0 without a measurement. */
  estimatesMs: Float64Array;
  /** The time of the last measurement of each server. */
  observedAtUs: Float64Array;
};

/** Estimates without measurements. @throws Error for a decay time that is not above 0 */
export function createPeakEwma(decayMs: number): PeakEwma {
  if (!(decayMs > 0)) throw new Error(`decayMs must be above 0, not ${decayMs}.`);
  const estimatesMs = new Float64Array(0);
  return { strategy: 'peakEwma', decayMs, estimatesMs, observedAtUs: new Float64Array(0) };
}

/** Keeps the estimates of servers that remain after a change of the list. @param before the ids before the change */
export function carryEstimates(memory: PeakEwma, before: readonly string[], pool: Pool): void {
  const { estimatesMs, observedAtUs } = memory;
  memory.estimatesMs = new Float64Array(pool.ids.length);
  memory.observedAtUs = new Float64Array(pool.ids.length);
  pool.ids.forEach((id, place) => {
    const old = before.indexOf(id);
    if (old === -1) return;
    memory.estimatesMs[place] = estimatesMs[old];
    memory.observedAtUs[place] = observedAtUs[old];
  });
}

/**
 * Records the latency of a request. A higher value than the estimate replaces it at once. A lower value only changes
 * it gradually.
 */
export function observeLatency(memory: PeakEwma, place: number, latencyMs: number, nowUs: number): void {
  const estimateMs = memory.estimatesMs[place];
  const kept = keptRatio(memory, place, nowUs);
  memory.estimatesMs[place] =
    latencyMs >= estimateMs ? latencyMs : estimateMs * kept + latencyMs * (1 - kept);
  memory.observedAtUs[place] = nowUs;
}

/**
 * Least response time, as in Finagle's peak EWMA: the server at which a new request should finish first.
 * @shown picks the server with the lowest expected latency
 * @value server, best: {pool.ids[$] ?? 'none (-1)'}
 * @value costMs, lowestMs: {$ === Infinity ? 'none (Infinity)' : $ >= UNKNOWN_MS ? '10¹² ms (penalty)' : $}
 * @decides best = server
 */
// prettier-ignore
export function pickPeakEwma(
  state: PeakEwma, pool: Pool, servers: readonly ServerView[],
  nowUs: number, random: Random,
): number {
  let best = -1;
  let lowestMs = Infinity;
  let tied = 0;
  for (let i = 0; i < pool.eligibleCount; i++) {
    const server = pool.eligibleServers[i];
    const inFlight = servers[server].load;
    // The server's latency × (inFlight + 1). That latency is a
    // moving average, which jumps up to a slow response at once.
    // Without a measurement: 0 if idle, otherwise a huge penalty.
    const costMs = expectedLatencyMs(state, server, inFlight, nowUs);
    if (costMs > lowestMs) continue;
    tied = costMs < lowestMs ? 1 : tied + 1;
    lowestMs = costMs;
    // Each of the tied servers is equally likely to win.
    if (tied === 1 || random() * tied < 1) best = server;
  }
  return best;
}

/**
 * The assumed latency of a server without measurements while it has requests. So such a server first gets a single
 * request.
 */
const UNKNOWN_MS = 1e12;

/**
 * The latency that a new request would have: the current estimate times the number of requests including the new one.
 */
export function expectedLatencyMs(memory: PeakEwma, place: number, load: number, nowUs: number): number {
  const estimateMs = memory.estimatesMs[place] * keptRatio(memory, place, nowUs);
  if (estimateMs === 0) return load === 0 ? 0 : UNKNOWN_MS + load;
  return estimateMs * (load + 1);
}

/** The remaining part of an estimate: e^(−age / decay time). */
function keptRatio(memory: PeakEwma, place: number, nowUs: number): number {
  const ageMs = Math.max(0, nowUs - memory.observedAtUs[place]) / 1000;
  return exp(-ageMs / memory.decayMs);
}
