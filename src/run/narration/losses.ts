/** The narration rules about client requests that are pending or have failed. */
import { US_PER_S } from '../../kernel/time';
import { grouped } from '../../nodes/serving/phrases';
import { formatLatency } from '../../scenario/signal-format';
import { firstInputUs } from '../metrics/lesson';
import { reactionThatEndedFailures, describeHeldInvariant, findNewLeader } from './reactions';
import { describeOpenFaults, actionNoun } from './action-words';
import { explainImpact } from './explanation';
import type { Facts, Sentence } from './facts';
import { describeWorstImpact, latestViolation } from './impact';
import { link, node, nodes, say } from './parts';
import { countWords, shareWords } from './quantities';
import { findRejectingNode } from './rejecting-node';
import { errorsSince, failsAnyway, sourcesOf, type RequestOutcomes } from './requests';
import { describeRetryLoad } from './retries';
import { currentSignals, describeErrorRate, describeLongTermErrorRate } from './signal-words';
import { describeSlowdown } from './slowness';
import type { NarrationPart } from './narration';

/** Failures within this time count as recent. */
const RECENT_US = 10 * US_PER_S;
/** Without a reaction that explains it, failures count as over only after this long without any. */
const QUIET_US = 5 * US_PER_S;
/** A new leader may need this long for its first responses. */
const TAKING_OVER_US = US_PER_S;
/** An error rate this far above the baseline is not noise. */
const STILL_FAILING = 0.015;
/** The failures are described by one status when this share of them has it. */
const DOMINANT_SHARE = 0.97;

const WORDS_BY_STATUS = {
  timedOut: ['timed out', 'timed out'],
  failed: ['got an error', 'got an error'],
  rejected: ['was rejected', 'were rejected'],
  dropped: ['was dropped', 'were dropped'],
  lost: ['was lost', 'were lost'],
} as const;

/** `14 requests timed out`: how they failed, and whose they were if other clients are unaffected. */
export function describeFailures({ context, outcomes }: Facts): NarrationPart[] {
  const { since, from } = outcomes;
  const sources = from.length > 0 ? from : sourcesOf(context);
  const ends = (Object.keys(WORDS_BY_STATUS) as (keyof typeof WORDS_BY_STATUS)[]).map((how) => ({
    how,
    count: sources.reduce((sum, { id }) => sum + context.count(`${id}.requests.${how}`, context.atUs), 0),
  }));
  const all = ends.reduce((sum, { count }) => sum + count, 0);
  const how = ends.find(({ count }) => count > DOMINANT_SHARE * all)?.how;
  const words = how ? WORDS_BY_STATUS[how][since.givenUp === 1 ? 0 : 1] : 'failed';
  const by = how === 'rejected' ? findRejectingNode(context) : null;
  return say`${linkedRequestCount(outcomes, since.givenUp)}${fromClients(from)} ${words}${by ? say` by ${node(by.id)}` : ''}`;
}

/**
 * The words after a count of failures. The lesson's chart counts from the first input, so they say when this count
 * starts at a later one.
 */
export function countingPeriodWords(facts: Facts): string {
  const { context, outcomes } = facts;
  const sources = outcomes.from.length > 0 ? outcomes.from : sourcesOf(context);
  const onChart = errorsSince(
    context,
    context.metrics,
    sources,
    Math.min(context.atUs, firstInputUs(context.session)),
  );
  if (failedBefore(facts) || onChart > outcomes.since.givenUp) return 'since then';
  const shown = context.requestsSent(outcomes.since.fromUs, Math.max(0, context.nowUs - RECENT_US));
  return shown.givenUp > 0 ? 'in all' : 'so far';
}

/** Whether some recent failures are from before the action. */
export function failedBefore({ context, outcomes: { since } }: Facts): boolean {
  const fromUs = Math.max(0, context.nowUs - RECENT_US);
  return context.requestsSent(fromUs, since.fromUs).givenUp > 0;
}

