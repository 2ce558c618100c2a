/** Describes what clients observe, with the signals of the charts: the same clients, windows, counts and rounding. */
import { lastCountUs } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { formatLatency, formatRate, formatRatio, STUCK_MS } from '../../scenario/signal-format';
import { gridAt, type SignalScope } from '../../scenario/signals';
import { signalSourcesOf, type SignalSources } from '../metrics/scope';
import {
  countIn,
  endCounters,
  ERROR_REASONS,
  signalsIn,
  signalsNow,
  storedWindows,
  type ErrorReason,
  type Signals,
} from '../metrics/signals';
import type { NarrationContext } from './context';
import { describeFailedClass, isProven, judgeClasses } from './evidence';
import type { NarrationPart, Statement } from './narration';
import { capitalizeSentence, link, nodes, say } from './parts';
import { countWords } from './quantities';

/** Errors have stopped after this long without any. The charts' last complete window then has none either. */
const QUIET_US = 2 * US_PER_S;
/** No response is expected sooner than this, however fast the baseline was. */
const MIN_EXPECTED_MS = 200;
/** With fewer requests per second, a window's throughput is mostly noise. */
const MIN_STEADY_RATE = 10;
const MAX_NAMED_CLIENTS = 3;

const WORDS_BY_REASON: Readonly<Record<ErrorReason, readonly [one: string, many: string]>> = {
  timedOut: ['timed out', 'timed out'],
  failed: ['failed', 'failed'],
  rejected: ['was rejected', 'were rejected'],
  dropped: ['was dropped', 'were dropped'],
  lost: ['was lost', 'were lost'],
};

/** The signals of some clients. */
interface Clients {
  context: NarrationContext;
  sources: SignalSources;
  /** ` from users`; empty when these are all the clients on screen. */
  from: NarrationPart[];
  /** The charts' last complete window, the one before it, and the time before the faults. */
  now: Signals;
  previous: Signals;
  baseline: Signals;
  /** How long a response may normally take. */
  expectedMs: number;
  /** When the oldest request was sent that may have been in flight at the first fault. */
  fromUs: number;
}

/** The state of the requests that the charts count, and the errors of other clients on screen. */
export function describeRequests(context: NarrationContext): Statement {
  // In a lab with queues the chart shows the latency of jobs. The kinds' backlogs tell that part.
  const onChart = clientsOf(context, { ...context.charts.scope, waits: undefined });
  const charted = describeClients(onChart);
  const others = otherVictims(onChart);
  if (!others) return charted;
  const theirs = describeClients(others);
  const isFailing = ({ rule }: Statement): boolean => rule === 'outage' || rule === 'errors';
  if (charted.rule === 'noImpact' || charted.rule === 'tooEarly')
    return isFailing(theirs) || ['unproven', 'errorsStopped'].includes(theirs.rule) ? theirs : charted;
  if (charted.rule === 'errorsStopped' && theirs.rule === 'unproven') return { ...charted, rule: 'unproven' };
  const { from, now } = others;
  if (!isFailing(theirs) || now.errorRate === 0) return charted;
  // No chart has their count, so a second one would only confuse.
  const brief =
    theirs.rule === 'outage'
      ? say`no request${from} succeeds`
      : say`${formatRatio(now.errorRate)} of the requests${from} fail`;
  return isFailing(charted)
    ? { ...charted, parts: say`${charted.parts}. ${capitalizeSentence(brief)}` }
    : { ...theirs, parts: say`${brief}. ${capitalizeSentence(charted.parts)}` };
}

/** Only the count of the charts' errors, which says nothing about whether they go on. */
export function describeErrorCount(context: NarrationContext): Statement | null {
  const parts = describeErrors(clientsOf(context, { ...context.charts.scope, waits: undefined }));
  return parts && { rule: 'healing', tone: 'warn', parts };
}

