/**
 * A participant of one transaction. It does its part under locks, votes, and then follows the decision. Between its
 * yes and the decision it is in doubt, and must not decide alone.
 */
import { nextState } from '../machine/index';
import type { InputResult } from './coordinator';
import { compiledParticipant, type ParticipantEvent, type ParticipantStateName } from './participant-machine';
import {
  COORDINATOR,
  everyone,
  sendAll,
  write,
  type CommitEffect,
  type CommitMessage,
  type CommitRecord,
  type CommitRules,
} from './talk';

export type Participation = {
  mode: ParticipantStateName;
  /** The participant only waits for its disk. */
  writing: boolean;
  /** Three-phase commit: it knows that all participants voted yes, or another participant knows it. */
  ready: boolean;
  /**
   * Three-phase commit: it was in doubt when it crashed. Others may have decided since then, so it only asks and
   * never decides.
   */
  lost: boolean;
  /**
   * The message to send once the end of the transaction is on the disk: its no, its acknowledgement, or its own
   * decision for all others.
   */
  owes: 'no' | 'done' | 'news' | '';
};

export type ParticipantInput =
  | { readonly type: 'hears'; readonly from: number; readonly says: CommitMessage }
  /** The participant has its locks and has done its part, or cannot do it. */
  | { readonly type: 'worked'; readonly canCommit: boolean }
  | { readonly type: 'written' }
  /** The participant has had no message for too long. */
  | { readonly type: 'timeout' }
  /** A deliberate mistake: the participant decides alone. */
  | { readonly type: 'givesUp' };

export type ParticipantResult = InputResult<ParticipantStateName, ParticipantEvent>;

const NOTHING: readonly CommitEffect[] = [];

function participationIn(mode: ParticipantStateName, lost = false): Participation {
  return { mode, writing: false, ready: false, lost, owes: '' };
}

/** The first message or event of a transaction at a participant. @returns null when nothing needs to be stored */
export function meetTransaction(
  rules: CommitRules,
  from: number,
  says: CommitMessage,
): { participation: Participation; effects: readonly CommitEffect[] } | null {
  if (says === 'prepare') return { participation: participationIn('working'), effects: NOTHING };
  // [TC7] The participant has not voted, and now it never will.
  if (says === 'ask') return { participation: aborting('no'), effects: [write('aborted')] };
  if (says === 'abort') {
    const effects = rules.presumesAbort ? NOTHING : acknowledged(from);
    return { participation: participationIn('aborted'), effects };
  }
  // [TC13] Its vote was never written to the disk, and its changes are lost.
  if (says === 'commit') return { participation: aborting('done'), effects: [write('aborted')] };
  return null;
}

function aborting(owes: 'no' | 'done'): Participation {
  return { ...participationIn('aborting'), writing: true, owes };
}

function acknowledged(from: number): readonly CommitEffect[] {
  return from === COORDINATOR ? [{ do: 'send', to: COORDINATOR, says: 'done' }] : NOTHING;
}

/** Handles an input for a participant of a transaction; `me` is its number. */
export function takePart(
  one: Participation,
  rules: CommitRules,
  me: number,
  input: ParticipantInput,
): ParticipantResult {
  const { mode: from } = one;
  const event = eventOf(one, rules, input);
  const step = event === null ? null : nextState(compiledParticipant, from, event);
  if (step === null || !step.taken) return { from, event, step, effects: answerOf(one, rules, input) };
  one.mode = step.to;
  return { from, event, step, effects: effectsOf(one, rules, me, from, input) };
}

function eventOf(one: Participation, rules: CommitRules, input: ParticipantInput): ParticipantEvent | null {
  if (input.type === 'written') {
    one.writing = false;
    return { type: 'written' };
  }
  if (one.writing) return null;
  if (input.type === 'worked' || input.type === 'givesUp') return input;
  if (input.type === 'timeout') {
    return { type: 'silence', mayLead: rules.threePhase && !one.lost, anyReady: one.ready };
  }
  switch (input.says) {
    case 'commit':
      return { type: 'heardCommit' };
    case 'abort':
      return { type: 'heardAbort', presumed: rules.presumesAbort };
    case 'preCommit':
      if (one.mode === 'leading') one.ready = true;
      return { type: 'heardPreCommit', lost: one.lost };
    case 'ready':
      if (one.mode === 'leading') one.ready = true;
      return null;
    case 'ask':
      return { type: 'asked' };
    default:
      return null;
  }
}

