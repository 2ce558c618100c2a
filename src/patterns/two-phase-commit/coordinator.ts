/**
 * The coordinator of one transaction. It asks all participants to prepare, decides, and writes the decision to its
 * disk. Then it sends the decision until all have acknowledged it, and removes the transaction.
 */
import { nextState, type MachineStep } from '../machine/index';
import { compiledCoordinator, type CoordinatorEvent, type CoordinatorStateName } from './coordinator-machine';
import {
  COORDINATOR,
  countOf,
  everyone,
  sendAll,
  write,
  type CommitEffect,
  type CommitMessage,
  type CommitRecord,
  type CommitRules,
} from './talk';

export type Coordination = {
  mode: CoordinatorStateName;
  /** The coordinator only waits for its disk. */
  writing: boolean;
  /**
   * Participants as bits: those that voted yes, those that voted no, and those that have answered the last message.
   */
  yes: number;
  no: number;
  answered: number;
};

export type CoordinatorInput =
  | { readonly type: 'hears'; readonly from: number; readonly says: CommitMessage }
  | { readonly type: 'written' }
  /** A participant has not answered in time. */
  | { readonly type: 'timeout' };

/** The result of an input: the step of the machine, if there was one, and its effects. */
export type InputResult<Mode extends string, Event> = {
  readonly from: Mode;
  readonly event: Event | null;
  readonly step: MachineStep<Mode> | null;
  readonly effects: readonly CommitEffect[];
};
export type CoordinatorResult = InputResult<CoordinatorStateName, CoordinatorEvent>;

/**
 * [TC1] Begins a transaction. [TC14] If a participant has begun it, the coordinator does not ask that participant,
 * whose yes is the next input.
 */
export function beginCoordination(
  rules: CommitRules,
  beginner = COORDINATOR,
): {
  coordination: Coordination;
  effects: readonly CommitEffect[];
} {
  const asked = beginner === COORDINATOR ? everyone(rules) : everyone(rules) & ~(1 << beginner);
  return { coordination: coordinationIn('asking'), effects: sendAll(asked, 'prepare') };
}

function coordinationIn(mode: CoordinatorStateName): Coordination {
  return { mode, writing: false, yes: 0, no: 0, answered: 0 };
}

/** Handles an input for the coordinator of a transaction. */
export function coordinate(
  one: Coordination,
  rules: CommitRules,
  input: CoordinatorInput,
): CoordinatorResult {
  const { mode: from } = one;
  if (input.type === 'hears' && input.says === 'ask') {
    const says = decisionOf(one);
    const effects: CommitEffect[] = says === null ? [] : [{ do: 'send', to: input.from, says }];
    return { from, event: null, step: null, effects };
  }
  const event = eventOf(one, rules, input);
  const step = event === null ? null : nextState(compiledCoordinator, from, event);
  if (step === null || !step.taken) return { from, event, step, effects: [] };
  if (step.to !== from) one.answered = one.no;
  one.mode = step.to;
  return { from, event, step, effects: effectsOf(one, rules, from, input) };
}

function eventOf(one: Coordination, rules: CommitRules, input: CoordinatorInput): CoordinatorEvent | null {
  if (input.type === 'written') {
    one.writing = false;
    return { type: 'written' };
  }
  if (one.writing) return null;
  const presumed = rules.presumesAbort;
  if (input.type === 'timeout')
    return one.mode === 'asking' ? { type: 'noVote', presumed } : { type: 'unanswered' };
  const who = 1 << input.from;
  switch (input.says) {
    case 'yes':
      if (one.mode !== 'asking') return null;
      one.yes |= who;
      return { type: 'votedYes', isLast: isEnough(one.yes, rules), threePhase: rules.threePhase };
    case 'no':
      if (one.mode !== 'asking') return null;
      one.no |= who;
      // [TC12] If a majority is enough, a no is only a missing yes.
      if (rules.majority && rules.participants - countOf(one.no) >= majorityOf(rules)) return null;
      return { type: 'votedNo', presumed };
    case 'ready':
      return one.mode === 'preCommitting' ? { type: 'ready', isLast: hasAnswered(one, rules, who) } : null;
    case 'done':
      return one.mode === 'committed' || one.mode === 'aborted'
        ? { type: 'acknowledged', isLast: hasAnswered(one, rules, who) }
        : null;
    case 'lost':
      return one.mode === 'finding' ? { type: 'heardLost', isLast: hasAnswered(one, rules, who) } : null;
    case 'commit':
      return { type: 'heardCommit' };
    case 'abort':
      return { type: 'heardAbort', presumed };
    default:
      return null;
  }
}

