/**
 * The breaker as a statechart. It is the only definition of the transitions between states, with their events and
 * guards. Guards only read the facts that an event brings; the breaker computes them.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

/** A call has ended. The breaker computes the facts from the calls in the window. */
type CallEnds = {
  readonly type: 'callEnds';
  /** The calls so far are enough for a decision. */
  readonly canDecide: boolean;
  readonly tooManyFailures: boolean;
  readonly tooManySlowCalls: boolean;
};

export type BreakerEvent =
  | { readonly type: 'callArrives'; readonly openTimeIsOver: boolean; readonly permitIsFree: boolean }
  | CallEnds
  | { readonly type: 'openTimeEnds' }
  | { readonly type: 'halfOpenTimeEnds' }
  | { readonly type: 'forceOpen' }
  | { readonly type: 'disable' }
  | { readonly type: 'reset' };

export const machine = setup({
  types: { events: {} as BreakerEvent, meta: {} as { title: string } },
  guards: {
    openTimeIsOver: ({ event }) => event.type === 'callArrives' && event.openTimeIsOver,
    permitIsFree: ({ event }) => event.type === 'callArrives' && event.permitIsFree,
    tooFewCalls: ({ event }) => event.type === 'callEnds' && !event.canDecide,
    tooManyFailures: ({ event }) => event.type === 'callEnds' && event.tooManyFailures,
    tooManySlowCalls: ({ event }) => event.type === 'callEnds' && event.tooManySlowCalls,
  },
}).createMachine({
  id: 'circuit-breaker',
  initial: 'closed',
  states: {
    closed: {
      meta: { title: 'Closed' },
      description:
        'Calls flow. Their results are counted, and too many failed or slow ones open the breaker.',
      on: {
        callEnds: [
          { guard: 'tooFewCalls', target: 'closed' },
          { guard: 'tooManyFailures', target: 'open' },
          { guard: 'tooManySlowCalls', target: 'open' },
        ],
        forceOpen: 'forcedOpen',
        disable: 'disabled',
        reset: 'closed',
      },
    },
    open: {
      meta: { title: 'Open' },
      description: 'Calls are rejected at once, so that the callee can recover and callers need not wait.',
      on: {
        callArrives: { guard: 'openTimeIsOver', target: 'halfOpen' },
        openTimeEnds: 'halfOpen',
        forceOpen: 'forcedOpen',
        disable: 'disabled',
        reset: 'closed',
      },
    },
    halfOpen: {
      meta: { title: 'Half-open' },
      description:
        'A few trial calls are let through. Their results decide between closed and open; a time limit, where one is set, opens it again.',
      on: {
        callArrives: { guard: 'permitIsFree', target: 'halfOpen' },
        callEnds: [
          { guard: 'tooFewCalls', target: 'halfOpen' },
          { guard: 'tooManyFailures', target: 'open' },
          { guard: 'tooManySlowCalls', target: 'open' },
          { target: 'closed' },
        ],
        halfOpenTimeEnds: 'open',
        forceOpen: 'forcedOpen',
        disable: 'disabled',
        reset: 'closed',
      },
    },
    forcedOpen: {
      meta: { title: 'Forced open' },
      description: 'Forced open manually: every call is rejected until somebody resets the breaker.',
      on: { disable: 'disabled', reset: 'closed' },
    },
    disabled: {
      meta: { title: 'Disabled' },
      description: 'Every call is let through and nothing is counted, until somebody resets the breaker.',
      on: { forceOpen: 'forcedOpen', reset: 'closed' },
    },
  },
});

export type BreakerStateName = StateNameOf<typeof machine>;

/** The machine as the engine runs it. */
export const compiled = compileMachine(machine, {
  says: {
    'callEnds tooFewCalls': 'below minimum calls',
    'callEnds tooManyFailures': 'too many failures',
    'callEnds tooManySlowCalls': 'slow call rate too high',
    'halfOpen: callEnds tooFewCalls': 'too few trial results',
    'halfOpen: callEnds tooManyFailures': 'the trials fail',
    'halfOpen: callEnds tooManySlowCalls': 'the trials are slow',
    callEnds: 'the trials succeed',
    'callArrives openTimeIsOver': 'a call arrives after the wait',
    'callArrives permitIsFree': 'lets a trial through',
    openTimeEnds: 'the wait is over',
    halfOpenTimeEnds: 'the trials time out',
    forceOpen: 'is forced open',
    disable: 'is disabled',
    reset: 'is reset',
  },
  options: {
    nextCall: ['callArrives openTimeIsOver'],
    timer: ['openTimeEnds'],
    timeLimit: ['halfOpenTimeEnds'],
    slowCalls: ['callEnds tooManySlowCalls'],
    byHand: ['forcedOpen', 'disabled', 'reset'],
  },
});

/** The machine as plain data, for drawing. */
export const breakerChart = compiled.chart;
