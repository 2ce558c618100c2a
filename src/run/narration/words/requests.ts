/** The words for what clients observe, with the rounding of the charts. */
import { US_PER_S } from '../../../kernel/shared/time';
import { formatLatency, formatRate, formatRatio, STUCK_MS } from '../../../scenario/text/signal-format';
import type { ErrorReason, Span } from '../../metrics/signals';
import { briefForm, claim, event, node, nodes, running, say } from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';
import { actionNoun } from '../action-words';
import { makesUnavailable } from '../context';
import type { Errors, FactOf, RequestFact, Requests } from '../facts';
import type { NarrationPart, Statement } from '../narration';
import { countPart, followsOtherFaults, splitTotal, type Scene } from './onset';

const MAX_NAMED_CLIENTS = 3;
/** A time without errors that tells more than their rate before it. */
const PAUSE_US = 1.5 * US_PER_S;

const VERBS: Readonly<Record<ErrorReason, Record<'one' | 'many', string>>> = {
  timedOut: { one: 'timed out', many: 'timed out' },
  failed: { one: 'failed', many: 'failed' },
  rejected: { one: 'was rejected', many: 'were rejected' },
  dropped: { one: 'was dropped', many: 'were dropped' },
  lost: { one: 'was lost in flight', many: 'were lost in flight' },
};

/** ` from users`; empty without names. */
export function fromWords(names: readonly string[]): NarrationPart[] {
  if (names.length === 0) return [];
  return say` from ${names.length > MAX_NAMED_CLIENTS ? countWords(names.length, 'client') : nodes(names)}`;
}

/** Words for some requests, linked to those that were in flight at the first fault or sent since. */
function linked({ clients, names, isAll, fromUs }: Requests, words: NarrationPart): NarrationPart[] {
  return say`${{ ...words, link: { asked: [fromUs, Infinity], ...(!isAll && { from: clients }) } }}${fromWords(names)}`;
}

/** `14 requests timed out so far`; empty when none has failed since the first fault. */
function errorWords(scene: Scene, requests: Requests): NarrationPart[] {
  const { errors } = requests;
  if (!errors) return [];
  const { told, period } = splitTotal(scene, errors);
  const words = VERBS[told === errors.count ? errors.reason : errors.ownReason][told === 1 ? 'one' : 'many'];
  // The earlier errors may be of another sort.
  const verb = running(words, errors.inAll > told ? 'failed' : words);
  // Requests that a crash loses fail neither before nor after it.
  const isAtAction = errors.own > 0 && errors.ownReason === 'lost' && scene.action.healedUs === null;
  const when = isAtAction ? period.map((part) => ({ ...part, brief: '' })) : period;
  return say`${linked(requests, countPart(told, 'request'))} ${verb}${when.length > 0 ? when : running(' so far')}`;
}

/** Harm to requests is judged over seconds, so its sentence may stay. That none has failed may change at any time. */
function lastingWords(parts: NarrationPart[], { errors }: Requests): Statement {
  return { parts, brief: (errors?.own === 0 ? claim : event)(parts) };
}

const windowWords = ({ fromUs, toUs }: Span): string => `${fromUs / US_PER_S}–${toUs / US_PER_S} s`;

/** `, and the error rate was 25 % at 7–8 s`, which is the charts' window; empty while that has no error. */
function errorRateWords({ now, baseline, names }: Requests): string {
  if (now.errorRate === 0) return '';
  const before = baseline.errorRate > 0 ? ` (${formatRatio(baseline.errorRate)} before)` : '';
  return `, and ${names.length > 0 ? 'their' : 'the'} error rate was ${formatRatio(now.errorRate)} at ${windowWords(now)}${before}`;
}

/** `12 requests are in flight, the oldest for 2.3 s`. Until the cards count them too, only the age is on screen. */
function pendingWords(requests: Requests, isNew = true): NarrationPart[] {
  const { inFlight, waitingMs } = requests.now;
  const age = formatLatency(waitingMs);
  const hang = isNew ? 'hang' : 'still hang';
  if (waitingMs < STUCK_MS)
    return say`${running('the oldest request', 'some requests')}${fromWords(requests.names)} ${running(`has been in flight for ${age}`, hang)}`;
  const verb = inFlight === 1 ? 'has been in flight' : 'are in flight, the oldest';
  return say`${linked(requests, running(countWords(inFlight, 'request'), 'some requests'))} ${running(`${verb} for ${age}`, hang)}`;
}

