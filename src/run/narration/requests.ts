/** Describes what clients observe, with the signals of the charts: the same clients, windows, counts and rounding. */
import { lastCountUs } from '../../kernel/readings';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { formatLatency, formatRatio, STUCK_MS } from '../../scenario/text/signal-format';
import { signalSourcesOf } from '../metrics/scope';
import { countIn, endCounters, ERROR_REASONS, storedWindows, type ErrorReason } from '../metrics/signals';
import { clientsOf, type Clients } from './clients';
import type { NarrationContext } from './context';
import { describeDegradation } from './degradation';
import { describeFailedClass, isProven, judgeClasses } from './evidence';
import type { BriefSentence, NarrationPart, Statement } from './narration';
import { growthWords } from './onset';
import { capitalizeSentence, claim, event, link, say } from '../shared/narration-parts';
import { countWords } from './quantities';

/** Errors have stopped after this long without any, once the charts' window has none either. */
const QUIET_US = 2 * US_PER_S;

const WORDS_BY_REASON: Readonly<Record<ErrorReason, readonly [one: string, many: string, first?: string]>> = {
  timedOut: ['timed out', 'timed out', 'began to time out'],
  failed: ['failed', 'failed', 'began to fail'],
  rejected: ['was rejected', 'were rejected'],
  dropped: ['was dropped', 'were dropped'],
  lost: ['was lost', 'were lost'],
};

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
  const words =
    theirs.rule === 'outage'
      ? say`no request${from} succeeds`
      : say`${formatRatio(now.errorRate)} of the requests${from} fail`;
  const brief = [charted, theirs].flatMap((one) => one.brief ?? []);
  return isFailing(charted)
    ? { ...charted, parts: say`${charted.parts}. ${capitalizeSentence(words)}`, brief }
    : { ...theirs, parts: say`${words}. ${capitalizeSentence(charted.parts)}`, brief };
}

