/**
 * An orchestrated saga: the state of its steps, the next requests, and the rest that needs a person. Only entries
 * change its state, so a log of the entries contains the whole saga.
 */
import type { AppendLog, Plain, Shared } from '../../kernel/plain';
import { changeOf, nextState } from '../machine/index';
import { compiled, type SagaEvent, type SagaEventType, type SagaStateName } from './machine';
import type { SagaPlan } from './plan';

/** `unknown`: the step was requested, and its result is unknown. `stuck`: all allowed attempts have failed. */
export type StepState =
  'waiting' | 'running' | 'done' | 'refused' | 'unknown' | 'undoing' | 'undone' | 'stuck';

export type Saga = {
  id: number;
  mode: SagaStateName;
  /** The next step, or the one that ended the forward direction. */
  at: number;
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

/** A request to a participant. */
export type Ask = {
  step: number;
  undo: boolean;
};

/** The order in which steps are undone. All orders except the first are deliberate mistakes. */
export type UndoOrder = 'reverse' | 'inOrder' | 'atOnce';

/** A saga that has just begun. */
export function createSaga(id: number, plan: SagaPlan, nowUs: number, data: Plain = null): Saga {
  return {
    id,
    mode: 'forward',
    at: 0,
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

/** A request was sent. Its step is in progress until the answer arrives. */
export function noteAsked(saga: Saga, { step, undo }: Ask, nowUs: number): void {
  mark(saga, step, undo ? 'undoing' : 'running', nowUs);
}

function mark(saga: Saga, step: number, state: StepState, nowUs: number): void {
  if (saga.steps[step] === state) return;
  saga.steps[step] = state;
  saga.stepAtUs[step] = nowUs;
}

/**
 * Handles an event of a saga.
 * @param attemptsLeft the step failed but may be tried again; such a failure need not be in the log
 * @returns the step of the machine, as a view shows it
 */
export function happen(
  saga: Saga,
  plan: SagaPlan,
  type: SagaEventType,
  step: number,
  nowUs: number,
  attemptsLeft = false,
): ReturnType<typeof changeOf> {
  const isRetriable = plan[saga.at]?.nature === 'retriable';
  if (type === 'stepDone') {
    mark(saga, step, 'done', nowUs);
    saga.at = step + 1;
  } else if (type === 'undone') mark(saga, step, 'undone', nowUs);
  else if (type !== 'personRetries' && !attemptsLeft) {
    mark(saga, step, failedState(type, isRetriable), nowUs);
  }
  const event = factsOf(saga, plan, type, attemptsLeft);
  const taken = nextState(compiled, saga.mode, event);
  const change = changeOf(saga.mode, event, taken);
  saga.mode = taken.to;
  if (hasEnded(saga)) saga.endedAtUs = nowUs;
  return change;
}

/** [SG3] [SG4] The state of a step after its last failed attempt. */
function failedState(type: SagaEventType, isRetriable: boolean): StepState {
  if (type === 'undoUnanswered' || isRetriable) return 'stuck';
  return type === 'stepRefused' ? 'refused' : 'unknown';
}

/** The event with the facts for the guards. The state of the step has already changed. */
function factsOf(saga: Saga, plan: SagaPlan, type: SagaEventType, attemptsLeft: boolean): SagaEvent {
  const next = plan[saga.at]?.nature;
  switch (type) {
    case 'stepDone':
      return { type, isLast: saga.at === plan.length, onlyForward: next === 'retriable' };
    case 'stepRefused':
      return { type, attemptsLeft, nothingLeft: stepsToUndo(saga, plan).length === 0 };
    case 'stepUnanswered':
      return { type, attemptsLeft, isPivot: next === 'pivot' };
    case 'undone':
      return { type, nothingLeft: stepsToUndo(saga, plan).length === 0 };
    case 'undoUnanswered':
      return { type, attemptsLeft };
    case 'personRetries':
      return { type, isPivot: isPivotUnknown(saga, plan), onlyForward: next === 'retriable' };
  }
}

function isPivotUnknown({ at, steps }: Saga, plan: SagaPlan): boolean {
  return plan[at]?.nature === 'pivot' && steps[at] === 'unknown';
}

/** Steps whose effect exists or may exist and can be undone, in the order of the plan. */
function stepsToUndo({ steps }: Saga, plan: SagaPlan): number[] {
  const stands = (state: StepState): boolean => !['waiting', 'refused', 'undone'].includes(state);
  return plan.flatMap(({ nature }, i) => (nature === 'compensable' && stands(steps[i]) ? [i] : []));
}

/** [SG2] [SG5] The next requests of a saga. After a crash the result is the same. */
export function asksOf(saga: Saga, plan: SagaPlan, order: UndoOrder): Ask[] {
  if (saga.mode === 'forward' || saga.mode === 'committed') return [{ step: saga.at, undo: false }];
  if (saga.mode !== 'compensating') return [];
  const left = stepsToUndo(saga, plan);
  const chosen = order === 'atOnce' ? left : order === 'inOrder' ? left.slice(0, 1) : left.slice(-1);
  return chosen.map((step) => ({ step, undo: true }));
}

/** [SG8] The remaining work of a saga that needs a person. */
export function leftOf(saga: Saga, plan: SagaPlan): { step: number; todo: 'undo' | 'do' | 'find out' }[] {
  if (saga.mode !== 'needsPerson') return [];
  const pivot = isPivotUnknown(saga, plan);
  if (!pivot && plan[saga.at]?.nature !== 'retriable') {
    return stepsToUndo(saga, plan).map((step) => ({ step, todo: 'undo' }));
  }
  return plan.flatMap((_, step) => {
    if (step < saga.at) return [];
    return [{ step, todo: pivot && step === saga.at ? ('find out' as const) : ('do' as const) }];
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
      if (saga !== undefined) happen(saga, plan, event, step, atUs);
    }
  }
  return sagas;
}