function idleWords(
  { action }: Scene,
  { isTrafficOff, requests: { names } }: FactOf<'idle'>,
): NarrationPart[] {
  if (isTrafficOff)
    return action.input.action === 'traffic'
      ? say`clients send no requests by themselves`
      : say`traffic is off`;
  return names.length === 0
    ? say`no client sends requests now`
    : say`no requests are sent${fromWords(names)} now`;
}

/** `, none in the last 3 s`; empty if the count has said that there was none since the action. */
function quietWords(scene: Scene, { errors }: Requests): string {
  if (!errors || errors.quietUs < US_PER_S || (followsOtherFaults(scene) && errors.own === 0)) return '';
  return `, none in the last ${Math.floor(errors.quietUs / US_PER_S)} s`;
}

const stoppedWords = (scene: Scene, requests: Requests): NarrationPart[] =>
  say`${errorWords(scene, requests)}, but later ones succeeded`;

/** A sentence on errors that have paused. If they have stopped, it says so also without its numbers. */
function pausedWords(
  scene: Scene,
  parts: NarrationPart[],
  requests: Requests,
  rest: NarrationPart[] = [],
): Statement {
  const { errors } = requests;
  if (!errors?.haveStopped || (followsOtherFaults(scene) && errors.own === 0))
    return lastingWords(parts, requests);
  const words = say`${briefForm(stoppedWords(scene, requests))}${briefForm(rest)}`;
  return { parts, brief: { parts: words, mayStay: true, isUrgent: true } };
}

/** The errors since the first fault, if there are any, and then another clause. */
function afterErrors(scene: Scene, requests: Requests, clause: NarrationPart[]): Statement {
  if (!requests.errors) return lastingWords(clause, requests);
  const quiet = scene.tightness > 0 ? '' : quietWords(scene, requests);
  const parts = say`${errorWords(scene, requests)}${running(quiet)}, and ${clause}`;
  return pausedWords(scene, parts, requests, say`; ${clause}`);
}

/** Service that is worse than before the faults, although requests do not fail. */
function degradationWords(
  scene: Scene,
  fact: FactOf<'fallbacks' | 'latency' | 'throughput'>,
): NarrationPart[] {
  const { now, baseline, names } = fact.requests;
  const from = fromWords(names);
  const still = fact.isNew ? '' : 'still ';
  if (fact.kind === 'fallbacks') {
    if (now.fallback > 0)
      return say`${running(`${formatRate(now.fallback)} req/s`, 'requests')}${from} ${still}get a fallback`;
    const { told, period } = splitTotal(scene, fact.total);
    return say`${countPart(told, 'request')}${from} got only a fallback${period.length > 0 ? period : running(' so far')}`;
  }
  if (fact.kind === 'throughput')
    return say`the throughput${from} is ${still}${running(`${formatRate(now.throughput)} req/s, down from ${formatRate(baseline.throughput)}`, 'low')}`;
  const whose = from.length > 0 || scene.charts.scope.waits ? say` of requests${from}` : [];
  const value = formatLatency(now[fact.key]);
  // A long window may owe its percentile to its first second.
  const up = `, up from ${formatLatency(baseline[fact.key])}`;
  const level =
    now.toUs - now.fromUs > US_PER_S
      ? running(`was ${value} at ${windowWords(now)}${up}`, 'was high in the last seconds')
      : running(`is ${still}${value}${up}`, `is ${still}high`);
  return say`the ${running(`${fact.key.slice(0, 3)} `)}latency${whose} ${level}`;
}

/** Errors that go on, or did a moment ago. */
function ongoingWords(scene: Scene, { requests, mostHang }: FactOf<'errors'>, errors: Errors): Statement {
  const { now, baseline } = requests;
  const count = errorWords(scene, requests);
  if (mostHang) return lastingWords(say`${count}, and ${pendingWords({ ...requests, names: [] })}`, requests);
  const fallbacks =
    now.fallback > 2 * baseline.fallback
      ? say`, and ${running(`${formatRate(now.fallback)} req/s`, 'others')} get a fallback`
      : [];
  // The charts' window lags, so its rate would suggest that the errors go on.
  const isOngoing = !errors.haveStopped && errors.quietUs < PAUSE_US && now.errorRate > 0;
  const rate = scene.tightness > 0 ? '' : errorRateWords(requests);
  const detail = isOngoing ? rate : quietWords(scene, requests);
  const parts = say`${count}${fallbacks.length > 0 ? fallbacks : running(detail)}`;
  if (!isOngoing && fallbacks.length === 0) return pausedWords(scene, parts, requests);
  // The past tense is still true once they stop, and the sentence then only gains a clause.
  const statement = lastingWords(parts, requests);
  return isOngoing && errors.own > 1 && scene.tightness > 1
    ? {
        ...statement,
        parts: say`requests${fromWords(requests.names)} ${VERBS[errors.ownReason].many}${fallbacks}`,
      }
    : statement;
}

