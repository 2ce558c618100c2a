/**
 * The orchestrator's state for one server, as a statechart. It is the only definition of which probes take a server out
 * or restart it, under which guard. Guards only read the facts that an event brings.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine';

/** The events of a supervised server, with the facts that guards read. */
export type SupervisionEvent =
  | { readonly type: 'readinessPasses'; readonly enough: boolean }
  | { readonly type: 'readinessFails'; readonly enough: boolean; readonly meansDead: boolean }
  | { readonly type: 'livenessPasses' }
  | { readonly type: 'livenessFails'; readonly enough: boolean }
  | { readonly type: 'restart' };

const restartOnLiveness = { guard: 'enoughFailed', target: 'doomed' } as const;

/** The machine for XState. */
export const machine = setup({
  types: { events: {} as SupervisionEvent, meta: {} as { title: string } },
  guards: {
    enoughPassed: ({ event }) => event.type === 'readinessPasses' && event.enough,
    enoughFailed: ({ event }) =>
      (event.type === 'readinessFails' || event.type === 'livenessFails') && event.enough,
    unreadyMeansDead: ({ event }) => event.type === 'readinessFails' && event.enough && event.meansDead,
  },
}).createMachine({
  id: 'supervision',
  initial: 'ready',
  states: {
    ready: {
      meta: { title: 'In service' },
      description: 'It says that it can serve, and gets requests.',
      on: {
        readinessFails: [
          { guard: 'unreadyMeansDead', target: 'doomed' },
          { guard: 'enoughFailed', target: 'unready' },
        ],
        livenessFails: restartOnLiveness,
      },
    },
    unready: {
      meta: { title: 'Taken out' },
      description: 'It lives and cannot serve now. It gets no requests, and is left alone.',
      on: {
        readinessPasses: { guard: 'enoughPassed', target: 'ready' },
        readinessFails: { guard: 'unreadyMeansDead', target: 'doomed' },
        livenessFails: restartOnLiveness,
      },
    },
    doomed: {
      meta: { title: 'To be restarted' },
      description: 'It is taken for dead. It is started anew as soon as the back-off is over.',
      on: { restart: 'starting' },
    },
    starting: {
      meta: { title: 'Starting' },
      description: 'It has been started anew. It has a while before its silence counts.',
      on: {
        livenessPasses: 'unready',
        readinessPasses: { guard: 'enoughPassed', target: 'ready' },
        livenessFails: restartOnLiveness,
      },
    },
  },
});

/** Names of the states. */
export type SupervisionStateName = StateNameOf<typeof machine>;

/** The machine as the engine runs it. */
export const compiled = compileMachine(machine);

/** The machine as plain data, for drawing. */
export const supervisionChart = compiled.chart;
