/** A read at its coordinator. */
import { isAnswered, isGood, type CallEnd, type Ended } from '../../../kernel/index';
import {
  checkQuorum,
  includes,
  laggards,
  newestOf,
  noteAnswer,
  noteOwn,
  quorumSize,
  versionsIn,
  type QuorumResult,
  type Version,
} from '../../../patterns/quorum/index';
import type { ClientRequest, QuorumMessages } from '../messages';
import {
  askNode,
  beginOperation,
  begun,
  canReach,
  firstAsked,
  forgetWhenDone,
  insteadOf,
  isOver,
  isSuspect,
  operationOf,
  rejectUnavailable,
  sidesOf,
  suspect,
  tell,
  trust,
  writeOwn,
} from './coordinate';
import { endOfGraceUs } from './deletes';
import { answerWith, localVersions } from './replica';
import { replicasOf, ruleOf, type Operation, type QuorumContext, type QuorumNodeState } from './state';

/** Asks replicas for the versions of a key. */
export function beginRead(ctx: QuorumContext, state: QuorumNodeState, message: ClientRequest): void {
  const { key } = message.body;
  const sides = sidesOf(ctx, state, key);
  const read = quorumSize(ctx.params.readLevel, ctx.params.readCount, sides.replicas.length);
  if (!canReach(ctx, state, sides, read)) {
    rejectUnavailable(ctx, message, read);
    return;
  }
  ctx.count('coordinated');
  const operation = beginOperation(state, message, key, read);
  for (const replica of firstAsked(ctx, state, sides, read)) {
    if (ctx.params.handoff === 'off' || !isSuspect(ctx, state, replica)) ask(ctx, state, operation, replica);
    else askInstead(ctx, state, operation);
  }
  settle(ctx, state, operation, begun(ctx, operation));
}

function askInstead(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  const node = insteadOf(ctx, state, operation);
  if (node !== null) ask(ctx, state, operation, node);
}

function ask(ctx: QuorumContext, state: QuorumNodeState, operation: Operation, node: string): void {
  if (node !== ctx.id) {
    askNode(ctx, operation, 'get', node, node);
    return;
  }
  operation.asked.push(node);
  const { key } = operation;
  const forgotten = versionsIn(state.durable.forgotten, key).slice();
  operation.answers.push({ replica: node, versions: localVersions(ctx, state, key), forgotten });
  noteOwn(operation.tally);
}

/** A replica has sent its versions, or has not answered. */
export function onGetEnd(
  ctx: QuorumContext,
  state: QuorumNodeState,
  end: Ended<QuorumMessages, 'get'>,
): void {
  const found = operationOf(state, end);
  if (found === null) return;
  const { operation } = found;
  const good = isAnswered(end);
  if (good) {
    trust(state, end.to);
    const { versions, forgotten = [] } = end.answer;
    operation.answers.push({ replica: end.to, versions: versions.slice(), forgotten: forgotten.slice() });
  } else {
    suspect(ctx, state, end.to);
    if (!operation.tally.decided) askInstead(ctx, state, operation);
  }
  settle(ctx, state, operation, noteAnswer(operation.tally, good));
}

function settle(
  ctx: QuorumContext,
  state: QuorumNodeState,
  operation: Operation,
  result: QuorumResult,
): void {
  if (result === 'failed') tell(ctx, operation, 'failed');
  if (result === 'reached') conclude(ctx, state, operation);
  repairLate(ctx, state, operation);
  forgetWhenDone(state, operation);
}

/** There are enough answers. */
function conclude(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  operation.told = newestIn(ctx, operation);
  if (!includes(ruleOf(ctx.params), operation.told, knownToBeThere(ctx, operation))) {
    goOn(ctx, state, operation);
    return;
  }
  if (ctx.params.readRepair === 'beforeReply') {
    operation.repairing = repair(ctx, state, operation);
    if (operation.repairing > 0) return;
  }
  tellFound(ctx, operation);
}

/**
 * The versions that the client has seen. When no version is left, those that are older than the tombstone lifetime may have
 * been deleted.
 */
function knownToBeThere(ctx: QuorumContext, { message, told }: Operation): readonly Version[] {
  const { atLeast = [] } = message.body;
  if (ctx.params.graceMs === 0 || told.length > 0) return atLeast;
  return atLeast.filter(({ stampUs }) => stampUs > endOfGraceUs(ctx));
}

function tellFound(ctx: QuorumContext, operation: Operation): void {
  const { told, answers } = operation;
  const forgotten = newestOf(
    ruleOf(ctx.params),
    answers.map((one) => one.forgotten),
  );
  tell(ctx, operation, 'completed', answerWith(told, forgotten));
}

function newestIn(ctx: QuorumContext, { answers }: Operation): Version[] {
  return newestOf(
    ruleOf(ctx.params),
    answers.map(({ versions }) => versions),
  );
}

/** The answers lack versions that the client has seen, so more replicas must be asked. */
function goOn(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  const { tally } = operation;
  ctx.explain?.(
    operation.message.request,
    'too old',
    `The responses are older than the session’s token, so {${ctx.id}} needs another replica.`,
  );
  tally.decided = false;
  tally.required = tally.acks + 1;
  if (tally.pending === 0) askInstead(ctx, state, operation);
  settle(ctx, state, operation, checkQuorum(tally));
}

/** Sends missing versions to the replicas. @returns the number of repairs that the answer waits for */
function repair(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): number {
  if (ctx.params.readRepair === 'off') return 0;
  const { answers, key } = operation;
  const behind = laggards(
    ruleOf(ctx.params),
    answers.map(({ versions }) => versions),
  );
  const replicas = replicasOf(state, ctx.params, key);
  if (behind.length > 0) operation.told = newestIn(ctx, operation);
  let waited = 0;
  for (const place of behind) {
    const { replica } = answers[place];
    if (!replicas.includes(replica)) continue;
    answers[place].versions = operation.told.slice();
    ctx.count('repairs');
    ctx.explain?.(
      operation.message.request,
      'read repair',
      `{${replica}} is behind, so it gets a read repair.`,
    );
    if (replica !== ctx.id) {
      askNode(ctx, operation, 'repair', replica, replica);
      waited++;
    } else if (writeOwn(ctx, state, operation, 'repair', replica)) operation.outstanding--;
    else waited++;
  }
  return waited;
}

/** Repairs the remaining replicas after the last answer, because only then all missing versions are known. */
function repairLate(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  if (operation.replied && isOver(operation)) repair(ctx, state, operation);
}

/** A replica has been repaired, or has not answered. */
export function onRepairEnd(ctx: QuorumContext, state: QuorumNodeState, end: CallEnd): void {
  const found = operationOf(state, end);
  if (found === null) return;
  if (isGood(end.status)) trust(state, end.to);
  else suspect(ctx, state, end.to);
  noteRepaired(ctx, state, found.operation, isGood(end.status));
}

/** The node's own copy has been repaired. */
export function noteOwnRepair(ctx: QuorumContext, state: QuorumNodeState, operation: Operation): void {
  operation.outstanding--;
  noteRepaired(ctx, state, operation, true);
}

function noteRepaired(ctx: QuorumContext, state: QuorumNodeState, operation: Operation, good: boolean): void {
  if (!operation.replied) {
    // If a repair fails, later reads could return an older value than this answer. So this read fails.
    if (!good) tell(ctx, operation, 'failed');
    else if (--operation.repairing === 0) tellFound(ctx, operation);
    repairLate(ctx, state, operation);
  }
  forgetWhenDone(state, operation);
}