/** The clients on screen that the charts do not count, and that have had errors; null when there are none. */
function otherVictims({ context, sources }: Clients): Clients | null {
  const { session, visibility } = context;
  const victims = context.nodes
    .filter((one) => context.kindOf(one).isSource === true && !sources.nodes.includes(one.index))
    .map(({ id }) => id)
    .filter(
      (id) =>
        visibility.isDrawn(id) &&
        context.total(endCounters(signalSourcesOf(session.model, { victims: [id] }), ERROR_REASONS)) > 0,
    );
  return victims.length > 0 ? clientsOf(context, { victims }) : null;
}

function clientsOf(context: NarrationContext, scope: SignalScope): Clients {
  const { session, charts, nowUs, visibility } = context;
  const sources = signalSourcesOf(session.model, scope);
  const grid = gridAt(charts.step, nowUs);
  const now = signalsNow(session, scope, grid);
  const [previous] = signalsIn(session, scope, [{ fromUs: now.fromUs - grid.windowUs, toUs: now.fromUs }]);
  const [baseline] = signalsIn(session, scope, [context.baseline]);
  const names =
    scope.victims && sources.nodes.every((i) => visibility.isDrawn(session.model.nodes[i].id))
      ? sources.names
      : [];
  const who = names.length > MAX_NAMED_CLIENTS ? countWords(names.length, 'client') : nodes(names);
  const from = names.length > 0 ? say` from ${who}` : [];
  const expectedMs = Math.max(MIN_EXPECTED_MS, 1.2 * baseline.p99Ms || 0);
  const fromUs = Math.max(0, Math.round(context.startUs - expectedMs * US_PER_MS));
  return { context, sources, from, now, previous, baseline, expectedMs, fromUs };
}

function describeClients(clients: Clients): Statement {
  const { context, sources, from, now } = clients;
  const errors = describeErrors(clients);
  const andErrors = (parts: NarrationPart[]): NarrationPart[] =>
    errors ? say`${errors}, and ${parts}` : parts;
  const isRunning = sources.nodes.some(
    (i) => context.world.nodes[i].up && context.world.nodes[i].pauses === 0,
  );
  const idle: Statement = {
    rule: 'idle',
    tone: 'calm',
    parts: andErrors(
      from.length === 0
        ? say`no client sends requests now`
        : errors
          ? say`no more are sent`
          : say`no requests are sent${from} now`,
    ),
  };
  if (!isRunning) return idle;
  const quietUs = context.nowUs - lastEndUs(clients, ERROR_REASONS);
  const isFailing = errors !== null && quietUs < QUIET_US;
  const pending = describePending(clients);
  if (isSilent(clients)) {
    // The sentence names its clients once.
    const unnamed = { ...clients, from: [] };
    const size = isFailing ? describeErrors(unnamed) : describePending(unnamed);
    const parts = size && say`no request${from} succeeds: ${size}`;
    if (parts)
      return isFailing ? { rule: 'outage', tone: 'bad', parts } : { rule: 'pending', tone: 'warn', parts };
    if (now.inFlight === 0) return idle;
  }
  const isUsual = errors !== null && hasUsualErrors(clients);
  if (isFailing && !isUsual)
    return {
      rule: 'errors',
      tone: 'bad',
      parts: say`${errors}${describeErrorRate(clients) || describeQuiet(quietUs)}`,
    };
  if (pending) return { rule: 'pending', tone: 'warn', parts: andErrors(pending) };
  const degraded =
    describeCancelled(clients) ??
    describeFallbacks(clients) ??
    describeLatency(clients) ??
    describeThroughput(clients);
  if (degraded) return { rule: 'degraded', tone: 'warn', parts: andErrors(degraded) };
  if (isUsual) return { rule: 'usualErrors', tone: 'calm', parts: say`${errors}, about as often as before` };
  return describeCalm(clients, errors, quietUs);
}

const describeQuiet = (us: number): string =>
  us < US_PER_S ? '' : `, none in the last ${Math.floor(us / US_PER_S)} s`;

