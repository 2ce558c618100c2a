/** Chooses and orders the statements about what followed from the user's actions. */
import { US_PER_S } from '../../kernel/time';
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
import { node, say, textOf } from './parts';
import {
  describeLeadership,
  describeOutOfMemory,
  describeProtocolEvents,
  describeTransition,
  describeUnrecoveredMachine,
} from './reactions';
import { describeErrorCount, describeRequests } from './requests';
import { describeRetryStorm } from './retries';
import { isSpike } from './spike';

/** More statements than this are not read. */
const MAX_STATEMENTS = 3;
/** For this long after a healing, the charts' window still shows the fault. */
const CHART_LAG_US = US_PER_S;

type Candidate = Statement | null | false;

export function describeEffects(context: NarrationContext): Statement[] {
  const { input, healedUs, alsoOpen } = context.action;
  // A spike ends by itself, perhaps before the user has read what it did.
  const isOver =
    healedUs !== null && alsoOpen.length === 0 && !(isSpike(input) && context.sinceUs < CHART_LAG_US);
  const candidates = isOver ? afterHealing(context) : [describeOutOfMemory(context), ...duringFault(context)];
  const statements = candidates.filter((one) => one !== null && one !== false).slice(0, MAX_STATEMENTS);
  return isSpike(input) ? withSpikeOutcome(context, statements) : statements;
}

/** Adds what became of the requests of a spike, unless the statements tell it. No other effect may displace that. */
function withSpikeOutcome(context: NarrationContext, statements: Statement[]): Statement[] {
  const requests = describeRequests(context);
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

function duringFault(context: NarrationContext): Candidate[] {
  const damage = describeDamage(context);
  const requests = describeRequests(context);
  const impact = describeImpact(context);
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
    reaction(describeProtocolEvents(context)) ??
    (isTroubled(requests) ? reaction(describeRetryStorm(context)) : null) ??
    reaction(describeMissedWork(context) ?? describeRisk(context));
  // Causes are in the present tense, and most of them explain errors.
  const isPast = requests.rule === 'errorsStopped' && damage === null;
  const cause = isAffected && !isPast && !protocol ? reaction(explainImpact(context)) : null;
  const response = protocol ?? (cause ? null : reaction(describeTransition(context)));
  // Beside present errors and their reason, a backlog is a detail.
  const isExplained = isTroubled(requests) && (damage ?? response) !== null;
  if (isPast && !response) return [withReason(requests, describeWhyErrorsStopped(context)), impact];
  if (hasErrors || isTroubled(requests))
    return [damage, response, requests, cause ?? (!isExplained && impact)];
  // The backlog is work for clients that are gone, which makes sense only beside that news.
  if (requests.rule === 'idle') return [damage, response, requests, describeImpact(context, 'ongoing')];
  if (damage ?? impact) return [damage, response, impact, cause];
  if (response?.rule === 'leaderless' && requests.rule === 'noImpact')
    return [response, { ...requests, parts: say`${requests.parts}: requests do not need the leader` }];
  // "Not noticed yet" adds nothing to a reaction.
  if (response) return [response, requests.rule !== 'tooEarly' && requests];
  return [requests.rule === 'noImpact' ? withReason(requests, describeWhyHarmless(context)) : requests];
}

function withReason(statement: Statement, why: string | NarrationPart[] | null): Statement {
  return why ? { ...statement, parts: say`${statement.parts}: ${why}` } : statement;
}

/** All faults have ended. The system has recovered only if the signals are back, and nothing was lost. */
function afterHealing(context: NarrationContext): Candidate[] {
  const damage = describeDamage(context);
  if (context.sinceUs < CHART_LAG_US) return [damage ?? describeErrorCount(context)];
  const requests = describeRequests(context);
  if (isTroubled(requests)) {
    const cause =
      describeLeadership(context) ?? reaction(describeRetryStorm(context) ?? describeTransition(context));
    return [damage, cause, { ...requests, rule: 'notRecovered' }];
  }
  const events = reaction(describeProtocolEvents(context));
  const rest = describeUnfinishedRecovery(context);
  if (rest)
    return [damage, events, { rule: 'notRecovered', tone: 'warn', parts: say`it is not over yet: ${rest}` }];
  if (requests.rule !== 'noImpact' && requests.rule !== 'errorsStopped') return [damage, events, requests];
  const errors = requests.rule === 'errorsStopped' && { ...requests, tone: 'calm' as const };
  if (hasAnyDamage(context))
    return [damage, events, errors || { rule: 'noImpact', tone: 'calm', parts: say`requests succeed` }];
  const parts = say`the system has recovered`;
  const how =
    describeDowntime(context) ?? events?.parts ?? (!errors && describeImpact(context, 'past')?.parts);
  return [
    { rule: 'recovered', tone: 'good', parts },
    how ? { rule: 'reaction', tone: 'calm', parts: how } : errors,
  ];
}

/** What is not back to normal, although requests succeed. */
function describeUnfinishedRecovery(context: NarrationContext): NarrationPart[] | null {
  const leadership = describeLeadership(context);
  // No fault is open, so this node went down by itself, for example out of memory.
  const down = context.nodes.find(({ up }) => !up);
  const rest =
    describeCatchUp(context) ??
    (leadership?.tone === 'warn' ? leadership.parts : null) ??
    describeImpact(context, 'ongoing')?.parts ??
    describeBacklog(context) ??
    describeLaggingReplica(context) ??
    describeUnrecoveredMachine(context);
  return rest ?? (down ? (context.ifDrawn(say`${node(down.id)} is down`) ?? say`a node is down`) : null);
}
