/** Chooses and orders the statements about what followed from the user's actions. */
import { US_PER_S } from '../../kernel/shared/time';
import type { NarrationContext } from './context';
import { describeDamage, hasAnyDamage } from './damage';
import { describeBacklog, describeLaggingReplica } from './evidence';
import { describeImpact } from './impact';
import {
  describeCatchUp,
  describeCustomAction,
  describeDowntime,
  describeMissedWork,
  describeRisk,
  describeWhyErrorsStopped,
  describeWhyHarmless,
  explainImpact,
} from './kind-sentences';
import type { NarrationPart, Statement } from './narration';
import { describeLeadership } from './leadership';
import { claim, node, say, textOf } from '../shared/narration-parts';
import {
  describeOutOfMemory,
  describeProtocolEvents,
  describeTransition,
  describeUnrecoveredMachine,
} from './reactions';
import { describeErrorCount, describeRequests } from './requests';
import { describeRetryStorm } from './retries';
import { isSpike } from './spike';
import { describeUnreached } from './unreached';

/** More statements than this are not read. */
const MAX_STATEMENTS = 3;
/** For this long after a healing, the charts' window still shows the fault. */
const CHART_LAG_US = US_PER_S;

type Candidate = Statement | null | false;

/** @returns the statements to tell, and true ones that more important statements may have displaced */
export function describeEffects(context: NarrationContext): { told: Statement[]; others: Statement[] } {
  const { input, healedUs, alsoOpen } = context.action;
  const [requests, impact] = [describeRequests(context), describeImpact(context)];
  // A spike ends by itself, perhaps before the user has read what it did.
  const isOver =
    healedUs !== null && alsoOpen.length === 0 && !(isSpike(input) && context.sinceUs < CHART_LAG_US);
  const cause = isOver ? null : reaction(explainImpact(context));
  const candidates = isOver
    ? afterHealing(context, requests)
    : [describeOutOfMemory(context), ...duringFault(context, requests, impact, cause)];
  const statements = candidates.filter((one) => one !== null && one !== false).slice(0, MAX_STATEMENTS);
  return {
    told: isSpike(input) ? withSpikeOutcome(statements, requests) : statements,
    others: [requests, impact, cause].filter((one) => one !== null),
  };
}

/** Adds what became of the requests of a spike, unless the statements tell it. No other effect may displace that. */
function withSpikeOutcome(statements: Statement[], requests: Statement): Statement[] {
  const told = statements.find(({ parts }) => textOf(parts).startsWith(textOf(requests.parts)));
  if (told) return statements.map((one) => (one === told ? { ...one, isEssential: true } : one));
  const isServed = requests.rule === 'noImpact' || requests.rule === 'tooEarly';
  // Beside a loss, that no request fails would read as a contradiction.
  if (isServed && statements.some(({ tone }) => tone === 'bad')) return statements;
  return [...statements.slice(0, MAX_STATEMENTS - 1), { ...requests, isEssential: true }];
}

/**
 * The statements without the last that is not essential, if that is a backlog, or one of three that tells no more than
 * errors or a cause.
 */
export function withoutDetail(statements: readonly Statement[]): readonly Statement[] {
  const last = statements.findLast(({ isEssential }) => !isEssential);
  const rule = last?.rule;
  const isDetail =
    (statements.length > 1 && rule === 'impact' && last === statements.at(-1)) ||
    (statements.length === MAX_STATEMENTS &&
      ['errors', 'unproven', 'errorsStopped', 'reaction'].includes(rule ?? ''));
  return isDetail ? statements.filter((one) => one !== last) : statements;
}

function reaction(parts: NarrationPart[] | null): Statement | null {
  return parts && { rule: 'reaction', tone: 'warn', parts };
}

function aboutTarget(parts: NarrationPart[] | null): Statement | null {
  return parts && { rule: 'reaction', tone: 'warn', parts, followsAction: true };
}

/** Whether the signals show something wrong at the playhead. */
function isTroubled({ rule }: Statement): boolean {
  return ['outage', 'errors', 'pending', 'degraded'].includes(rule);
}

