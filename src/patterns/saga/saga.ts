/**
 * An orchestrated saga: the state of its steps, the next requests, and the rest that needs a person. Only entries
 * change its state, so a log of the entries contains the whole saga.
 */
import type { AppendLog, Plain, Shared } from '../../kernel/plain';
import { changeOf, nextState, type Change as Transition } from '../machine/index';
import { compiled, type SagaEvent, type SagaEventType, type SagaStateName } from './machine';
import type { SagaPlan } from './plan';

/** `unknown`: the step was requested, and its result is unknown. `stuck`: all allowed attempts have failed. */
export type StepState =
  | 'waiting'
  | 'running'
  | 'done'
  | 'refused'
  | 'unknown'
  | 'undoing'
  | 'undone'
  | 'stuck';

export type Saga = {
  id: number;
  mode: SagaStateName;
  /** The next step, or the one that ended the forward direction. */
  currentStepIndex: number;
  steps: StepState[];
  /** The time at which each step entered its state. */
  stepAtUs: number[];
  beganAtUs: number;
  /** −1 while the saga is open. */
  endedAtUs: number;
  /** The data of the saga. Never changes. */
  data: Plain;
};

/** An event of a saga, as written to the log. */
export type SagaEntry = Shared & {
  readonly saga: number;
  readonly event: SagaEventType | 'begun';
  /** The step of the event; −1 for the whole saga. */
  readonly step: number;
  readonly atUs: number;
  /** The data of the saga in its first entry; null in others. */
  readonly data: Plain;
};

/** A command to a participant: run a step, or compensate it. */
export type StepCommand = {
  step: number;
  undo: boolean;
};

/** Switches that break a rule on purpose. */
export type SagaBugs = {
  readonly neverCompensates?: boolean;
  readonly undoesAllAtOnce?: boolean;
  readonly undoesOldestFirst?: boolean;
};

/** A saga that has just begun. */
export function createSaga(id: number, plan: SagaPlan, nowUs: number, data: Plain = null): Saga {
  return {
    id,
    mode: 'forward',
    currentStepIndex: 0,
    steps: plan.map(() => 'waiting'),
    stepAtUs: plan.map(() => nowUs),
    beganAtUs: nowUs,
    endedAtUs: -1,
    data,
  };
}

export function hasEnded({ mode }: Saga): boolean {
  return mode === 'done' || mode === 'compensated';
}

/** A command was sent. Its step is in progress until the response arrives. */
export function noteAsked(saga: Saga, { step, undo }: StepCommand, nowUs: number): void {
  const state = undo ? 'undoing' : 'running';
  if (saga.steps[step] === state) return;
  saga.steps[step] = state;
  saga.stepAtUs[step] = nowUs;
}

/**
 * [SG2] [SG5] The orchestrator runs the steps in order. After a failure it compensates them in reverse order.
 * @shown chooses the next command for order {saga.id}
 * @value step, currentStepIndex: {$ < plan.length ? 'step ' + ($ + 1) + ' (' + plan[$].at + ')' : 'the end'}
 * @value toUndo, latest: {plan[$].at}
 * @value map: undo at {plan[$.step].at}
 * @decides toUndo.slice(-1)
 */
// prettier-ignore
export function nextCommands(
  saga: Saga, plan: SagaPlan, bugs: SagaBugs,
): StepCommand[] {
  // The pivot is the step that cannot be undone. Once it is done,
  // the saga is 'committed' to running all remaining steps.
  const pastPivot = saga.mode === 'committed';
  if (saga.mode === 'forward' || pastPivot) {
    // One local transaction at a time, in the order of the plan.
    // The index only moves forward: compensation does not use it.
    const step = saga.currentStepIndex;
    return [{ step, undo: false }];
  }
  // The saga has ended, or waits for an operator ('needsPerson').
  if (saga.mode !== 'compensating') return [];

  // The steps that are done, or may be, the oldest first.
  const toUndo = stepsToUndo(saga, plan);

  // bugs: switches that break a rule on purpose.
  if (bugs.neverCompensates) return [];
  if (bugs.undoesAllAtOnce) return toUndo.map(undoCommand);
  if (bugs.undoesOldestFirst)
    return toUndo.slice(0, 1).map(undoCommand);

  // Compensate in reverse order, one step at a time.
  const latest = toUndo.slice(-1);
  return latest.map(undoCommand);
}