function majorityOf({ participants }: CommitRules): number {
  return (participants >> 1) + 1;
}

/** The number of yes votes with which the coordinator commits. */
export function votesNeeded(rules: CommitRules): number {
  return rules.majority ? majorityOf(rules) : rules.participants;
}

/** [TC2] Tells whether all have voted yes. */
function isEnough(yes: number, rules: CommitRules): boolean {
  return rules.majority ? countOf(yes) >= majorityOf(rules) : yes === everyone(rules);
}

function hasAnswered(one: Coordination, rules: CommitRules, who: number): boolean {
  one.answered |= who;
  return one.answered === everyone(rules);
}

/** The effects of entering a state, or of entering it again. */
function effectsOf(
  one: Coordination,
  rules: CommitRules,
  from: CoordinatorStateName,
  input: CoordinatorInput,
): readonly CommitEffect[] {
  const all = everyone(rules);
  const left = all & ~one.answered;
  const comes = one.mode !== from;
  switch (one.mode) {
    case 'preCommitting':
      if (comes) return decide(one, rules, 'preCommitted');
      return input.type === 'written' ? sendAll(all, 'preCommit') : [];
    case 'committing':
      return decide(one, rules, 'committed');
    case 'aborting':
      return decide(one, rules, 'aborted');
    case 'committed':
      // [TC12] If a majority is enough, those that voted no also get the decision.
      if (comes) one.answered = 0;
      return comes ? sendAll(all, 'commit') : input.type === 'timeout' ? sendAll(left, 'commit') : [];
    case 'aborted':
      return comes || input.type === 'timeout' ? sendAll(left, 'abort') : [];
    case 'forgotten':
      if (from === 'committed' || from === 'aborted') return [write('ended', false)];
      return [...sendAll(all & ~one.no, 'abort'), ...(from === 'finding' ? [write('ended', false)] : [])];
    case 'finding':
      return input.type === 'timeout' ? sendAll(left, 'ask') : [];
    case 'asking':
      return [];
  }
}

/**
 * [TC3] The coordinator sends the decision only after it is on the disk. [TC13] The reverse order is a deliberate
 * mistake.
 */
function decide(one: Coordination, rules: CommitRules, record: CommitRecord): readonly CommitEffect[] {
  one.writing = true;
  if (rules.writesFirst) return [write(record)];
  return [...coordinate(one, rules, { type: 'written' }).effects, write(record, false)];
}

/** [TC4] The answer about a transaction that the coordinator does not know. */
export function answerOfUnknown(from: number, says: CommitMessage): readonly CommitEffect[] {
  return says === 'yes' || says === 'begin' || says === 'ask'
    ? [{ do: 'send', to: from, says: 'abort' }]
    : [];
}

/**
 * [TC5] The coordinator has restarted. The last record of a transaction determines how to continue; null when the
 * transaction has ended.
 */
export function recoverCoordination(
  record: CommitRecord | null,
  rules: CommitRules,
): { coordination: Coordination; effects: readonly CommitEffect[] } | null {
  const all = everyone(rules);
  if (record === 'committed')
    return { coordination: coordinationIn('committed'), effects: sendAll(all, 'commit') };
  if (record === 'aborted')
    return { coordination: coordinationIn('aborted'), effects: sendAll(all, 'abort') };
  if (record === 'preCommitted')
    return { coordination: coordinationIn('finding'), effects: sendAll(all, 'ask') };
  return null;
}

/** The coordinator's answer to a question about the decision; null while it has not decided. */
export function decisionOf({ mode }: Coordination): 'commit' | 'abort' | null {
  if (mode === 'committed') return 'commit';
  return mode === 'aborted' ? 'abort' : null;
}
