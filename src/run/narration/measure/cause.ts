/** Finds why requests suffer, from those requests themselves, and why other work waits. */
import type { Wait } from '../../../nodes/display/index';
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import { withLinks } from '../../shared/narration-parts';
import { describeCause, ENDED_FAULT_REASONS, FAULT_REASONS, type FailureCause } from '../../why/cause';
import { findCommonCause, type AffectedRequests } from '../../why/common-cause';
import { isCut } from '../../why/reach';
import { waitAt } from '../../why/waits';
import { nodesIn, type NarrationContext } from '../context';
import type { Fact, FactOf, RequestFact, ToldCause } from '../facts';
import { isSpike } from '../spike';

const OUTCOMES: Readonly<Partial<Record<RequestFact['kind'], AffectedRequests['outcome']>>> = {
  outage: 'failed',
  errors: 'failed',
  othersFail: 'failed',
  errorCount: 'failed',
  unconfirmed: 'failed',
  unproven: 'failed',
  errorsStopped: 'failed',
  idle: 'failed',
  fallbacks: 'fallback',
  stalled: 'slow',
  pending: 'slow',
  latency: 'slow',
  throughput: 'slow',
};

/** These end with the load. For errors that have stopped, they become `wasFull`. */
const CROWDING: readonly FailureCause['reason'][] = ['busy', 'queued', 'blockedWorkers', 'blockedAndFull'];
/** A kind's own words for the same nodes say more than these. */
const PLAIN: readonly FailureCause['reason'][] = [
  'sentToDown',
  'sentToPaused',
  'unreachable',
  'cutOff',
  'slowed',
  'openBreaker',
  'blockedWorkers',
  'waitsFor',
  'slow',
  'slowCalls',
  'errors',
  'rejects',
  'down',
  'noLeader',
];

/** In wall-clock seconds: how long the example stays, so that it can be read on a card. */
const EXAMPLE_SEC = 3;

/** The requests that a fact is about; null if it tells of none that suffer. */
function affectedBy({ action, startUs }: NarrationContext, fact: RequestFact): AffectedRequests | null {
  const { clients, baseline, now, expectedMs, fromUs, errors } = fact.requests;
  const slowMs =
    fact.kind === 'latency'
      ? (baseline[fact.key] + now[fact.key]) / 2
      : fact.kind === 'throughput'
        ? 1.5 * baseline.p50Ms
        : expectedMs;
  // Clients may also just send less.
  const isUnharmed =
    (fact.kind === 'idle' && !errors) ||
    (fact.kind === 'errorsStopped' && errors?.own === 0) ||
    (fact.kind === 'throughput' && (fact.lacksClients || !(now.p50Ms > slowMs)));
  const kind = fact.kind === 'errors' && fact.mostHang ? 'pending' : fact.kind;
  const outcome = isUnharmed ? undefined : OUTCOMES[kind];
  return outcome
    ? {
        clients,
        outcome,
        slowUs: slowMs * US_PER_MS,
        sentSinceUs: fromUs,
        sinceUs: fact.kind === 'errorsStopped' ? startUs : (action.healedUs ?? startUs),
      }
    : null;
}

/** Whether the total of a fact began before the action, and under another fault. */
function spansFaults({ action }: NarrationContext, fact: RequestFact): boolean {
  const total = fact.kind === 'fallbacks' ? fact.total : fact.requests.errors;
  const hasOthers = action.firstFaultUs < action.input.atUs || action.alsoOpen.length > 0;
  return hasOthers && total !== null && total.count > total.sinceAction;
}

/** A sample of requests meets only some of the unreachable nodes. This adds the others of their kinds. */
function allUnreachable(context: NarrationContext, { part, others = [] }: FailureCause): string[] {
  const { nodes, session, world, visibility } = context;
  const callers = nodes.filter((one) => one.id === part || context.groupOf(one) === part);
  const kinds = nodes.filter(({ id }) => others.includes(id)).map(({ kind }) => kind);
  const alike = nodes
    .filter(({ id, kind }) => kinds.includes(kind) && visibility.isDrawn(id))
    .filter((one) => callers.length > 0 && callers.every((from) => isCut(session.model, world, from, one)));
  return [...new Set([...others, ...alike.map(({ id }) => id)])].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
}

