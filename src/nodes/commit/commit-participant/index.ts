/**
 * A transaction participant: a database that does its work under a lock, votes, and applies the decision. Requests of
 * its own clients compete for the same locks. The protocol itself is in `patterns/two-phase-commit`.
 */
import { appendToLog, defineNode, NO_EVENT, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { NoteFacts, Received, Shared, Timer, ReceivedNote, Work } from '../../../kernel/index';
import {
  beginnerOf,
  COORDINATOR,
  hasEnded,
  isInDoubt,
  lock,
  meetTransaction,
  numberBegunBy,
  recoverParticipation,
  takePart,
  type CommitEffect,
  type CommitMessage,
  type CommitRules,
  type ParticipantInput,
  type Participation,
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
import { changeBy, showResult } from '../transaction-machine';
import { noteArrived, noteSent } from '../hops';
import { COMMIT_PARTICIPANT } from '../kinds';
import type { ClientRequest, CommitMessages, CommitNote, CommitTerms } from '../messages';
import { countSplitDecision } from '../split-decisions';
import { countsOf, participantMetrics } from './summary';
import { claim, release, seeOff, welcome } from './locking';
import { crashPoints, participantParams } from './params';
import {
  holderOf,
  loggedDecision,
  remember,
  stateWith,
  type ParticipantContext,
  type ParticipantState,
  type Part,
} from './state';
import { sayAnswer, sayGranted, sayMet, sayReaction } from './steps';

const UNKNOWN: CommitTerms & Shared = { $shared: true, row: -1, threePhase: false, presumesAbort: true };

/**
 * After a restart, the participant still holds the locks of transactions for which it has voted yes. It asks for
 * their decisions at once.
 */
function recover(ctx: ParticipantContext, state: ParticipantState, isRestart: boolean): void {
  if (!isRestart) return;
  rearm(state, ctx.params.crashAt);
  for (const { transaction: id, record, terms } of lastEntries(state.durable).values()) {
    const participation = recoverParticipation(record, rulesOf(ctx, terms));
    if (participation === null) continue;
    if (hasEnded(participation)) remember(state, id, record === 'committed');
    else {
      lock(state.locks, terms.row, id);
      const part = takeIn(ctx, state, id, terms, participation);
      part.lockedAtUs = part.doubtSinceUs = ctx.nowUs;
    }
  }
  const doubts = [...state.parts.values()];
  if (doubts.length > 0) say(ctx, state, `Restarted, in doubt about ${doubts.map(nameOf).join(', ')}`);
  for (const part of doubts) happen(ctx, state, part, { type: 'timeout' });
  showCounts(ctx, state);
}

function nameOf({ id }: { id: number }): string {
  return `T${id}`;
}

function say(ctx: ParticipantContext, state: ParticipantState, text: string, facts?: NoteFacts): void {
  state.note = text;
  ctx.log(text, facts);
}

function rulesOf(ctx: ParticipantContext, { threePhase, presumesAbort }: CommitTerms): CommitRules {
  const { group, cooperative, logsFirst } = ctx.params;
  const ids = ctx.places(group);
  return {
    participants: ids.length,
    ids,
    threePhase,
    presumesAbort,
    cooperative,
    bugs: { sendsBeforeLogging: !logsFirst },
  };
}

function takeIn(
  ctx: ParticipantContext,
  state: ParticipantState,
  id: number,
  terms: CommitTerms & Shared,
  participation: Participation,
): Part {
  const part: Part = {
    id,
    terms,
    participation,
    beganAtUs: ctx.nowUs,
    lockedAtUs: -1,
    doubtSinceUs: -1,
    asked: 0,
    patience: NO_EVENT,
    last: null,
    client: null,
  };
  state.parts.set(id, part);
  if (!state.parts.has(state.followed.transaction)) state.followed.transaction = id;
  return part;
}

function showCounts(ctx: ParticipantContext, state: ParticipantState): void {
  const { inDoubt, blocked, waiting } = countsOf(state);
  ctx.gauge('inDoubt', inDoubt);
  ctx.gauge('blocked', blocked);
  ctx.gauge('waiting', waiting);
  ctx.stateChanged();
}

function onMessage(
  ctx: ParticipantContext,
  state: ParticipantState,
  message: Received<CommitMessages>,
): void {
  if (isCommitNote(message)) hear(ctx, state, message);
  else if (message.type === 'write' && ctx.params.begins) begin(ctx, state, message);
  else if (message.type === 'read' || message.type === 'write') welcome(ctx, state, message);
  else if (message.role !== 'note') ctx.reply(message, 'failed');
  showCounts(ctx, state);
}

/** [TC14] A client of this participant requests an operation at all participants or none. */
function begin(ctx: ParticipantContext, state: ParticipantState, message: ClientRequest): void {
  const { key: row = 0 } = message.body ?? {};
  const id = numberBegunBy(ctx.places(ctx.params.group).indexOf(ctx.id), ++state.durable.begun);
  meet(ctx, state, id, COORDINATOR, 'prepare', { ...UNKNOWN, row });
  const part = state.parts.get(id);
  if (part !== undefined) part.client = message;
}

function hear(ctx: ParticipantContext, state: ParticipantState, message: ReceivedNote<CommitMessages>): void {
  const { transaction: id, says, terms } = message.body;
  noteArrived(ctx, ctx.params.group, message);
  const from = ctx.places(ctx.params.group).indexOf(message.from);
  const part = state.parts.get(id);
  const isOld = part === undefined && says !== 'prepare';
  const committed = state.known.get(id) ?? (isOld ? loggedDecision(state, id) : undefined);
  const input = { type: 'hears', from, says } as const;
  if (part !== undefined) happen(ctx, state, part, input);
  else if (committed !== undefined) {
    // The transaction has ended here, so its last record is enough for an answer.
    const rules = rulesOf(ctx, terms ?? UNKNOWN);
    const over = recoverParticipation(committed ? 'committed' : 'aborted', rules);
    if (over === null) return;
    const { effects } = takePart(over, rules, 0, input);
    const alive = act(ctx, state, id, terms ?? UNKNOWN, effects);
    if (ctx.isStepping) ctx.step(sayAnswer, { ctx, id, effects, alive });
  } else meet(ctx, state, id, from, says, terms ?? UNKNOWN);
}

function meet(
  ctx: ParticipantContext,
  state: ParticipantState,
  id: number,
  from: number,
  says: CommitMessage,
  terms: CommitTerms & Shared,
): void {
  const met = meetTransaction(rulesOf(ctx, terms), from, says);
  if (met === null) return;
  const part = takeIn(ctx, state, id, terms, met.participation);
  if (says === 'prepare') claim(ctx, state, part.terms.row, id);
  const alive = act(ctx, state, id, part.terms, met.effects);
  if (alive) settle(ctx, state, part, 'working');
  if (ctx.isStepping) ctx.step(sayMet, { ctx, state, part, from, says, effects: met.effects, alive });
}

/** Handles an input of a transaction, and carries out the effects. */
function happen(ctx: ParticipantContext, state: ParticipantState, part: Part, input: ParticipantInput): void {
  const { participation, terms, id } = part;
  const me = ctx.places(ctx.params.group).indexOf(ctx.id);
  const before = participation.mode;
  const result = takePart(participation, rulesOf(ctx, terms), me, input);
  part.last = changeBy(result, ctx.nowUs) ?? part.last;
  if (input.type === 'timeout') part.asked++;
  showResult(ctx, state.followed, part, result, isNews(before, part));
  const held = ctx.isStepping && holderOf(state, part) === id;
  const alive = act(ctx, state, id, terms, result.effects);
  if (alive && result.step?.taken === true) settle(ctx, state, part, before);
  if (ctx.isStepping) ctx.step(sayReaction, { ...result, ctx, state, part, input, alive, held });
  if (held && holderOf(state, part) !== id) ctx.step(sayGranted, { state, row: terms.row });
}

/** Tells whether a step is unusual. A normal course is not worth a mark. */
function isNews(before: Participation['mode'], { participation: { mode } }: Part): boolean {
  return mode === 'leading' || mode === 'pushing' || (mode === 'aborting' && before !== 'working');
}

function act(
  ctx: ParticipantContext,
  state: ParticipantState,
  id: number,
  terms: CommitTerms & Shared,
  effects: readonly CommitEffect[],
): boolean {
  const { group, coordinator } = ctx.params;
  const members = ctx.places(group);
  const isOwn = beginnerOf(id) === members.indexOf(ctx.id);
  return carryOut(ctx, state, crashPoints, id, terms, effects, (to: number, says: CommitMessage) => {
    const begins = isOwn && says === 'yes';
    const note: CommitNote = { transaction: id, says: begins ? 'begin' : says, terms: begins ? terms : null };
    const receiver = to === COORDINATOR ? coordinator : members[to];
    noteSent(ctx, group, receiver, note);
    ctx.send(receiver, note.says, note);
  });
}

/** After a step: releases or keeps the locks, and sets the timer for the next message. */
function settle(ctx: ParticipantContext, state: ParticipantState, part: Part, before: string): void {
  const { participation, id } = part;
  const { mode, writing } = participation;
  if (hasEnded(participation)) {
    end(ctx, state, part, mode === 'committed');
    return;
  }
  if (!isInDoubt(participation)) return;
  if (part.doubtSinceUs < 0) part.doubtSinceUs = ctx.nowUs;
  if (before === 'preparing' && !ctx.params.keepsLocks) giveBack(ctx, state, part);
  ctx.cancelTimer(part.patience);
  if (!writing) part.patience = ctx.setTimer('patience', patienceMs(ctx, part) * US_PER_MS, id);
}

/** [TC10] In three-phase commit each participant waits longer than those before it, so that only one takes over. */
function patienceMs(ctx: ParticipantContext, { participation, terms, asked }: Part): number {
  const { patienceMs: first, askMs, group } = ctx.params;
  const { mode, crashedInDoubt } = participation;
  if (crashedInDoubt || mode === 'leading' || mode === 'pushing') return askMs;
  if (terms.threePhase) return first * (2 * ctx.places(group).indexOf(ctx.id) + 1);
  return asked > 0 ? askMs : first;
}

function end(ctx: ParticipantContext, state: ParticipantState, part: Part, committed: boolean): void {
  const { id, terms, patience } = part;
  ctx.cancelTimer(patience);
  state.parts.delete(id);
  remember(state, id, committed);
  const ended = { $shared: true, transaction: id, committed, row: terms.row, atUs: ctx.nowUs } as const;
  appendToLog(state.durable.ended, ended);
  ctx.count(committed ? 'committed' : 'aborted');
  countSplitDecision(ctx, ended);
  if (part.asked > 0)
    say(ctx, state, `${nameOf(part)} ${committed ? 'committed' : 'aborted'}: no longer in doubt`, {
      detail: true,
    });
  giveBack(ctx, state, part);
  if (part.client !== null) ctx.reply(part.client, committed ? 'completed' : 'rejected', { transaction: id });
}

function giveBack(ctx: ParticipantContext, state: ParticipantState, part: Part): void {
  if (part.lockedAtUs >= 0) ctx.observe('lockMs', (ctx.nowUs - part.lockedAtUs) / US_PER_MS);
  part.lockedAtUs = -1;
  release(ctx, state, part.terms.row, part.id);
}

function noteLogged(ctx: ParticipantContext, state: ParticipantState, work: Work): void {
  const entry = work.data as LogEntry;
  onWritten(state, entry);
  const part = state.parts.get(entry.transaction);
  if (part !== undefined) happen(ctx, state, part, { type: 'written' });
  showCounts(ctx, state);
}

function noteWorked(ctx: ParticipantContext, state: ParticipantState, work: Work): void {
  const who = Number(work.data);
  const part = state.parts.get(who);
  if (part === undefined) seeOff(ctx, state, who, true);
  else vote(ctx, state, part);
  showCounts(ctx, state);
}

/** The participant has done its part, or cannot do it, and votes. */
function vote(ctx: ParticipantContext, state: ParticipantState, part: Part): void {
  const { refusalRatio } = ctx.params;
  const refuses = refusalRatio > 0 && ctx.uniform('refusals') < refusalRatio;
  if (refuses) {
    ctx.count('refusals');
    say(ctx, state, `${nameOf(part)}: votes no`, { detail: true });
  }
  happen(ctx, state, part, { type: 'worked', canCommit: !refuses });
}

function losePatience(ctx: ParticipantContext, state: ParticipantState, { data }: Timer): void {
  const part = state.parts.get(Number(data));
  if (part !== undefined) {
    part.patience = NO_EVENT;
    if (isTired(ctx, part)) decideAlone(ctx, state, part);
    else happen(ctx, state, part, { type: 'timeout' });
  }
  showCounts(ctx, state);
}

function giveUpWaiting(ctx: ParticipantContext, state: ParticipantState, { data }: Timer): void {
  const who = Number(data);
  const part = state.parts.get(who);
  ctx.count('lockTimeouts');
  if (part === undefined) seeOff(ctx, state, who, false);
  else {
    say(ctx, state, `${nameOf(part)} waited too long for row ${part.terms.row}: votes no`, {
      detail: true,
    });
    happen(ctx, state, part, { type: 'worked', canCommit: false });
  }
  showCounts(ctx, state);
}

function isTired({ params, nowUs }: ParticipantContext, { doubtSinceUs }: Part): boolean {
  return params.decidesAlone && nowUs - doubtSinceUs >= params.givesUpMs * US_PER_MS;
}

function decideAlone(ctx: ParticipantContext, state: ParticipantState, part: Part): void {
  ctx.count('alone');
  say(ctx, state, `${nameOf(part)} rolled back without knowing the decision`, { detail: true });
  happen(ctx, state, part, { type: 'givesUp' });
}

function blockedParts({ parts }: ParticipantState): Part[] {
  return [...parts.values()].filter(({ participation, asked }) => asked > 0 && isInDoubt(participation));
}

export const kind = defineNode({
  kind: COMMIT_PARTICIPANT,
  title: 'Participant',
  params: participantParams,
  metrics: participantMetrics,
  disk: () => ({ ...emptyCommitDisk(), begun: 0 }),
  state: (_ctx, durable) => stateWith(durable),
  onStart: recover,
  timers: {
    lock: giveUpWaiting,
    patience: losePatience,
    flush: (ctx, state) => {
      flush(state);
      showCounts(ctx, state);
    },
  },
  works: { log: noteLogged, part: noteWorked },
  comesBackAfterUs: ({ backAfterSec }) => backAfterSec * US_PER_S,
  onMessage,
  onParams: (ctx, state) => {
    rearm(state, ctx.params.crashAt);
  },
  actions: {
    rollBack: {
      title: 'Abort blocked transactions',
      help: 'Aborts all blocked transactions without knowing the decision, as an operator would do to release their locks.',
      refuse: (state: ParticipantState) =>
        blockedParts(state).length > 0 ? null : 'No transaction is blocked here.',
      run: (ctx, state) => {
        for (const part of blockedParts(state)) decideAlone(ctx, state, part);
        showCounts(ctx, state);
        return null;
      },
    },
  },
  noteMeaning,
  unaffectedBy: { skew: 'compares no clocks' },
});