function undoCommand(step: number): StepCommand {
  return { step, undo: true };
}

/**
 * Applies an event to a saga.
 * @param attemptsLeft the step failed but may be tried again; such a failure need not be in the log
 * @returns the transition of the machine, as a view shows it
 */
export function applyEvent(
  saga: Saga,
  plan: SagaPlan,
  type: SagaEventType,
  step: number,
  nowUs: number,
  attemptsLeft = false,
): Transition {
  if (type === 'personRetries') {
    const onlyForward = plan[saga.currentStepIndex]?.nature === 'retriable';
    return transition(saga, { type, isPivot: isPivotUnknown(saga, plan), onlyForward });
  }
  const before = saga.steps[step];
  let change: Transition;
  if (type === 'stepDone') change = onStepDone(saga, plan, step);
  else if (type === 'stepRefused' || type === 'stepUnanswered')
    change = onStepFailed(saga, plan, step, type === 'stepRefused', attemptsLeft);
  else change = onCompensationResult(saga, plan, step, type === 'undone', attemptsLeft);
  if (saga.steps[step] !== before) saga.stepAtUs[step] = nowUs;
  if (hasEnded(saga)) saga.endedAtUs = nowUs;
  return change;
}

/**
 * [SG2] A participant has committed its local transaction, so the saga moves on to the next step.
 * @shown learns that {plan[step].at} has completed a step of order {saga.id}
 * @value step, currentStepIndex: {$ < plan.length ? 'step ' + ($ + 1) + ' (' + plan[$].at + ')' : 'the end'}
 * @value next: {$.nature} step at {$.at}
 * @value transition: {$.from === $.to ? 'stays' : $.from + ' →'} {$.to}
 * @decides next === undefined when true
 * @decides next?.nature === 'retriable'
 */
// prettier-ignore
function onStepDone(
  saga: Saga, plan: SagaPlan, step: number,
): Transition {
  saga.steps[step] = 'done';
  saga.currentStepIndex = step + 1;
  const next = plan.at(saga.currentStepIndex);

  // After the last step the saga is 'done'.
  const lastStep = next === undefined;
  // A plan has compensable steps, then one pivot, then retriable
  // steps. Past the pivot the saga is 'committed': no way back.
  const pastPivot = next?.nature === 'retriable';
  // onlyForward is the state machine's name for pastPivot.
  return transition(saga,
    { type: 'stepDone', lastStep, onlyForward: pastPivot });
}

/**
 * [SG3] [SG4] [SG6] [SG7] A step was rejected, or its result is unknown. The saga retries, compensates, or waits for an operator.
 * @shown handles a failed step of order {saga.id} at {plan[step].at}
 * @value step: {$ < plan.length ? 'step ' + ($ + 1) + ' (' + plan[$].at + ')' : 'the end'}
 * @value toUndo: {plan[$].at}
 * @value transition: {$.from === $.to ? 'stays' : $.from + ' →'} {$.to}
 * @decides !attemptsLeft when false
 * @decides nature === 'retriable' when true
 * @decides toUndo.length === 0
 * @decides nature === 'pivot'
 */
// prettier-ignore
function onStepFailed(
  saga: Saga, plan: SagaPlan, step: number,
  refused: boolean, attemptsLeft: boolean,
): Transition {
  // 'compensable', 'pivot' (no undo) or, past the pivot, 'retriable'.
  const nature = plan[step].nature;
  // attemptsLeft: true if the orchestrator will retry this step. It
  // retries one that the participant refused only past the pivot.
  if (!attemptsLeft) {
    // Past the pivot there is no way back: an operator must help.
    if (nature === 'retriable') saga.steps[step] = 'stuck';
    // A refused step had no effect. After a timeout it may have.
    else saga.steps[step] = refused ? 'refused' : 'unknown';
  }

  if (refused) {
    // Until the pivot has succeeded, earlier steps are compensated.
    const toUndo = stepsToUndo(saga, plan);
    const nothingLeft = toUndo.length === 0;
    return transition(saga,
      { type: 'stepRefused', attemptsLeft, nothingLeft });
  }
  // An unknown step is compensated too. But the pivot cannot be
  // undone, so there an operator must find out what happened.
  const isPivot = nature === 'pivot';
  return transition(saga,
    { type: 'stepUnanswered', attemptsLeft, isPivot });
}

