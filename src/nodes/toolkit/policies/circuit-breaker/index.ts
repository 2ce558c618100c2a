/**
 * A circuit breaker for the calls of a node. A call that the caller cancels (`cancelled`) is ignored, because it says
 * nothing about the callee. Every other unsuccessful outcome counts as a failure.
 */
import { isGood, NO_EVENT, REJECT, type EventHandle, type PolicyContext } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  admitCall,
  breakerChart,
  changeSettings,
  countResult,
  createBreaker,
  disable,
  endMode,
  forceOpen,
  forgetCall,
  modeTimeLeftUs,
  reset,
  tripTallyOf,
  viewBreaker,
  type Breaker,
  type BreakerStateName,
  type TripTally,
} from '../../../../patterns/circuit-breaker/index';
import { optionsOn, type Change } from '../../../../patterns/machine/index';
import { CIRCUIT_BREAKER } from '../../kinds';
import { breakerParams, breakerSettings } from './params';
import { sayAdmission, sayChanged, sayResult, TIMER_EVENTS } from './steps';

type BreakerContext = PolicyContext<typeof breakerParams>;

/** State of the policy in the caller. */
export type BreakerPolicyState = {
  breaker: Breaker;
  /** The timer that ends the current state; `NO_EVENT` when there is none. */
  modeTimer: EventHandle;
  /** For the diagram: what opened the breaker. Trial calls replace the breaker's own window. */
  trippedBy: TripTally | null;
  /** For the diagram: how long the breaker was half-open, if trial calls led to its current state. */
  trialUs: number | null;
};

/** Records a step of the machine. A change of state may need a timer, or make one unnecessary. */
function show(ctx: BreakerContext, state: BreakerPolicyState, change: Change | null): void {
  if (change === null) return;
  ctx.changeState(change);
  if (change.from === change.to) return;
  state.trialUs = null;
  if (change.from === 'closed' && change.to === 'open')
    state.trippedBy = tripTallyOf(state.breaker, ctx.nowUs);
  else if (change.to !== 'open' && change.to !== 'halfOpen') state.trippedBy = null;
  setModeTimer(ctx, state);
}

/** A timer or the user changes the state. */
function showOwn(ctx: BreakerContext, state: BreakerPolicyState, change: Change | null): void {
  if (change !== null) ctx.step(sayChanged, { breaker: state.breaker, change });
  show(ctx, state, change);
}

function setModeTimer(ctx: BreakerContext, state: BreakerPolicyState): void {
  ctx.cancelTimer(state.modeTimer);
  const leftUs = modeTimeLeftUs(state.breaker, ctx.nowUs);
  state.modeTimer = leftUs === null ? NO_EVENT : ctx.setTimer(`${state.breaker.mode}Time`, leftUs);
}

/** An action of the user. It changes nothing when the breaker already has the resulting state. */
function byHand(title: string, help: string, act: typeof forceOpen) {
  return {
    title,
    help,
    run: (ctx: BreakerContext, state: BreakerPolicyState): string | null => {
      const change = act(state.breaker, ctx.nowUs);
      showOwn(ctx, state, change);
      return change === null ? `The circuit breaker is ${titleOf(state.breaker.mode)} already.` : null;
    },
  };
}

function titleOf(mode: BreakerStateName): string {
  return breakerChart.modes.find(({ id }) => id === mode)?.title.toLowerCase() ?? mode;
}

export const policy = defineDisplayedPolicy({
  id: CIRCUIT_BREAKER,
  title: 'Circuit breaker',
  switchedBy: 'breaker',
  params: breakerParams,
  init: (ctx): BreakerPolicyState => ({
    breaker: createBreaker(breakerSettings(ctx.params), ctx.nowUs),
    modeTimer: NO_EVENT,
    trippedBy: null,
    trialUs: null,
  }),
  before: (ctx, state, { to }) => {
    const { breaker } = state;
    const { letThrough, change } = admitCall(breaker, ctx.nowUs);
    if (ctx.isStepping) ctx.step(sayAdmission, { breaker, letThrough, change, to, last: ctx.lastChange });
    show(ctx, state, change);
    return letThrough ? { do: 'pass', memo: breaker.generation } : REJECT;
  },
  after: (ctx, state, attempt, status) => {
    const { breaker } = state;
    if (status === 'cancelled') {
      forgetCall(breaker, attempt.memo);
      return null;
    }
    const tookUs = ctx.nowUs - attempt.attemptAtUs;
    const before = ctx.isStepping ? viewBreaker(breaker) : null;
    const { sinceUs } = breaker;
    const { ignored, change } = countResult(breaker, attempt.memo, !isGood(status), tookUs, ctx.nowUs);
    if (before) ctx.step(sayResult, { breaker, before, ignored, change, to: attempt.to, status, tookUs });
    if (ignored)
      ctx.log(`call ${attempt.call} does not count: sent before the last state transition`, {
        detail: true,
      });
    show(ctx, state, change);
    if (change?.from === 'halfOpen' && change.to !== 'halfOpen') state.trialUs = ctx.nowUs - sinceUs;
    return null;
  },
  onTimer: (ctx, state) => {
    showOwn(ctx, state, endMode(state.breaker, ctx.nowUs));
  },
  onParams: (ctx, state) => {
    if (changeSettings(state.breaker, breakerSettings(ctx.params), ctx.nowUs)) setModeTimer(ctx, state);
  },
  actions: {
    forceOpen: byHand('Force open', 'Rejects all calls until the breaker is reset.', forceOpen),
    disable: byHand('Disable', 'Allows all calls until the breaker is reset.', disable),
    reset: byHand('Reset', 'Closes the breaker and clears its window.', reset),
  },
  machine: ({ breaker }, { halfOpenBy, maxHalfOpenMs, countSlowCalls }) => ({
    id: 'circuit-breaker',
    title: 'Circuit breaker',
    chart: breakerChart,
    mode: breaker.mode,
    sinceUs: breaker.sinceUs,
    last: null,
    options: optionsOn({ [halfOpenBy]: true, timeLimit: maxHalfOpenMs > 0, slowCalls: countSlowCalls }),
  }),
  answers: {
    open: '{me} stopped calling {it}: its breaker opened',
    closed: '{me} resumed calling {it}: its breaker closed',
  },
  until: { mode: 'closed', says: '{me} has not closed its breaker yet' },
  events: TIMER_EVENTS,
  inspect: ({ breaker }) => ({ breaker: breaker.mode, ...viewBreaker(breaker) }),
  mainFields: ['breaker', 'calls', 'failed', 'slow', 'callsNeeded'],
});
