/**
 * A transaction coordinator: asks all participants to prepare, and decides for all of them to commit or abort. The
 * protocol itself is in `patterns/two-phase-commit`.
 */
import { appendToLog, defineNode, NO_EVENT, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { NoteFacts, Received, Shared, Timer, ReceivedNote, Work } from '../../../kernel/index';
import {
  answerOfUnknown,
  beginCoordination,
  beginnerOf,
  coordinate,
  COORDINATOR,
  recoverCoordination,
  type CommitEffect,
  type CommitMessage,
  type CommitRules,
  type CoordinatorInput,
} from '../../../patterns/two-phase-commit/index';
import {
  carryOut,
  emptyCommitDisk,
  flush,
  isCommitNote,
  lastEntries,
  noteMeaning,
  onWritten,
  rearm,
  type LogEntry,
} from '../committing';
import { followNothing, showResult } from '../transaction-machine';
import { noteArrived, noteSent } from '../hops';
import { COMMIT_COORDINATOR } from '../kinds';
import type { ClientRequest, CommitMessages, CommitNote, CommitTerms } from '../messages';
import { completingCount, coordinatorMetrics, isDecided, undecidedCount } from './summary';
import { coordinatorParams, crashPoints } from './params';
import type { CoordinatorContext, CoordinatorState, OpenTransaction } from './state';
import { sayBack, sayBegun, sayReaction, sayRecovered, sayUnknown } from './steps';

/** Sends the decisions in the log again. Transactions without a decision in the log are aborted. */
function recover(ctx: CoordinatorContext, state: CoordinatorState, isRestart: boolean): void {
  if (!isRestart) return;
  rearm(state, ctx.params.crashAt);
  ctx.step(sayBack, null);
  for (const { transaction: id, record, terms } of lastEntries(state.durable).values()) {
    const rules = rulesOf(ctx, terms);
    const recovered = recoverCoordination(record, rules);
    if (recovered === null) continue;
    const one = openTransaction(ctx, state, id, terms, rules, recovered.coordination, null);
    const { effects } = recovered;
    const alive = after(ctx, state, one, effects);
    ctx.step(sayRecovered, { ctx, one, effects, alive });
    if (!alive) return;
  }
  say(ctx, state, `Restarted; open transactions in its log: ${state.open.size}`);
  showOpen(ctx, state);
}

function rulesOf(ctx: CoordinatorContext, terms: CommitTerms): CommitRules & Shared {
  const { participants, majority, logsFirst } = ctx.params;
  const { threePhase, presumesAbort } = terms;
  const ids = ctx.places(participants);
  return {
    $shared: true,
    participants: ids.length,
    ids,
    threePhase,
    presumesAbort,
    cooperative: true,
    bugs: { commitsOnMajority: majority, sendsBeforeLogging: !logsFirst },
  };
}

function openTransaction(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  id: number,
  terms: CommitTerms & Shared,
  rules: CommitRules & Shared,
  coordination: OpenTransaction['coordination'],
  client: ClientRequest | null,
): OpenTransaction {
  const one = { id, terms, rules, coordination, client, beganAtUs: ctx.nowUs, patience: NO_EVENT };
  state.open.set(id, one);
  if (!state.open.has(state.followed.transaction)) state.followed.transaction = id;
  return one;
}

function say(ctx: CoordinatorContext, state: CoordinatorState, text: string, facts?: NoteFacts): void {
  state.note = text;
  ctx.log(text, facts);
}

function showOpen(ctx: CoordinatorContext, state: CoordinatorState): void {
  ctx.gauge('undecided', undecidedCount(state));
  ctx.gauge('completing', completingCount(state));
}

function onMessage(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  message: Received<CommitMessages>,
): void {
  if (isCommitNote(message)) hear(ctx, state, message);
  else if (message.type === 'read' || message.type === 'write') begin(ctx, state, message);
  else if (message.role !== 'note') ctx.reply(message, 'failed');
}

/** A client requests an operation at all participants or none. */
function begin(ctx: CoordinatorContext, state: CoordinatorState, message: ClientRequest): void {
  const { protocol, presumesAbort } = ctx.params;
  const { key = 0 } = message.body ?? {};
  const id = ++state.durable.lastNumber;
  const terms = { $shared: true, row: key, threePhase: protocol === 'threePhase', presumesAbort } as const;
  const rules = rulesOf(ctx, terms);
  const { coordination, effects } = beginCoordination(rules);
  const one = openTransaction(ctx, state, id, terms, rules, coordination, message);
  ctx.count('begun');
  const alive = after(ctx, state, one, effects);
  if (ctx.isStepping) ctx.step(sayBegun, { ctx, one, effects, alive });
  showOpen(ctx, state);
}

function hear(ctx: CoordinatorContext, state: CoordinatorState, message: ReceivedNote<CommitMessages>): void {
  const { transaction, says, terms } = message.body;
  noteArrived(ctx, ctx.params.participants, message);
  const one = state.open.get(transaction);
  const from = ctx.places(ctx.params.participants).indexOf(message.from);
  if (one !== undefined) {
    happen(ctx, state, one, { type: 'hears', from, says });
    return;
  }
  const isFirst = noteBegun(state, transaction);
  if (isFirst && says === 'begin' && terms !== null) {
    beginFor(ctx, state, transaction, from, terms);
    return;
  }
  const none = terms ?? { $shared: true, row: 0, threePhase: false, presumesAbort: true };
  const effects = answerOfUnknown(from, says);
  carryOut(ctx, state, crashPoints, transaction, none, effects, sender(ctx, transaction, null));
  if (ctx.isStepping)
    ctx.step(sayUnknown, { id: transaction, from: message.from, says, answers: effects.length > 0 });
}

/**
 * Records a transaction that a participant has begun. If the coordinator has already answered a question about it, it
 * was aborted and must not begin. @returns whether this is the first message about it
 */
function noteBegun({ durable: { begun } }: CoordinatorState, transaction: number): boolean {
  const beginner = beginnerOf(transaction);
  if (beginner === COORDINATOR || transaction <= (begun.get(beginner) ?? 0)) return false;
  begun.set(beginner, transaction);
  return true;
}

/** [TC14] A participant has done its part, and asks for the votes of the others. */
function beginFor(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  id: number,
  from: number,
  terms: CommitTerms & Shared,
): void {
  const rules = rulesOf(ctx, terms);
  const { coordination, effects } = beginCoordination(rules, from);
  const one = openTransaction(ctx, state, id, terms, rules, coordination, null);
  ctx.count('begun');
  const alive = after(ctx, state, one, effects);
  if (ctx.isStepping) ctx.step(sayBegun, { ctx, one, effects, alive });
  if (alive) happen(ctx, state, one, { type: 'hears', from, says: 'yes' });
}

/** Handles an input of a transaction, and carries out the effects. */
function happen(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  one: OpenTransaction,
  input: CoordinatorInput,
): void {
  const { coordination, rules } = one;
  const wasDecided = isDecided(coordination.mode);
  const result = coordinate(coordination, rules, input);
  const { mode } = coordination;
  showResult(ctx, state.followed, one, result, isNews(mode));
  const alive = after(ctx, state, one, result.effects, result.step?.taken === true);
  if (!wasDecided && isDecided(mode)) {
    decided(ctx, state, one, mode === 'committed', alive);
  }
  if (mode === 'forgotten') {
    ctx.cancelTimer(one.patience);
    state.open.delete(one.id);
  }
  if (ctx.isStepping) ctx.step(sayReaction, { ...result, ctx, state, one, input, alive });
  showOpen(ctx, state);
}

/** Tells whether a state is unusual. A normal course is not worth a mark. */
function isNews(mode: string): boolean {
  return mode === 'aborted' || mode === 'aborting' || mode === 'finding';
}

/** Carries out effects and sets the timer for the answers. @returns false when the node has died at a crash point */
function after(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  one: OpenTransaction,
  effects: readonly CommitEffect[],
  waitsAnew = true,
): boolean {
  const { id, terms, coordination } = one;
  const alive = carryOut(ctx, state, crashPoints, id, terms, effects, sender(ctx, id, terms));
  if (!alive || !waitsAnew) return alive;
  const { mode, writing } = coordination;
  // The timer for votes starts with the first question. A vote does not restart it.
  if (mode === 'asking' && one.patience !== NO_EVENT) return alive;
  ctx.cancelTimer(one.patience);
  if (writing || mode === 'forgotten') return alive;
  const { voteTimeoutMs, retryMs } = ctx.params;
  const waitMs = mode === 'asking' || mode === 'preCommitting' ? voteTimeoutMs : retryMs;
  one.patience = ctx.setTimer('patience', waitMs * US_PER_MS, id);
  return alive;
}

function sender(ctx: CoordinatorContext, transaction: number, terms: (CommitTerms & Shared) | null) {
  const places = ctx.places(ctx.params.participants);
  return (to: number, says: CommitMessage): void => {
    const note: CommitNote = { transaction, says, terms };
    noteSent(ctx, ctx.params.participants, places[to], note);
    ctx.send(places[to], says, note);
  };
}

/** Answers the client when the decision is final. */
function decided(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  one: OpenTransaction,
  committed: boolean,
  alive: boolean,
): void {
  const { id: transaction, terms, client, beganAtUs } = one;
  const ended = { $shared: true, transaction, committed, row: terms.row, atUs: ctx.nowUs } as const;
  appendToLog(state.durable.ended, ended);
  ctx.stateChanged();
  if (!alive) return;
  ctx.count(committed ? 'committed' : 'aborted');
  ctx.observe('decisionMs', (ctx.nowUs - beganAtUs) / US_PER_MS);
  if (!committed) say(ctx, state, `T${transaction} aborted: ${whyAborted(ctx, one)}`, { detail: true });
  if (client !== null) ctx.reply(client, committed ? 'completed' : 'rejected', { transaction });
  one.client = null;
}

function whyAborted(ctx: CoordinatorContext, { coordination, rules }: OpenTransaction): string {
  const places = ctx.places(ctx.params.participants);
  const those = (set: number): string => places.filter((_, i) => (set & (1 << i)) !== 0).join(', ');
  if (coordination.votedNo !== 0) return `${those(coordination.votedNo)} voted no`;
  const silent = ((1 << rules.participants) - 1) & ~coordination.votedYes;
  return silent === 0 ? 'the participants had already aborted it' : `no vote from ${those(silent)}`;
}

function noteLogged(ctx: CoordinatorContext, state: CoordinatorState, work: Work): void {
  const entry = work.data as LogEntry;
  onWritten(state, entry);
  const one = state.open.get(entry.transaction);
  if (one !== undefined) happen(ctx, state, one, { type: 'written' });
}

function losePatience(ctx: CoordinatorContext, state: CoordinatorState, timer: Timer): void {
  const one = state.open.get(Number(timer.data));
  if (one === undefined) return;
  one.patience = NO_EVENT;
  happen(ctx, state, one, { type: 'timeout' });
}

export const kind = defineNode({
  kind: COMMIT_COORDINATOR,
  title: 'Coordinator',
  params: coordinatorParams,
  metrics: coordinatorMetrics,
  disk: () => ({ ...emptyCommitDisk(), lastNumber: 0, begun: new Map() }),
  state: (_ctx, durable): CoordinatorState => ({
    durable,
    lazy: [],
    open: new Map(),
    followed: followNothing(),
    note: '',
  }),
  onStart: recover,
  timers: {
    patience: losePatience,
    flush: (_ctx, state) => {
      flush(state);
    },
  },
  works: { log: noteLogged },
  comesBackAfterUs: ({ backAfterSec }) => backAfterSec * US_PER_S,
  onMessage,
  onParams: (ctx, state) => {
    rearm(state, ctx.params.crashAt);
  },
  noteMeaning,
  unaffectedBy: { skew: 'compares no clocks' },
});