/**
 * [SG5] [SG7] A compensation has succeeded or failed. It is never skipped: when no attempt is left, the saga waits for an operator.
 * @shown gets the result of compensating order {saga.id} at {plan[step].at}
 * @value step: {$ < plan.length ? 'step ' + ($ + 1) + ' (' + plan[$].at + ')' : 'the end'}
 * @value toUndo: {plan[$].at}
 * @value transition: {$.from === $.to ? 'stays' : $.from + ' →'} {$.to}
 * @decides !attemptsLeft
 * @decides toUndo.length === 0
 */
// prettier-ignore
function onCompensationResult(
  saga: Saga, plan: SagaPlan, step: number,
  succeeded: boolean, attemptsLeft: boolean,
): Transition {
  // attemptsLeft: true if it failed and the orchestrator will retry.
  if (!succeeded) {
    // 'undoUnanswered' is any failure: a timeout, an error, a refusal.
    // It is retried. After the last attempt an operator must help.
    if (!attemptsLeft) saga.steps[step] = 'stuck';
    return transition(saga, { type: 'undoUnanswered', attemptsLeft });
  }
  saga.steps[step] = 'undone';

  // When no step is left to undo, the saga is 'compensated'.
  const toUndo = stepsToUndo(saga, plan);
  const nothingLeft = toUndo.length === 0;
  return transition(saga, { type: 'undone', nothingLeft });
}

/** Gives an event to the state machine of a saga. */
function transition(saga: Saga, event: SagaEvent): Transition {
  const taken = nextState(compiled, saga.mode, event);
  const change = changeOf(saga.mode, event, taken);
  saga.mode = taken.to;
  return change;
}

function isPivotUnknown({ currentStepIndex, steps }: Saga, plan: SagaPlan): boolean {
  return plan[currentStepIndex]?.nature === 'pivot' && steps[currentStepIndex] === 'unknown';
}

/** Steps whose effect exists or may exist and can be undone, in the order of the plan. */
function stepsToUndo({ steps }: Saga, plan: SagaPlan): number[] {
  const stands = (state: StepState): boolean => !['waiting', 'refused', 'undone'].includes(state);
  return plan.flatMap(({ nature }, i) => (nature === 'compensable' && stands(steps[i]) ? [i] : []));
}

/** [SG8] The remaining work of a saga that needs a person. */
export function leftOf(saga: Saga, plan: SagaPlan): { step: number; todo: 'undo' | 'do' | 'find out' }[] {
  if (saga.mode !== 'needsPerson') return [];
  const pivot = isPivotUnknown(saga, plan);
  if (!pivot && plan[saga.currentStepIndex]?.nature !== 'retriable') {
    return stepsToUndo(saga, plan).map((step) => ({ step, todo: 'undo' }));
  }
  return plan.flatMap((_, step) => {
    if (step < saga.currentStepIndex) return [];
    return [
      { step, todo: pivot && step === saga.currentStepIndex ? ('find out' as const) : ('do' as const) },
    ];
  });
}

/** [SG10] The sagas that result from a log, by id. */
export function replay(log: AppendLog<SagaEntry>, plan: SagaPlan): Map<number, Saga> {
  const sagas = new Map<number, Saga>();
  for (let i = 0; i < log.length; i++) {
    const { saga: id, event, step, atUs, data } = log.items[i];
    if (event === 'begun') sagas.set(id, createSaga(id, plan, atUs, data));
    else {
      const saga = sagas.get(id);
      if (saga !== undefined) applyEvent(saga, plan, event, step, atUs);
    }
  }
  return sagas;
}