function duringFault(
  context: NarrationContext,
  requests: Statement,
  impact: Statement | null,
  explanation: Statement | null,
): Candidate[] {
  const damage = describeDamage(context);
  const isAffected = damage !== null || impact !== null || isTroubled(requests);
  const hasErrors = ['outage', 'errors', 'unproven', 'errorsStopped'].includes(requests.rule);
  // A kind knows only its own nodes, so its good news must not hide a problem elsewhere.
  const custom = describeCustomAction(context);
  const isContradicted = custom?.tone === 'good' && (damage !== null || isTroubled(requests));
  const ofKind = (isContradicted ? null : custom) ?? aboutTarget(describeDowntime(context));
  const repeatsDamage =
    damage && ofKind && textOf(ofKind.parts).includes(textOf(damage.parts).split(/:| since | \(/)[0]);
  if (ofKind && !repeatsDamage)
    // A kind tells only the newest fault, and an older one may have left a backlog.
    return [
      damage,
      ofKind,
      hasErrors || requests.rule === 'pending' ? requests : !context.isSingleFault && impact,
    ];
  const protocol =
    describeLeadership(context) ??
    describeProtocolEvents(context) ??
    (isTroubled(requests) ? describeRetryStorm(context) : null) ??
    reaction(describeMissedWork(context) ?? describeRisk(context));
  // Causes are in the present tense, and most of them explain errors.
  const isPast = requests.rule === 'errorsStopped' && damage === null;
  const cause = isAffected && !isPast && !protocol ? explanation : null;
  const response = protocol ?? (cause ? null : describeTransition(context));
  // Beside present errors and their reason, a backlog is a detail.
  const isExplained = isTroubled(requests) && (damage ?? response) !== null;
  if (isPast && !response) return [withSuccesses(context, requests), impact];
  if (hasErrors || isTroubled(requests))
    return [damage, response, requests, cause ?? (!isExplained && impact)];
  // The backlog is work for clients that are gone, which makes sense only beside that news.
  if (requests.rule === 'idle') return [damage, response, requests, describeImpact(context, 'ongoing')];
  if (damage ?? impact) return [damage, response, impact, cause];
  if (response?.rule === 'leaderless' && requests.rule === 'noImpact')
    return [response, withReason(requests, 'requests do not need the leader')];
  // "Not noticed yet" adds nothing to a reaction.
  if (response) return [response, requests.rule !== 'tooEarly' && requests];
  if (requests.rule !== 'noImpact') return [requests];
  const why = describeWhyHarmless(context);
  // A spike is short, and its reason would leave with it.
  if (why && isSpike(context.action.input)) return [{ ...withReason(requests, why), brief: requests.brief }];
  return why ? [withReason(requests, why)] : [describeUnreached(context), requests];
}

/** Adds a reason to a statement, and to its last brief sentence. */
function withReason(statement: Statement, why: string | null): Statement {
  if (!why) return statement;
  const brief = statement.brief?.map((one, i, all) =>
    i === all.length - 1 ? claim(say`${one.parts}: ${why}`) : one,
  );
  return { ...statement, parts: say`${statement.parts}: ${why}`, brief };
}

/** Adds that requests succeed without the node that is gone. */
function withSuccesses(context: NarrationContext, errors: Statement): Statement {
  const without = describeWhyErrorsStopped(context);
  if (!without) return errors;
  const news = errors.brief?.filter(({ isEvent }) => isEvent) ?? [];
  const brief = [...news, claim(say`new requests succeed ${without}`)];
  return { ...errors, parts: say`${errors.parts}: new ones succeed ${without}`, brief };
}

/** All faults have ended. The system has recovered only if the signals are back, and nothing was lost. */
function afterHealing(context: NarrationContext, requests: Statement): Candidate[] {
  const damage = describeDamage(context);
  const leadership = describeLeadership(context);
  if (context.sinceUs < CHART_LAG_US) return [damage, leadership, !damage && describeErrorCount(context)];
  if (isTroubled(requests)) {
    const cause = leadership ?? describeRetryStorm(context) ?? describeTransition(context);
    return [damage, cause, { ...requests, rule: 'notRecovered' }];
  }
  const isLeaderSettled = leadership?.tone !== 'warn';
  const events = (isLeaderSettled ? leadership : null) ?? describeProtocolEvents(context);
  const rest =
    reaction(describeCatchUp(context)) ??
    (isLeaderSettled ? describeUnfinishedRecovery(context) : leadership);
  if (rest) {
    const [parts, brief] = [say`it is not over yet: ${rest.parts}`, rest.brief ?? [claim(rest.parts)]];
    return [damage, rest !== leadership && events, { rule: 'notRecovered', tone: 'warn', parts, brief }];
  }
  if (requests.rule !== 'noImpact' && requests.rule !== 'errorsStopped') return [damage, events, requests];
  const errors = requests.rule === 'errorsStopped' && { ...requests, tone: 'calm' as const };
  if (hasAnyDamage(context))
    return [damage, events, errors || { rule: 'noImpact', tone: 'calm', parts: say`requests succeed` }];
  const recovered: Statement = { rule: 'recovered', tone: 'good', parts: say`the system has recovered` };
  // A change of leader is the main effect, so it comes before the all-clear.
  if (leadership) return [leadership, recovered];
  const how = reaction(describeDowntime(context)) ?? events ?? (!errors && describeImpact(context, 'past'));
  return [recovered, how ? { ...how, rule: 'reaction', tone: 'calm' } : errors && { ...errors, brief: [] }];
}

/** What is not back to normal, although requests succeed. */
function describeUnfinishedRecovery(context: NarrationContext): Statement | null {
  // No fault is open, so this node went down by itself, for example out of memory.
  const down = context.nodes.find(({ up }) => !up);
  return (
    describeImpact(context, 'ongoing') ??
    reaction(
      describeBacklog(context) ??
        describeLaggingReplica(context) ??
        describeUnrecoveredMachine(context) ??
        (down ? (context.ifDrawn(say`${node(down.id)} is down`) ?? say`a node is down`) : null),
    )
  );
}