/** Nothing is wrong at the playhead. That is good news only as far as successes prove it. */
function describeCalm(clients: Clients, errors: NarrationPart[] | null, quietUs: number): Statement {
  const { context, sources, from, fromUs, expectedMs } = clients;
  const hasSuccess = lastEndUs(clients, ['completed']) > context.nowUs - Math.min(quietUs, context.sinceUs);
  const classes = judgeClasses(context, sources.nodes, fromUs);
  const isSure = classes.every(isProven);
  if (!errors) {
    const isDue = hasSuccess && context.sinceUs >= Math.max(QUIET_US, 2 * expectedMs * US_PER_MS);
    const parts = say`no request${from} ${isDue && isSure ? 'fails' : 'has failed so far'}`;
    return { rule: isDue ? 'noImpact' : 'tooEarly', tone: 'calm', parts };
  }
  const parts = say`${errors}${describeQuiet(quietUs)}`;
  if (!hasSuccess || isSure) return { rule: hasSuccess ? 'errorsStopped' : 'pending', tone: 'warn', parts };
  const failed = describeFailedClass(context, classes);
  return {
    rule: 'unproven',
    tone: 'warn',
    parts: failed ? say`${errors}; ${failed}` : say`${parts}, which is too short to be sure`,
  };
}

/** When a request last ended with one of these statuses; −1 for never. */
function lastEndUs({ context, sources }: Clients, statuses: Parameters<typeof endCounters>[1]): number {
  const times = endCounters(sources, statuses).map((i) =>
    lastCountUs(context.world.metrics, i, context.nowUs),
  );
  return Math.max(-1, ...times);
}

/** Whether no request has succeeded since the charts' window began, nor for thrice the baseline's longest gap. */
function isSilent(clients: Clients): boolean {
  const { context, sources, now } = clients;
  const { session, baseline, nowUs } = context;
  const lastUs = lastEndUs(clients, ['completed']);
  if (lastUs > now.fromUs) return false;
  const successes = endCounters(sources, ['completed']);
  const times = storedWindows(session, baseline.fromUs)
    .filter((window) => window.toUs <= baseline.toUs && countIn([window], successes) > 0)
    .map(({ toUs }) => toUs);
  const longestGapUs = Math.max(0, ...times.slice(1).map((us, i) => us - times[i]));
  return nowUs - lastUs > 3 * longestGapUs;
}

/** A number of requests, linked to those that were in flight at the first fault or sent since. */
function linkedCount({ context, sources, from, fromUs }: Clients, count: number): NarrationPart[] {
  const ids = sources.names.length > 0 && { from: sources.nodes.map((i) => context.world.nodes[i].id) };
  return say`${link(countWords(count, 'request'), { asked: [fromUs, Infinity], ...ids })}${from}`;
}

/** `14 requests timed out so far`; null when none has failed since the first fault. */
function describeErrors(clients: Clients): NarrationPart[] | null {
  const { context, sources } = clients;
  const counters = endCounters(sources, ERROR_REASONS);
  const count = context.total(counters);
  if (count === 0) return null;
  const reason =
    ERROR_REASONS.find((one) => context.total(endCounters(sources, [one])) === count) ?? 'failed';
  const verb = WORDS_BY_REASON[reason][count === 1 ? 0 : 1];
  return say`${linkedCount(clients, count)} ${verb}${context.periodWords(counters) || ' so far'}`;
}

/** Whether the errors since the first fault, and those of the charts' window, are about what the baseline predicts. */
function hasUsualErrors({ context, sources, now, baseline }: Clients): boolean {
  const limit = (usual: number): number => 1.2 * usual + 2 * Math.sqrt(usual);
  const usual = (baseline.errors * (context.nowUs - context.startUs)) / US_PER_S;
  const count = context.total(endCounters(sources, ERROR_REASONS));
  return count >= usual / 2 && count <= limit(usual) && now.errors <= 2 * limit(baseline.errors);
}