export function linkedRequestCount({ since, from }: RequestOutcomes, count: number): NarrationPart {
  const fromClients = from.length > 0 && { from: from.map(({ id }) => id) };
  return link(countWords(count, 'request'), { asked: [since.fromUs, Infinity], ...fromClients });
}

export function fromClients(from: RequestOutcomes['from']): NarrationPart[] {
  return from.length === 0 ? [] : say` from ${nodes(from.map(({ id }) => id))}`;
}

/** The system's reaction, or its role in the impact. Another active fault comes first: it may take both to fail. */
function describeCause(facts: Facts): NarrationPart[] | null {
  const { context, reactions } = facts;
  const { alsoOpen } = context.action;
  return alsoOpen.length > 0
    ? describeOpenFaults(alsoOpen)
    : (explainImpact(context) ??
        describeFailuresDespiteLeader(facts) ??
        reactions.at(0)?.parts ??
        describeWorstImpact(context));
}

/** A new leader sounds like the end of the incident, so this says when the error rate is still raised long after. */
function describeFailuresDespiteLeader({ context, outcomes }: Facts): NarrationPart[] | null {
  const leaderChange = findNewLeader(context, context.atUs);
  const fromUs = context.dueUs - RECENT_US;
  if (!leaderChange || fromUs < leaderChange.atUs + QUIET_US || outcomes.isSilent || outcomes.from.length > 0)
    return null;
  const { answered, givenUp } = context.requestsSent(fromUs, context.dueUs);
  const share = givenUp / Math.max(1, answered + givenUp);
  return share > outcomes.baselineErrorRate + STILL_FAILING
    ? say`${leaderChange.parts}, but ${describeLongTermErrorRate(context, RECENT_US / US_PER_S)}`
    : null;
}

/** Compares the error rate with the share of requests that needed the target, to tell a plain loss from a cascade. */
function describeBlastRadius({
  context,
  outcomes: { share, since, from },
  targetShare,
}: Facts): NarrationPart[] | null {
  if (from.length > 0 || share === null || share < 0.05 || since.without < 5) return null;
  const it = node(context.action.input.target);
  if (targetShare !== null && targetShare > 0.93) return say`every request goes through ${it}`;
  const errorRate = describeErrorRate(context, from);
  if (
    errorRate &&
    targetShare !== null &&
    Math.min(share, currentSignals(context, from).errorRate) > targetShare + 0.3
  )
    return say`${errorRate}, though only ${shareWords(targetShare)} requests needed ${it} before`;
  if (targetShare !== null && context.action.input.action === 'slow') return say`${it} responds too late`;
  if (targetShare !== null && share > targetShare / 2 && !findRejectingNode(context))
    return say`they are those that need ${it}: about ${shareWords(targetShare)}`;
  return errorRate;
}

/** Adds how a kill differs from a crash: calls are rejected at once, so nobody waits for a timeout. */
function describeRejections(facts: Facts): NarrationPart[] | null {
  const share = describeBlastRadius(facts);
  if (facts.context.action.input.action !== 'kill' || !facts.context.target) return share;
  return share
    ? say`${share}. Its machine refuses connections at once`
    : say`its machine refuses connections at once`;
}

/** The rule for a total outage. @param because names the cause, when that is not the latest action */
export function outageRule(facts: Facts, because: NarrationPart[] = []): Sentence | null {
  const { outcomes, context } = facts;
  const { since, share, from } = outcomes;
  if (!outcomes.isSilent || outcomes.isServing || since.givenUp === 0 || (share !== null && share < 1))
    return null;
  // A leader that has just taken over has had no time to respond.
  if (findNewLeader(context, Math.max(context.atUs, context.nowUs - TAKING_OVER_US))) return null;
  const who = from.length === 0 ? say`no request is` : say`no request${fromClients(from)} is`;
  const parts = say`${who} served${because.length > 0 ? because : ' any more'}: ${linkedRequestCount(outcomes, since.givenUp)} failed ${attributionWords(facts)}`;
  return {
    rule: 'outage',
    tone: 'bad',
    parts,
    addition: describeRetryStorm(facts) ?? describeCause(facts) ?? describeRejections(facts),
  };
}

