/** Why orders wait, or are escalated. */
import type { Wait, WaitContext } from '../display/index';
import { leftOf, ORDER_SAGA, type Saga } from '../../patterns/saga/index';
import { waitForAbsent } from '../display/waits';
import { receiverOf, type Params as OutboxParams, type OutboxState } from './outbox';
import {
  isAbandoned,
  needingPerson,
  underwayKey,
  type OrchestratorContext,
  type OrchestratorState,
} from './saga-orchestrator/state';
import { placeOf } from './wording';

type Orchestration = WaitContext<OrchestratorState, OrchestratorContext['params']>;

/** A single failed attempt at a participant that is in reach is a normal wait. */
const MIN_FAILURES = 2;

const ESCALATED = { metric: 'needPerson' };

const NO_COMPENSATION: Wait = {
  reason: 'noCompensation',
  of: { metric: 'abandoned' },
  says: 'failed orders stay incomplete, because compensation is off',
};

/** The step that an escalated saga could not do or undo. */
function stuckStep({ steps, currentStepIndex }: Saga): number {
  return steps.includes('stuck') ? steps.lastIndexOf('stuck') : currentStepIndex;
}

function describeEscalation({ params }: Orchestration, saga: Saga): Wait {
  const at = `{${placeOf(params, stuckStep(saga))}}`;
  const wait = (reason: string, says: string): Wait => ({
    reason,
    of: ESCALATED,
    says: `orders are escalated${says}`,
  });
  const todo = leftOf(saga, ORDER_SAGA).at(0)?.todo;
  if (todo === 'find out')
    return wait('stepInDoubt', `: without a reply from ${at}, it is unknown whether its step was done`);
  return todo === 'do'
    ? wait('pastPivot', `: their step at ${at} failed, and a booked parcel cannot be compensated`)
    : wait('compensationFailed', `, because their compensation at ${at} failed in every attempt`);
}

function describeRetry({ params }: Orchestration, saga: Saga, step: number): Wait {
  const at = `{${placeOf(params, step)}}`;
  const wait = (reason: string, says: string): Wait => ({
    reason,
    of: { metric: 'underway' },
    says: `orders wait ${says}`,
  });
  if (saga.mode === 'compensating')
    return wait('compensationRetried', `until their compensation at ${at} succeeds`);
  return ORDER_SAGA[step].nature === 'pivot'
    ? wait('pivotRetried', `for ${at}: a step without a reply may have been done, and cannot be compensated`)
    : wait('stepRetried', `while their step at ${at} is retried`);
}

export function whyOrchestratorWaits(context: Orchestration): Wait | null {
  const { state, params, reaches } = context;
  const sagas = [...state.sagas.values()];
  const escalated = needingPerson(state).at(-1);
  // Escalated orders stay, and must not hide that others now wait for another participant.
  const told = escalated && placeOf(params, stuckStep(escalated));
  for (const saga of sagas) {
    const step = ORDER_SAGA.findIndex((_, index) => {
      const [failures, at] = [state.underway.get(underwayKey(saga, index)), placeOf(params, index)];
      return failures !== undefined && at !== told && (failures >= MIN_FAILURES || !reaches(at));
    });
    if (step >= 0) return describeRetry(context, saga, step);
  }
  if (escalated) return describeEscalation(context, escalated);
  return sagas.some((saga) => isAbandoned(params, saga)) ? NO_COMPENSATION : null;
}

/** For a participant or a broker, in a choreography. */
export function whyEventsWait(context: WaitContext<OutboxState, OutboxParams>): Wait | null {
  const { state, params, lately } = context;
  const { outbox, parked } = state.durable;
  const told = parked.map(({ news }) => receiverOf(params, news)).at(-1);
  const events = [...outbox.values()]
    .map(({ news, failures }) => ({ to: receiverOf(params, news), failures }))
    .filter(({ to }) => to !== told);
  const of = { metric: 'outbox' };
  const says = 'orders are not compensated, but wait for';
  const absent = waitForAbsent(
    context,
    events.map(({ to }) => to),
    { reason: 'receiverAbsent', of, says },
  );
  if (absent) return absent;
  const failing = events.find(({ failures }) => failures >= MIN_FAILURES);
  if (failing)
    return {
      reason: 'eventRetried',
      of,
      says: `orders wait while their events for {${failing.to}} are retried`,
    };
  if (told === undefined) return lately('abandoned') > 0 ? NO_COMPENSATION : null;
  return {
    reason: 'eventEscalated',
    of: ESCALATED,
    says: `orders are escalated, not compensated: their events for {${told}} failed in every attempt`,
  };
}
