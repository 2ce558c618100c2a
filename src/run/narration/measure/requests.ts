/** Measures what clients observe, with the signals of the charts: the same clients, windows and counts. */
import { takesDown } from '../../../kernel/shared/input';
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import { gridAt, windowStart, type SignalScope } from '../../../scenario/lab/signals';
import { STUCK_MS } from '../../../scenario/text/signal-format';
import { signalSourcesOf, type SignalSources } from '../../metrics/scope';
import {
  countIn,
  endCounters,
  ERROR_REASONS,
  signalsIn,
  signalsNow,
  storedWindows,
  type Signals,
} from '../../metrics/signals';
import { isRunning, type NarrationContext } from '../context';
import type { Fact, RequestFact, Requests } from '../facts';
import { affectedNodes } from '../group-faults';
import { isSpike } from '../spike';
import { isPendingIn, lastEndUs, measureErrors, QUIET_US } from './errors';
import { goneTarget } from './kinds';
import { judgeClasses } from './recovery';

/** No response is expected sooner than this, however fast the baseline was. */
const MIN_EXPECTED_MS = 200;
/** With fewer requests per second, a window's throughput is mostly noise. */
const MIN_STEADY_RATE = 10;
const MAX_WINDOWS = 30;

interface Clients {
  context: NarrationContext;
  scope: SignalScope;
  sources: SignalSources;
  requests: Requests;
  /** The window before the charts' last complete one, and the last before the action. */
  previous: Signals;
  beforeAction: Signals;
}

/** In a lab with queues the chart shows the latency of jobs. Their backlog tells that part. */
const requestScope = ({ charts }: NarrationContext): SignalScope => ({ ...charts.scope, waits: undefined });

/** The state of the requests that the charts count, and the failures of other clients on screen. */
export function measureRequests(context: NarrationContext): [charted: RequestFact, others?: RequestFact] {
  const onChart = clientsOf(context);
  const charted = classify(onChart);
  const victims = context.sources
    .filter(({ id, index }) => !onChart.sources.nodes.includes(index) && context.visibility.isDrawn(id))
    .map(({ id }) => id)
    .filter(
      (id) =>
        context.total(endCounters(signalSourcesOf(context.session.model, { victims: [id] }), ERROR_REASONS)) >
        0,
    );
  if (victims.length === 0) return [charted];
  const theirs = classify(clientsOf(context, victims));
  const isFailing = theirs.kind === 'outage' || theirs.kind === 'errors';
  if (charted.kind === 'noErrors' || charted.kind === 'tooEarly')
    return [isFailing || ['unproven', 'errorsStopped'].includes(theirs.kind) ? theirs : charted];
  if (charted.kind === 'errorsStopped' && theirs.kind === 'unproven')
    return [{ ...charted, kind: 'unproven', failing: null }];
  const { requests } = theirs;
  return isFailing && requests.now.errorRate > 0
    ? [charted, { kind: 'othersFail', requests, isOutage: theirs.kind === 'outage' }]
    : [charted];
}

/** @param victims default: the clients that the charts count */
function clientsOf(context: NarrationContext, victims?: readonly string[]): Clients {
  const scope: SignalScope = victims ? { victims } : requestScope(context);
  const { session, charts, nowUs, startUs, actionUs, visibility } = context;
  const sources = signalSourcesOf(session.model, scope);
  const grid = gridAt(charts.step, nowUs);
  const now = signalsNow(session, scope, grid);
  const windowBefore = (toUs: number): Signals =>
    signalsIn(session, scope, [{ fromUs: toUs - grid.windowUs, toUs }])[0];
  const [baseline] = signalsIn(session, scope, [context.baseline]);
  const clients = sources.nodes.map((index) => session.model.nodes[index].id);
  const expectedMs = Math.max(MIN_EXPECTED_MS, 1.2 * baseline.p99Ms || 0);
  const beforeAction = actionUs > startUs ? windowBefore(windowStart(grid, actionUs)) : baseline;
  const requests = {
    clients,
    names: scope.victims && clients.every((id) => visibility.isDrawn(id)) ? sources.names : [],
    isAll: sources.names.length === 0,
    isCharted: !victims,
    fromUs: Math.max(0, Math.round(startUs - expectedMs * US_PER_MS)),
    now,
    baseline,
    expectedMs,
  };
  return {
    context,
    scope,
    sources,
    requests: { ...requests, errors: measureErrors(context, sources, requests) },
    previous: windowBefore(now.toUs - grid.windowUs),
    beforeAction,
  };
}