/** Only the count of the charts' errors, which says nothing about whether they go on. */
export function describeErrorCount(context: NarrationContext): Statement | null {
  const clients = clientsOf(context, { ...context.charts.scope, waits: undefined });
  const parts = describeErrors(clients);
  return parts && { rule: 'healing', tone: 'warn', parts, brief: briefErrors(clients) };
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

function describeClients(clients: Clients): Statement {
  const { context, sources, from, now } = clients;
  const errors = describeErrors(clients);
  const news = briefErrors(clients);
  const andErrors = (parts: NarrationPart[]): NarrationPart[] =>
    errors ? say`${errors}, and ${parts}` : parts;
  const isRunning = sources.nodes.some(
    (i) => context.world.nodes[i].up && context.world.nodes[i].pauses === 0,
  );
  const noneSent = describeIdle(clients);
  const idle: Statement = {
    rule: 'idle',
    tone: 'calm',
    parts: andErrors(errors && from.length > 0 ? say`no more are sent` : noneSent),
    brief: [...news, claim(noneSent)],
  };
  if (!isRunning) return idle;
  const quietUs = context.nowUs - lastEndUs(clients, ERROR_REASONS);
  const isFailing = errors !== null && (quietUs < QUIET_US || now.errors > 0);
  const pending = describePending(clients);
  // Beside errors, that requests wait is no news.
  const trouble = news.length > 0 || !pending ? news : [briefPending(clients)];
  // The charts' period may still reach into the time without traffic.
  const isResuming = context.action.input.action === 'traffic' && clients.previous.fromUs < context.actionUs;
  if (!context.isTrafficOff && !isResuming && isSilent(clients)) {
    // The sentence names its clients once.
    const unnamed = { ...clients, from: [] };
    const size = isFailing ? describeErrors(unnamed) : describePending(unnamed);
    const silence = say`no request${from} succeeds`;
    const words = size && { parts: say`${silence}: ${size}`, brief: [...trouble, claim(silence)] };
    if (words)
      return isFailing
        ? { rule: 'outage', tone: 'bad', ...words }
        : { rule: 'pending', tone: 'warn', ...words };
    if (now.inFlight === 0) return idle;
  }
  const isUsual = errors !== null && hasUsualErrors(clients);
  if (isFailing && !isUsual) {
    const parts = say`${errors}${describeErrorRate(clients) || describeQuiet(quietUs)}`;
    return { rule: 'errors', tone: 'bad', parts, brief: news };
  }
  if (pending) return { rule: 'pending', tone: 'warn', parts: andErrors(pending), brief: trouble };
  if (context.isTrafficOff) return idle;
  const degraded = !isResuming && describeDegradation(clients);
  if (degraded) {
    const brief = errors ? [...(isUsual ? [] : news), degraded.brief] : [degraded.brief, noErrors(clients)];
    return { rule: 'degraded', tone: 'warn', parts: andErrors(degraded.parts), brief };
  }
  if (!isUsual) return describeCalm(clients, errors, quietUs);
  const brief = [claim(say`requests${from} fail about as often as before`)];
  return { rule: 'usualErrors', tone: 'calm', parts: say`${errors}, about as often as before`, brief };
}

function describeIdle({ context, from }: Clients): NarrationPart[] {
  if (context.isTrafficOff)
    return context.action.input.action === 'traffic'
      ? say`clients send no requests by themselves`
      : say`traffic is off`;
  return from.length === 0 ? say`no client sends requests now` : say`no requests are sent${from} now`;
}

const noErrors = ({ from }: Clients): BriefSentence => claim(say`no request${from} has failed`);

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
    const brief = isDue ? [noErrors(clients)] : [];
    return { rule: isDue ? 'noImpact' : 'tooEarly', tone: 'calm', parts, brief };
  }
  const parts = say`${errors}${describeQuiet(quietUs)}`;
  const news = briefErrors(clients);
  if (!hasSuccess) return { rule: 'pending', tone: 'warn', parts, brief: news };
  if (isSure) {
    const brief = [...news, claim(say`requests${from} succeed${news.length > 0 ? ' again' : ''}`)];
    return { rule: 'errorsStopped', tone: 'warn', parts, brief };
  }
  const failed = describeFailedClass(context, classes);
  return {
    rule: 'unproven',
    tone: 'warn',
    parts: failed ? say`${errors}; ${failed}` : say`${parts}, which is too short to be sure`,
    brief: failed ? [...news, claim(failed)] : news,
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

/** Words for some requests, linked to those that were in flight at the first fault or sent since. */
function linkedRequests({ context, sources, from, fromUs }: Clients, words: string): NarrationPart[] {
  const ids = sources.names.length > 0 && { from: sources.nodes.map((i) => context.world.nodes[i].id) };
  return say`${link(words, { asked: [fromUs, Infinity], ...ids })}${from}`;
}

/** `14 requests timed out so far`; null when none has failed since the first fault. */
function describeErrors(clients: Clients): NarrationPart[] | null {
  const { context, sources } = clients;
  const counters = endCounters(sources, ERROR_REASONS);
  const count = context.total(counters);
  if (count === 0) return null;
  const verb = verbsOfErrors(clients, count, context.startUs)[count === 1 ? 0 : 1];
  return say`${linkedRequests(clients, countWords(count, 'request'))} ${verb}${context.periodWords(counters) || ' so far'}`;
}

/** The verbs for the reason that all errors since a time share, or else for failing. */
function verbsOfErrors(
  { context, sources }: Clients,
  count: number,
  sinceUs: number,
): (typeof WORDS_BY_REASON)['failed'] {
  const reason = ERROR_REASONS.find((one) => context.total(endCounters(sources, [one]), sinceUs) === count);
  return WORDS_BY_REASON[reason ?? 'failed'];
}

/** `requests began to time out`, `more requests failed`; empty when none has failed since the action. */
function briefErrors(clients: Clients): BriefSentence[] {
  const { context, sources, baseline } = clients;
  const { before: afterFault, since } = context.growth(endCounters(sources, ERROR_REASONS));
  if (since === 0) return [];
  const before = afterFault + baseline.errors;
  const [one, many, first = many] = verbsOfErrors(clients, since, context.actionUs);
  const requests = linkedRequests(clients, growthWords({ before, since }, 'request', 'requests'));
  return [event(say`${requests} ${since === 1 ? one : before > 0 ? many : first}`)];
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
  return say`${linkedRequests(clients, countWords(now.inFlight, 'request'))} ${verb} for ${formatLatency(now.waitingMs)}`;
}

function briefPending({ context, now, from, expectedMs }: Clients): BriefSentence {
  const dueUs = context.nowUs - (now.waitingMs - expectedMs) * US_PER_MS;
  return dueUs < context.actionUs
    ? claim(say`requests${from} still hang`)
    : event(say`requests${from} began to hang`);
}
