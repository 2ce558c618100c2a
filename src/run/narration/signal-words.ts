/**
 * Quotes error rate and latency in the narration, with the same window and rounding as the charts. Where the figure
 * differs from the charts' in its clients or window, the sentence says so.
 */
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { formatLatency, formatRatio } from '../../scenario/signal-format';
import { gridAt, PLAIN_GRID, windowStart, type SignalScope } from '../../scenario/signals';
import { signalSourcesOf } from '../metrics/scope';
import { signalsIn, signalsNow, type MeasuredRun, type Signals } from '../metrics/signals';
import type { NarrationContext } from './context';
import { nodes, say } from './parts';
import type { NarrationPart } from './narration';

/** A percentile is quoted when it exceeds this multiple of its baseline. */
const LATENCY_RISE = 1.2;

function runOf({ session: { model }, world, nowUs }: NarrationContext): MeasuredRun {
  return { model, sim: { world }, playheadUs: nowUs };
}

/** The clients that the charts count, if they count only some; otherwise an empty list. */
export function chartedClients({ session, charts, world }: NarrationContext): SimNode[] {
  const { names, nodes: indices } = signalSourcesOf(session.model, charts.scope);
  return names.length > 0 ? indices.map((index) => world.nodes[index]) : [];
}

/** @param clients an empty list stands for all */
function scopeOf(context: NarrationContext, clients: readonly SimNode[]): SignalScope {
  const charted = chartedClients(context);
  const isCharted = charted.length === clients.length && charted.every((one) => clients.includes(one));
  if (isCharted) return { ...context.charts.scope, waits: undefined };
  return clients.length > 0 ? { victims: clients.map(({ id }) => id) } : {};
}

/** The signals of some clients, or else of all, in the window of the charts' headline numbers. */
export function currentSignals(context: NarrationContext, clients: readonly SimNode[]): Signals {
  return signalsNow(runOf(context), scopeOf(context, clients), gridAt(context.charts.step, context.nowUs));
}

/** Names the clients of a signal, unless both the signal and the charts count all of them. */
function ofClients(context: NarrationContext, clients: readonly SimNode[]): NarrationPart[] {
  if (clients.length > 0) return say` of ${nodes(clients.map(({ id }) => id))}`;
  return chartedClients(context).length > 0 ? say` of all clients` : [];
}

/** `the error rate is 74 %`; null when no request has failed in the window. */
export function describeErrorRate(
  context: NarrationContext,
  clients: readonly SimNode[],
  verb = 'is',
): NarrationPart[] | null {
  const { errorRate } = currentSignals(context, clients);
  return errorRate > 0
    ? say`the error rate${ofClients(context, clients)} ${verb} ${formatRatio(errorRate)}`
    : null;
}

/** The error rate of all clients over the last whole seconds. A low rate needs many requests to show. */
export function describeLongTermErrorRate(context: NarrationContext, seconds: number): NarrationPart[] {
  const toUs = windowStart(PLAIN_GRID, context.nowUs);
  const [{ errorRate }] = signalsIn(runOf(context), {}, [{ fromUs: toUs - seconds * US_PER_S, toUs }]);
  return say`the error rate${ofClients(context, [])} over the last ${seconds} s is still ${formatRatio(errorRate)}`;
}

/** `p99 latency is 1.2 s, up from 80 ms`; null when neither percentile of the window is clearly higher than before. */
export function describeHigherLatency(context: NarrationContext): NarrationPart[] | null {
  const clients = chartedClients(context);
  const [fromUs, toUs] = [context.baselineFromUs, context.atUs].map((us) => windowStart(PLAIN_GRID, us));
  const [before] = signalsIn(runOf(context), scopeOf(context, clients), [{ fromUs, toUs }]);
  const now = currentSignals(context, clients);
  const key = (['p99Ms', 'p50Ms'] as const).find((one) => now[one] > LATENCY_RISE * before[one]);
  if (!key) return null;
  // In a lab with queues the chart shows the latency of jobs.
  const latency = context.charts.scope.waits ? 'request latency' : 'latency';
  const name = say`the ${key.slice(0, 3)} ${latency}${ofClients(context, clients)}`;
  return say`${name} is ${formatLatency(now[key])}, up from ${formatLatency(before[key])}`;
}