function classify(clients: Clients): RequestFact {
  const { context, sources, requests, previous } = clients;
  const { now, baseline, errors, expectedMs } = requests;
  // What is said of all requests must name its clients if the charts leave some out, drawn or not.
  const isPartial =
    context.sources.some(({ index }) => !sources.nodes.includes(index)) &&
    requests.clients.every((id) => context.visibility.isDrawn(id));
  const named = isPartial ? { ...requests, names: sources.names } : requests;
  const idle: RequestFact = { kind: 'idle', requests: named, isTrafficOff: context.isTrafficOff };
  if (!sources.nodes.some((index) => isRunning(context.world.nodes[index]))) return idle;
  const isFailing = errors !== null && (errors.quietUs < QUIET_US || now.errors > 0);
  const isPending = isPendingIn(requests);
  const isNew = context.nowUs - (now.waitingMs - expectedMs) * US_PER_MS >= context.actionUs;
  // The charts' period may still reach into the time without traffic.
  const isResuming = context.action.input.action === 'traffic' && previous.fromUs < context.actionUs;
  if (!context.isTrafficOff && !isResuming && isSilent(clients)) {
    if (isFailing)
      return {
        kind: 'outage',
        requests: named,
        isNew: clients.beforeAction.throughput > 0 || context.actionUs === context.startUs,
      };
    if (isPending) return { kind: 'stalled', requests: named, isNew };
    if (now.inFlight === 0 && !findFallbacks(clients)) return idle;
  }
  if (isFailing && !errors.isUsual) {
    const hanging = isPending && now.waitingMs >= STUCK_MS ? now.inFlight - baseline.inFlight : 0;
    return { kind: 'errors', requests, mostHang: errors.reason === 'timedOut' && hanging > errors.count };
  }
  if (isPending) return { kind: 'pending', requests, isNew };
  if (context.isTrafficOff) return idle;
  const degradation = isResuming ? null : (findFallbacks(clients) ?? findSlowdown(clients));
  return degradation ?? (errors?.isUsual === true ? { kind: 'usualErrors', requests } : judgeCalm(clients));
}

/** Whether no request has succeeded since the charts' window began, nor for thrice the baseline's longest gap. */
function isSilent(clients: Clients): boolean {
  const { session, baseline, nowUs } = clients.context;
  const lastUs = lastEndUs(clients, ['completed']);
  if (lastUs > clients.requests.now.fromUs) return false;
  const successes = endCounters(clients.sources, ['completed']);
  const times = storedWindows(session, baseline.fromUs)
    .filter((window) => window.toUs <= baseline.toUs && countIn([window], successes) > 0)
    .map(({ toUs }) => toUs);
  return nowUs - lastUs > 3 * Math.max(0, ...times.slice(1).map((us, i) => us - times[i]));
}

/** Nothing is wrong at the playhead. That is good news only as far as successes prove it. */
function judgeCalm(clients: Clients): RequestFact {
  const { context, sources, requests } = clients;
  const { errors, fromUs, expectedMs } = requests;
  const hasSuccess =
    lastEndUs(clients, ['completed']) >
    context.nowUs - Math.min(errors?.quietUs ?? Infinity, context.sinceUs);
  const { isSure, failing } = judgeClasses(context, sources.nodes, fromUs);
  if (!errors) {
    // The end of a spike adds no risk to a fault that is still open.
    const { input, alsoOpen } = context.action;
    const observedUs = isSpike(input) && alsoOpen.length > 0 ? context.nowUs - input.atUs : context.sinceUs;
    const isDue = hasSuccess && observedUs >= Math.max(QUIET_US, 2 * expectedMs * US_PER_MS);
    return isDue ? { kind: 'noErrors', requests, isSure } : { kind: 'tooEarly', requests };
  }
  if (!hasSuccess) return { kind: 'unconfirmed', requests };
  if (!isSure) return { kind: 'unproven', requests, failing };
  const gone = goneTarget(context);
  return {
    kind: 'errorsStopped',
    requests,
    without: gone && !context.sources.includes(gone) ? gone.id : undefined,
  };
}

