/**
 * The lease from the view of its holder, as a statechart. It is the only definition of the transitions between states,
 * with their events and guards. Guards read the facts that an event brings.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type LeaseEvent =
  | { readonly type: 'ask' | 'letGo' | 'runOut' }
  /** The relevant answers to a request to the lock servers have arrived. */
  | {
      readonly type: 'answered';
      readonly enoughAgree: boolean;
      readonly isInTime: boolean;
      readonly isTaken: boolean;
    };

export const machine = setup({
  types: { events: {} as LeaseEvent, meta: {} as { title: string } },
  guards: {
    agreedInTime: ({ event }) => event.type === 'answered' && event.enoughAgree && event.isInTime,
    isTaken: ({ event }) => event.type === 'answered' && event.isTaken,
  },
}).createMachine({
  id: 'lease',
  initial: 'without',
  states: {
    without: {
      meta: { title: 'No lease' },
      description: 'It has no lease and requests none.',
      on: { ask: 'asking' },
    },
    asking: {
      meta: { title: 'Acquiring' },
      description: 'It requests the lease, and retries until it gets it.',
      on: {
        answered: [{ guard: 'agreedInTime', target: 'holding' }, { target: 'asking' }],
        letGo: 'without',
      },
    },
    holding: {
      meta: { title: 'Holding' },
      description: 'It trusts the lease until a time on its own clock; each renewal extends that.',
      on: {
        answered: [
          { guard: 'agreedInTime', target: 'holding' },
          { guard: 'isTaken', target: 'without' },
          { target: 'holding' },
        ],
        runOut: 'without',
        letGo: 'without',
      },
    },
  },
});

export type LeaseStateName = StateNameOf<typeof machine>;

/** The machine as the engine runs it. */
export const compiled = compileMachine(machine, {
  says: {
    ask: 'requests it',
    'asking: answered agreedInTime': 'is granted',
    'asking: answered': 'not granted',
    'answered agreedInTime': 'is renewed',
    'answered isTaken': 'another holds it',
    answered: 'renewal fails',
    runOut: 'lease expires',
    letGo: 'releases it',
  },
});

/** The machine as plain data, for drawing. */
export const leaseChart = compiled.chart;
