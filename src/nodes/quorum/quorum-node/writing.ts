/** A write at its coordinator. */
import { isGood, type CallEnd } from '../../../kernel/index';
import {
  contextOf,
  issue,
  keepHint,
  mergeClocks,
  NO_CLOCK,
  noteAnswer,
  noteAsked,
  quorumSize,
  type Clock,
  type QuorumResult,
} from '../../../patterns/quorum/index';
import type { ClientRequest } from '../messages';
import {
  askNode,
  beginOperation,
  begun,
  canReach,
  firstAsked,
  forgetWhenDone,
  insteadOf,
  isSuspect,
  operationOf,
  rejectUnavailable,
  sidesOf,
  suspect,
  tell,
  trust,
  writeOwn,
  writesHintsFor,
} from './coordinate';
import { localVersions, showCounts } from './replica';
import { ruleOf, type Operation, type QuorumContext, type QuorumNodeState } from './state';

/** Creates a version for a write or a delete, and sends it to the replicas. */
export function beginWrite(ctx: QuorumContext, state: QuorumNodeState, message: ClientRequest): void {
  const { key, value = 0, context = NO_CLOCK } = message.body;
  const sides = sidesOf(ctx, state, key);
  const write = quorumSize(ctx.params.writeLevel, ctx.params.writeCount, sides.replicas.length);
  if (!canReach(ctx, state, sides, write)) {
    rejectUnavailable(ctx, message, write);
    return;
  }
  const operation = beginOperation(state, message, key, ctx.params.firstAckCounts ? 1 : write);
  const { issuer } = state.durable;
  const news = {
    value,
    context: ctx.params.settlesConflicts ? withOwn(ctx, state, key, context) : context,
    deleted: message.type === 'delete',
  };
  const made = issue(issuer, ruleOf(ctx.params), ctx.id, key, news, ctx.clockUs());
  operation.sent = made.sent;
  operation.told = [made.version];
  ctx.count('coordinated');
  for (const replica of firstAsked(ctx, state, sides, write)) sendCopy(ctx, state, operation, replica);
  settle(ctx, state, operation, begun(ctx, operation));
}

/** If the store settles conflicts, a write supersedes the versions that its coordinator has. */
function withOwn(ctx: QuorumContext, state: QuorumNodeState, key: number, context: Clock): Clock {
  return mergeClocks([context, contextOf(localVersions(ctx, state, key))]);
}

/**
 * Sends the copy for a replica. The copy for this node goes to its own disk. If the replica cannot be reached, the
 * handoff decides.
 */
function sendCopy(ctx: QuorumContext, state: QuorumNodeState, operation: Operation, owner: string): void {
  const { handoff } = ctx.params;
  if (handoff === 'off' || !isSuspect(ctx, state, owner)) sendTo(ctx, state, operation, owner, owner);
  else copyElsewhere(ctx, state, operation, owner);
}

function sendTo(
  ctx: QuorumContext,
  state: QuorumNodeState,
  operation: Operation,
  node: string,
  owner: string,
): void {
  if (node !== ctx.id) {
    askNode(ctx, operation, 'put', node, owner);
    return;
  }
  operation.asked.push(node);
  noteAsked(operation.tally);
  if (writeOwn(ctx, state, operation, 'put', owner)) noteOwnCopy(ctx, state, operation);
}

function keepOwnHint(ctx: QuorumContext, state: QuorumNodeState, operation: Operation, owner: string): void {
  if (!writesHintsFor(ctx, state, owner)) {
    ctx.count('hintsNotWritten');
    return;
  }
  keepHint(state.durable.hints, ruleOf(ctx.params), owner, operation.key, operation.sent);
  ctx.count('hintsKept');
  ctx.explain?.(
    operation.message.request,
    'hint',
    `{${ctx.id}} keeps a hint for {${owner}}, which does not respond.`,
  );
  showCounts(ctx, state);
}

/** The copy of this node is on its disk. */
export function noteOwnCopy(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  operation.outstanding--;
  settle(ctx, state, operation, noteAnswer(operation.tally, true));
}

/** A replica has stored its copy, or has not answered. */
export function onPutEnd(ctx: QuorumContext, state: QuorumNodeState, end: CallEnd): void {
  const found = operationOf(state, end);
  if (found === null) return;
  const { operation, owner } = found;
  const good = isGood(end.status);
  if (good) trust(state, end.to);
  else {
    suspect(ctx, state, end.to);
    copyElsewhere(ctx, state, operation, owner);
  }
  settle(ctx, state, operation, noteAnswer(operation.tally, good));
}

/** Handles the copy for a replica that cannot be reached: it is kept as a hint, or sent to another node. */
function copyElsewhere(
  ctx: QuorumContext,
  state: QuorumNodeState,
  operation: Operation,
  owner: string,
): void {
  const { handoff, sendTo: asks } = ctx.params;
  if (handoff === 'hints') keepOwnHint(ctx, state, operation, owner);
  if (handoff !== 'sloppy' && asks === 'all') return;
  const node = insteadOf(ctx, state, operation);
  if (node === null) return;
  const { replicas } = sidesOf(ctx, state, operation.key);
  sendTo(ctx, state, operation, node, replicas.includes(node) ? node : owner);
}

function settle(
  ctx: QuorumContext,
  state: QuorumNodeState,
  operation: Operation,
  result: QuorumResult,
): void {
  if (result === 'reached') tell(ctx, operation, 'completed', { versions: operation.told.slice() });
  else if (result === 'failed') tell(ctx, operation, 'failed');
  forgetWhenDone(state, operation);
}