/** `, and the error rate was 25 % at 7–8 s`, which is the charts' window; empty while that has no error. */
function describeErrorRate({ now, baseline, from }: Clients): string {
  if (now.errorRate === 0) return '';
  const period = `${now.fromUs / US_PER_S}–${now.toUs / US_PER_S} s`;
  const before = baseline.errorRate > 0 ? ` (${formatRatio(baseline.errorRate)} before)` : '';
  return `, and ${from.length > 0 ? 'their' : 'the'} error rate was ${formatRatio(now.errorRate)} at ${period}${before}`;
}

/** `12 requests are in flight, the oldest for 2.3 s`; null unless that is much longer than usual. */
function describePending(clients: Clients): NarrationPart[] | null {
  const { now, baseline, expectedMs } = clients;
  if (now.inFlight === 0 || now.waitingMs <= 2 * Math.max(expectedMs, baseline.waitingMs)) return null;
  // Until the cards count them too, only the age is on screen.
  if (now.waitingMs < STUCK_MS)
    return say`the oldest request${clients.from} has been in flight for ${formatLatency(now.waitingMs)}`;
  const verb = now.inFlight === 1 ? 'has been in flight' : 'are in flight, the oldest';
  return say`${linkedCount(clients, now.inFlight)} ${verb} for ${formatLatency(now.waitingMs)}`;
}

/** Whether the charts' window shows something. Unless the faults are over, one window alone may be noise. */
function shows({ context, now, previous }: Clients, isSo: (signals: Signals) => boolean): boolean {
  const isHealed = context.action.healedUs !== null;
  return now.toUs > context.startUs && isSo(now) && (isHealed || isSo(previous));
}

/** Cancelled requests are neither successes nor errors, so they leave a gap below the offered traffic. */
function describeCancelled({ context, sources, now, from }: Clients): NarrationPart[] | null {
  const windows = storedWindows(context.session, now.fromUs).filter(({ fromUs }) => fromUs < now.toUs);
  const cancelled = countIn(windows, endCounters(sources, ['cancelled']));
  return 2 * cancelled > countIn(windows, sources.requests)
    ? say`most requests${from} are cancelled: their client sends the next before the response arrives`
    : null;
}

function describeFallbacks({ now, baseline, from }: Clients): NarrationPart[] | null {
  if (!(now.fallback > 2 * baseline.fallback)) return null;
  return say`${formatRate(now.fallback)} req/s${from} get a fallback`;
}

function describeLatency(clients: Clients): NarrationPart[] | null {
  const { context, now, baseline, from } = clients;
  // A median can jump between cache hits and misses at random, which must not look like a failed recovery.
  const p50Limit = Math.max(1.5 * baseline.p50Ms, context.action.healedUs === null ? 0 : baseline.p99Ms);
  const limits = { p50Ms: p50Limit, p99Ms: 2 * baseline.p99Ms };
  const key = (['p99Ms', 'p50Ms'] as const).find((one) =>
    shows(clients, (signals) => signals[one] > Math.max(limits[one], baseline[one] + 20)),
  );
  if (!key) return null;
  const whose = from.length > 0 || context.charts.scope.waits ? say` of requests${from}` : [];
  return say`the ${key.slice(0, 3)} latency${whose} is ${formatLatency(now[key])}, up from ${formatLatency(baseline[key])}`;
}

/** Closed-loop clients see few errors, but their throughput drops. */
function describeThroughput(clients: Clients): NarrationPart[] | null {
  const { now, baseline, from } = clients;
  const usual = baseline.throughput;
  const limit = Math.min(0.7 * usual, usual - 3 * Math.sqrt(usual));
  if (!(usual >= MIN_STEADY_RATE) || !shows(clients, ({ throughput }) => throughput < limit)) return null;
  return say`the throughput${from} is ${formatRate(now.throughput)} req/s, down from ${formatRate(usual)}`;
}