/** @param others the failures of clients that the charts do not count. The cause is told after them, so it is theirs too */
export function measureCause(
  context: NarrationContext,
  charted: RequestFact,
  others?: RequestFact,
): Fact | null {
  const fact = others ?? charted;
  const [own, onChart] = [fact, charted].map((one) => affectedBy(context, one));
  const isShared = onChart?.outcome === own?.outcome && charted.kind !== 'idle';
  const affected = own && {
    ...own,
    clients: [...own.clients, ...(others && isShared ? charted.requests.clients : [])],
  };
  const holdUs = EXAMPLE_SEC * context.session.spec.scenario.pace * US_PER_S;
  const found = affected && findCommonCause(context.session, context.nowUs, affected, holdUs);
  if (!found) return null;
  // Without the spike they would fail just the same.
  const failsAnyway = fact.kind === 'outage' && !fact.isNew && context.action.alsoOpen.length > 0;
  if (failsAnyway && isSpike(context.action.input) && ['busy', 'queued'].includes(found.reason)) return null;
  const isPast = ['idle', 'unproven', 'errorsStopped'].includes(fact.kind);
  const isQuiet = isPast || (fact.requests.errors?.quietUs ?? 0) >= US_PER_S;
  // A latency is that of requests which have ended, so it outlasts the queue that a spike has left.
  const isAfterLoad = fact.kind === 'latency' && context.action.healedUs !== null;
  const wasFull = CROWDING.includes(found.reason) && (affected.outcome === 'failed' ? isQuiet : isAfterLoad);
  const { errors } = fact.requests;
  const isUnnamed = found.reason === 'unreachable' && !context.visibility.isDrawn(found.part);
  const cause: ToldCause = {
    ...found,
    reason: wasFull ? 'wasFull' : isUnnamed ? 'cutOff' : found.reason,
    others: ['unreachable', 'cutOff'].includes(found.reason) ? allUnreachable(context, found) : found.others,
    isOfLatest: affected.outcome !== 'slow' && [fact, charted].some((one) => spansFaults(context, one)),
    hasOlderErrors: affected.outcome === 'failed' && errors !== null && errors.inAll > errors.own,
  };
  const { reason, wait } = cause;
  // A fault that is still there also explains errors that have stopped.
  if (isPast && !wasFull && (ENDED_FAULT_REASONS.includes(reason) || !FAULT_REASONS.includes(reason)))
    return null;
  if (fact.kind === 'errorCount' && !wasFull && ![...CROWDING, ...ENDED_FAULT_REASONS].includes(reason))
    return null;
  if (wait) return waitFact(context, wait, cause);
  const nodes = nodesIn(withLinks(describeCause(cause)));
  if (!nodes.every((id) => context.visibility.isDrawn(id))) return null;
  if (['lostOnLink', 'addedLatency'].includes(reason))
    return { kind: context.isSingleFault ? 'linkCause' : 'cause', cause, nodes };
  return { kind: PLAIN.includes(reason) ? 'plainCause' : 'cause', cause, nodes };
}

/** A node that is not drawn is called by its role. Null if it has none of its own. */
function waitFact(context: NarrationContext, wait: Wait, cause?: ToldCause): FactOf<'wait'> | null {
  const named = withLinks(wait.says).map((part) => {
    const role = context.ifDrawn([part]) ? null : context.roleOf(part.text);
    return role === null ? part : { text: role };
  });
  const says = context.ifDrawn(named);
  return says && { kind: 'wait', wait, says, cause, nodes: nodesIn(says) };
}

/** Why work waits, for each node where it does. */
export function measureWaits(context: NarrationContext): FactOf<'wait'>[] {
  const isolated = context.isolatedIds();
  return context.nodes
    .filter(({ id }) => !isolated.includes(id))
    .flatMap((one) => waitAt(context.session.model, context.world, one) ?? [])
    .flatMap((wait) => waitFact(context, wait) ?? []);
}

/** The reason for which work waits at most nodes. One that explains the harm comes first. */
export function measureWait(context: NarrationContext, harm: Fact | null): FactOf<'wait'> | null {
  const facts = measureWaits(context);
  const count = ({ wait }: FactOf<'wait'>): number =>
    facts.filter((one) => one.wait.reason === wait.reason).length;
  return (
    facts.find(({ wait: { of } }) => typeof of === 'object' && harm?.metrics?.includes(of.metric)) ??
    facts.toSorted((a, b) => count(b) - count(a)).at(0) ??
    null
  );
}