/** Whether it was not so before the action, and the charts' window, which lags, cannot have it from then. */
function isNewIn({ context, requests, beforeAction }: Clients, isSo: (signals: Signals) => boolean): boolean {
  return (
    context.actionUs === context.startUs || (!isSo(beforeAction) && requests.now.fromUs >= context.actionUs)
  );
}

/** Rare requests miss most windows, so fallbacks go on until a proper response follows. */
function findFallbacks(clients: Clients): RequestFact | null {
  const { context, sources, requests } = clients;
  const isSo = ({ fallback }: Signals): boolean => fallback > 2 * requests.baseline.fallback;
  // A fallback also counts as completed.
  const isLatest =
    lastEndUs(clients, ['degraded']) >= Math.max(context.startUs, lastEndUs(clients, ['completed']));
  if (!isSo(requests.now) && !(isLatest && requests.baseline.fallback === 0)) return null;
  const total = context.totalOf(endCounters(sources, ['degraded']));
  const isNew =
    context.actionUs === context.startUs || (total.count === total.sinceAction && isNewIn(clients, isSo));
  return { kind: 'fallbacks', requests, total, isNew };
}

/** Beside a fault that adds latency, a small or short rise is no noise. */
function addsLatency({ action }: NarrationContext): boolean {
  const open = [...(action.healedUs === null ? [action.input] : []), ...action.alsoOpen];
  return open.some((one) => ['slow', 'latency'].includes(one.action));
}

function isSlower(
  context: NarrationContext,
  signals: Signals,
  baseline: Signals,
  key: 'p50Ms' | 'p99Ms',
): boolean {
  const isHealed = context.action.healedUs !== null;
  // A median can jump between cache hits and misses at random, which must not look like a failed recovery.
  const limit =
    key === 'p99Ms'
      ? (addsLatency(context) ? 1.4 : 2) * baseline.p99Ms
      : Math.max(1.5 * baseline.p50Ms, isHealed ? baseline.p99Ms : 0);
  return signals[key] > Math.max(limit, baseline[key] + 20);
}

/** With about as many fast as slow requests, such as reads and writes, the median jumps between them by chance. */
function isMedianJumping({ context, scope, requests: { now, baseline } }: Clients): boolean {
  const mediansIn = ({ fromUs, toUs }: Signals): number[] =>
    secondsBetween(context, scope, fromUs, toUs).map(({ p50Ms }) => p50Ms);
  return (
    mediansIn(now).some((ms) => ms <= 1.2 * baseline.p50Ms) ||
    (!addsLatency(context) && mediansIn(baseline).some((ms) => now.p50Ms <= 1.2 * ms))
  );
}

/** The p99 of a few dozen requests is the slowest of them, so one outlier raises it for a whole period of seconds. */
function isOneOutlier({ context, scope, requests: { now, baseline } }: Clients): boolean {
  if (context.action.healedUs !== null || addsLatency(context)) return false;
  const seconds = secondsBetween(context, scope, now.fromUs, now.toUs);
  return seconds.length > 1 && seconds.filter((one) => isSlower(context, one, baseline, 'p99Ms')).length < 2;
}

/** Whether some clients have stopped, and the others are as fast as they were. That alone can raise a percentile. */
function onlyLacksClients({ context, sources, requests: { now } }: Clients, key: 'p50Ms' | 'p99Ms'): boolean {
  const running = sources.nodes.map((index) => context.world.nodes[index]).filter(isRunning);
  if (running.length === sources.nodes.length) return false;
  const victims = running.map(({ id }) => id);
  const [[theirs], [usual]] = [now, context.baseline].map((span) =>
    signalsIn(context.session, { victims }, [span]),
  );
  return !isSlower(context, theirs, usual, key);
}