/** The effects of entering a state, or of entering it again. */
function effectsOf(
  one: Participation,
  rules: CommitRules,
  me: number,
  from: ParticipantStateName,
  input: ParticipantInput,
): readonly CommitEffect[] {
  const others = everyone(rules) & ~(1 << me);
  switch (one.mode) {
    case 'preparing':
      return force(one, rules, me, 'prepared');
    case 'prepared':
      if (from === 'preparing') return [{ do: 'send', to: COORDINATOR, says: 'yes' }];
      return whoKnows(rules, others);
    case 'ready':
      one.ready = true;
      return input.type === 'hears' ? [{ do: 'send', to: input.from, says: 'ready' }] : NOTHING;
    case 'leading':
      return sendAll(others, 'ask');
    case 'pushing':
      return sendAll(others, 'preCommit');
    case 'committing':
      one.owes = from === 'pushing' && input.type === 'timeout' ? 'news' : 'done';
      return force(one, rules, me, 'committed');
    case 'aborting':
      one.owes = owedBy(from, input);
      // [TC8] The participant may tell others its own decision, so the decision must be on the disk first.
      one.writing = true;
      return [write('aborted')];
    case 'committed':
      return owed(one, others, 'commit');
    case 'aborted':
      return input.type === 'hears' ? [write('aborted', false)] : owed(one, others, 'abort');
    case 'working':
      return NOTHING;
  }
}

/** The reason for the abort decides which nodes are told. */
function owedBy(from: ParticipantStateName, { type }: ParticipantInput): Participation['owes'] {
  if (from === 'working') return type === 'hears' ? 'done' : 'no';
  return type === 'hears' ? 'done' : type === 'timeout' ? 'news' : '';
}

function owed({ owes }: Participation, others: number, news: 'commit' | 'abort'): readonly CommitEffect[] {
  if (owes === 'news') return sendAll(others, news);
  return owes === '' ? NOTHING : [{ do: 'send', to: COORDINATOR, says: owes }];
}

/** [TC6] The vote and the end of the transaction are written to the disk before any message about them. */
function force(
  one: Participation,
  rules: CommitRules,
  me: number,
  record: CommitRecord,
): readonly CommitEffect[] {
  one.writing = true;
  if (rules.writesFirst) return [write(record)];
  return [...takePart(one, rules, me, { type: 'written' }).effects, write(record, false)];
}

/** [TC9] The nodes that a participant in doubt asks. */
function whoKnows(rules: CommitRules, others: number): readonly CommitEffect[] {
  const peers = rules.cooperative || rules.threePhase ? sendAll(others, 'ask') : NOTHING;
  return [{ do: 'send', to: COORDINATOR, says: 'ask' }, ...peers];
}

/** The answer to a message for which the machine has no edge. */
function answerOf(one: Participation, rules: CommitRules, input: ParticipantInput): readonly CommitEffect[] {
  if (input.type !== 'hears' || one.writing) return NOTHING;
  const { from, says } = input;
  if (says === 'ask') return [{ do: 'send', to: from, says: standingOf(one) }];
  if (one.mode === 'aborted' && says === 'prepare') return [{ do: 'send', to: from, says: 'no' }];
  const isTold = says === 'commit' || (says === 'abort' && !rules.presumesAbort);
  if (isTold && (one.mode === 'committed' || one.mode === 'aborted')) return acknowledged(from);
  // [TC10] The message arrives before all commit, and again from a participant that has taken over.
  if (says === 'preCommit' && one.ready) return [{ do: 'send', to: from, says: 'ready' }];
  return NOTHING;
}

function standingOf({ mode, ready, lost }: Participation): CommitMessage {
  if (mode === 'committed') return 'commit';
  if (mode === 'aborted') return 'abort';
  if (lost) return 'lost';
  return ready ? 'ready' : 'unsure';
}

/**
 * [TC11] The participant has restarted. The last record of a transaction determines its state; null when it had not
 * voted yes.
 */
export function recoverParticipation(record: CommitRecord | null, rules: CommitRules): Participation | null {
  if (record === 'prepared') return participationIn('prepared', rules.threePhase);
  if (record === 'committed' || record === 'aborted') return participationIn(record);
  return null;
}

/** Tells whether the participant has voted yes and does not know the decision. Then it holds its locks and waits. */
export function isInDoubt({ mode }: Participation): boolean {
  return mode === 'prepared' || mode === 'ready' || mode === 'leading' || mode === 'pushing';
}

export function hasEnded({ mode }: Participation): boolean {
  return mode === 'committed' || mode === 'aborted';
}