/** Requests fail or hang. Null for any other fact. */
function failureWords(scene: Scene, fact: RequestFact): Statement | null {
  const { requests } = fact;
  const from = fromWords(requests.names);
  const errors = errorWords(scene, requests);
  const silence = say`${'isNew' in fact && !fact.isNew && followsOtherFaults(scene) ? 'still ' : ''}no request${from} succeeds`;
  const hanging = say`${silence}: they hang`;
  // A sentence names its clients once.
  const unnamed = { ...requests, names: [] };
  switch (fact.kind) {
    case 'outage': {
      const before = requests.baseline.errorRate > 1 / 2 ? `, but most failed before too` : '';
      const parts = scene.tightness > 1 ? silence : say`${silence}: ${errorWords(scene, unnamed)}${before}`;
      const alsoTrue = requests.now.waitingMs >= STUCK_MS ? [hanging] : [];
      return { parts, brief: claim(say`${silence}${before}`), alsoTrue };
    }
    case 'errors':
      return requests.errors && ongoingWords(scene, fact, requests.errors);
    case 'othersFail':
      // A second count would only confuse.
      if (fact.isOutage) return { parts: silence };
      return lastingWords(
        say`${running(`${formatRatio(requests.now.errorRate)} of the `)}requests${from} failed`,
        requests,
      );
    case 'errorCount':
      return { parts: errors, brief: event(errors) };
    case 'unconfirmed':
      return { parts: say`${errors}, and none has succeeded since` };
    case 'pending':
      return afterErrors(scene, requests, pendingWords(requests, fact.isNew));
    case 'stalled':
      return { parts: say`${silence}: ${pendingWords(unnamed)}`, brief: claim(hanging) };
    default:
      return null;
  }
}

export function requestWords(scene: Scene, fact: RequestFact): Statement {
  const { requests } = fact;
  const from = fromWords(requests.names);
  const [errors, quiet] = [errorWords(scene, requests), quietWords(scene, requests)];
  switch (fact.kind) {
    case 'fallbacks':
    case 'latency':
    case 'throughput':
      return afterErrors(scene, requests, degradationWords(scene, fact));
    case 'unproven': {
      if (!fact.failing)
        return pausedWords(
          scene,
          say`${errors}${running(quiet && `${quiet}, which is too short to be sure`)}`,
          requests,
        );
      const { type, group, succeeding } = fact.failing;
      const failing = say`${succeeding ? `${succeeding}s succeed, but ` : ''}no ${type}${fromWords(group ? [group] : [])} has succeeded since`;
      return { parts: say`${errors}; ${failing}` };
    }
    case 'errorsStopped': {
      const parts = say`${errors}${running(quiet, ', but later ones succeeded')}`;
      if (fact.without === undefined || scene.hasReaction) return pausedWords(scene, parts, requests);
      return { parts: say`${errors}${running(quiet)}: new ones succeed without ${node(fact.without)}` };
    }
    case 'usualErrors':
      return {
        parts: say`${errors}, about as often as before`,
        brief: claim(say`requests${from} fail about as often as before`),
      };
    case 'idle': {
      const none = idleWords(scene, fact);
      if (!requests.errors) return { parts: none };
      const parts = say`${errors}, and ${from.length > 0 ? 'no more are sent' : none}`;
      const { input, healedUs } = scene.action;
      if (requests.errors.own > 0 || healedUs !== null || !makesUnavailable(input) || fact.isTrafficOff)
        return { parts };
      return {
        parts,
        brief: claim(say`${none}, so none is affected by ${actionNoun(scene.action, scene.tightness > 0)}`),
      };
    }
    case 'tooEarly':
      return { parts: say`no request${from} has failed${running(' so far')}` };
    case 'noErrors': {
      const verb = running(fact.isSure ? 'fails' : 'has failed so far', 'has failed');
      return { parts: say`no request${from} ${verb}${fact.reason ? say`: ${fact.reason}` : []}` };
    }
    default:
      return failureWords(scene, fact) ?? { parts: say`requests succeed` };
  }
}