/** A higher latency; or a lower throughput, which is all that closed-loop clients may see. */
function findSlowdown(clients: Clients): RequestFact | null {
  const { context, requests, previous } = clients;
  const { now, baseline } = requests;
  const isHealed = context.action.healedUs !== null;
  // Unless the faults are over, one window alone may be noise.
  const shows = (isSo: (signals: Signals) => boolean): boolean =>
    now.toUs > context.startUs && isSo(now) && (isHealed || isSo(previous));
  for (const key of ['p99Ms', 'p50Ms'] as const) {
    const isHigh = (signals: Signals): boolean => isSlower(context, signals, baseline, key);
    const isChance = key === 'p50Ms' ? isMedianJumping : isOneOutlier;
    if (shows(isHigh) && !isChance(clients) && !onlyLacksClients(clients, key))
      return { kind: 'latency', requests, key, isNew: isNewIn(clients, isHigh) };
  }
  const usual = baseline.throughput;
  const isLow = ({ throughput }: Signals): boolean =>
    throughput < Math.min(0.7 * usual, usual - 3 * Math.sqrt(usual));
  return usual >= MIN_STEADY_RATE && shows(isLow)
    ? {
        kind: 'throughput',
        requests,
        isNew: isNewIn(clients, isLow),
        lacksClients: onlyLacksClients(clients, 'p50Ms'),
      }
    : null;
}

/** Clients on screen that a fault has stopped, while others go on. */
export function measureSilentClients({ sources, visibility }: NarrationContext): Fact | null {
  const nodes = sources.filter((one) => !isRunning(one) && visibility.isDrawn(one.id)).map(({ id }) => id);
  return nodes.length > 0 ? { kind: 'silentClients', nodes } : null;
}

/** Clients on screen that run again after the latest fault had stopped them. */
export function measurePastSilence({
  sources,
  visibility,
  action: { input, alsoHealed },
}: NarrationContext): Fact | null {
  const stopped = [input, ...alsoHealed].filter(({ action }) => takesDown(action)).flatMap(affectedNodes);
  const nodes = sources
    .filter((one) => isRunning(one) && stopped.includes(one.id) && visibility.isDrawn(one.id))
    .map(({ id }) => id);
  return nodes.length > 0 ? { kind: 'silentClients', nodes, isPast: true } : null;
}

/** The signals of each whole second between two times, up to a limit. */
function secondsBetween(
  { session }: NarrationContext,
  scope: SignalScope,
  fromUs: number,
  toUs: number,
): Signals[] {
  const fromSec = Math.ceil(fromUs / US_PER_S);
  const length = Math.min(MAX_WINDOWS, Math.floor(toUs / US_PER_S) - fromSec);
  const spans = Array.from({ length }, (_, i) => ({
    fromUs: (fromSec + i) * US_PER_S,
    toUs: (fromSec + i + 1) * US_PER_S,
  }));
  return signalsIn(session, scope, spans);
}

/** Whether requests or jobs have waited or got a fallback at any time since the first fault. */
export function wereDegraded(context: NarrationContext, { expectedMs }: Requests): boolean {
  const { session, charts, startUs, nowUs } = context;
  const [usual] = signalsIn(session, charts.scope, [context.baseline]);
  const isWorse = (one: Signals): boolean =>
    isSlower(context, one, usual, 'p99Ms') ||
    one.fallback > 2 * usual.fallback ||
    one.waitingMs > 2 * Math.max(expectedMs, usual.waitingMs);
  return secondsBetween(context, charts.scope, startUs, nowUs).some(isWorse);
}

/** The busiest and the slowest second of a spike that has ended. Errors tell more, so there is none beside them. */
export function measureSpikeLoad(
  context: NarrationContext,
  { requests: { errors } }: RequestFact,
): Fact | null {
  const { session, charts, action, nowUs } = context;
  if (!isSpike(action.input) || action.healedUs === null || errors) return null;
  const [baseline] = signalsIn(session, charts.scope, [context.baseline]);
  // The jobs of a spike wait longest after its end.
  const windows = secondsBetween(
    context,
    charts.scope,
    action.input.atUs,
    charts.scope.waits ? nowUs : action.healedUs,
  ).filter(({ throughput }) => throughput > 0);
  if (windows.length === 0 || baseline.throughput === 0) return null;
  const [peak, worst] = (['throughput', 'p99Ms'] as const).map((key) =>
    windows.reduce((a, b) => (b[key] > a[key] ? b : a)),
  );
  // Beside another fault, the latency may be the work of that one.
  const slower = action.alsoOpen.length === 0 && isSlower(context, worst, baseline, 'p99Ms');
  return slower || peak.throughput > 1.5 * baseline.throughput
    ? { kind: 'spikeLoad', peak, worst, baseline, isSlower: slower }
    : null;
}