/** Describes a retry storm. An unavailable node is the cause itself, however often it is retried. */
function describeRetryStorm({ context }: Facts): NarrationPart[] | null {
  return context.isTargetUnavailable || context.action.alsoOpen.length > 0
    ? null
    : describeRetryLoad(context);
}

export function pendingRule(facts: Facts): Sentence | null {
  const { since, isStuck } = facts.outcomes;
  if (since.givenUp > 0 || since.without < (isStuck ? 1 : 3)) return null;
  const parts = describeInFlight(facts);
  return parts && { rule: 'waits', tone: 'warn', parts, addition: describeCause(facts) };
}

/** `12 requests are in flight, the oldest for 2.3 s`; null when there is none. */
export function describeInFlight({ context, outcomes }: Facts): NarrationPart[] | null {
  const { inFlight, waitingMs } = currentSignals(context, outcomes.from);
  if (inFlight === 0) return null;
  const rest = inFlight === 1 ? 'has been in flight' : 'are in flight, the oldest';
  return say`${linkedRequestCount(outcomes, inFlight)}${fromClients(outcomes.from)} ${rest} for ${formatLatency(waitingMs)}`;
}

/** Whether the failures have stopped: responses arrive, and the newest requests that are due have not failed. */
export function haveFailuresStopped({ context, outcomes: { since, share, isSilent } }: Facts): boolean {
  return !isSilent && (share === 0 || context.dueUs - since.lastUs >= 2 * US_PER_S);
}

/** The rule for failures that have stopped. */
export function failuresStoppedRule(facts: Facts): Sentence | null {
  const { outcomes, context, reactions } = facts;
  const { since } = outcomes;
  if (since.givenUp === 0 || since.lastUs > context.dueUs || !haveFailuresStopped(facts)) return null;
  const quietUs = context.dueUs - since.lastUs;
  const lost = describeFailures(facts);
  const by = reactionThatEndedFailures(reactions, since.lastUs);
  if (!by && quietUs < QUIET_US) return null;
  const spare =
    by && context.target && context.isTargetUnavailable
      ? context.kindOf(context.target).narration?.spare
      : undefined;
  const why = spare === undefined ? describeSlowdown(context) : say`since then all succeed: ${spare}`;
  const addition =
    latestViolation(context)?.parts ??
    describeHeldInvariant(context) ??
    describeWorstImpact(context) ??
    why ??
    say`since then all succeed`;
  return by
    ? { rule: 'until', tone: 'warn', parts: say`${lost} until ${by.parts}`, addition }
    : {
        rule: 'over',
        tone: 'warn',
        parts: failsAnyway(outcomes) ? say`${lost} ${attributionWords(facts)}` : lost,
        addition,
      };
}

/** The words after the number of failed requests: since when they count, and how many the action caused. */
export function attributionWords(facts: Facts): string {
  const { context, outcomes, failedByAction } = facts;
  if (failedByAction === null || failedByAction === outcomes.since.givenUp) return countingPeriodWords(facts);
  const same = failedByAction < 0 ? 'fewer than' : 'as many as';
  const part = failedByAction > 0 ? `${grouped(failedByAction)} of them because of` : `${same} without`;
  return `since then, ${part} this ${actionNoun(context.action)}`;
}

export function failuresRule(facts: Facts): Sentence | null {
  const { outcomes, context } = facts;
  if (outcomes.since.givenUp === 0) return null;
  const parts = say`${describeFailures(facts)} ${attributionWords(facts)}`;
  return {
    rule: 'loses',
    tone: 'bad',
    parts,
    addition: describeCause(facts) ?? describeRejections(facts) ?? describeSlowdown(context),
  };
}
