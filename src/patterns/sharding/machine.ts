/**
 * The move of keys from one shard to another while both serve requests, as a statechart. It is the only definition of
 * the transitions between phases, with their events and guards. Guards read the facts that an event brings.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type MoveEvent =
  | { readonly type: 'begun' }
  | {
      readonly type: 'stored';
      readonly allCopied: boolean;
      readonly fewLeft: boolean;
      readonly nothingLeft: boolean;
    }
  | { readonly type: 'unanswered'; readonly closedTooLong: boolean }
  | { readonly type: 'told'; readonly bothKnow: boolean }
  | { readonly type: 'shardGone' }
  | { readonly type: 'reopened' };

export const machine = setup({
  types: { events: {} as MoveEvent, meta: {} as { title: string } },
  guards: {
    allCopied: ({ event }) => event.type === 'stored' && event.allCopied,
    fewLeft: ({ event }) => event.type === 'stored' && event.fewLeft,
    nothingLeft: ({ event }) => event.type === 'stored' && event.nothingLeft,
    closedTooLong: ({ event }) => event.type === 'unanswered' && event.closedTooLong,
    bothKnow: ({ event }) => event.type === 'told' && event.bothKnow,
  },
}).createMachine({
  id: 'shard-move',
  initial: 'idle',
  states: {
    idle: {
      meta: { title: 'No migration' },
      description: 'Every key is where the map says.',
      on: { begun: 'copying' },
    },
    copying: {
      meta: { title: 'Copying' },
      description: 'Rows are copied in batches. The old owner serves them, and logs what is written.',
      on: {
        stored: [{ guard: 'allCopied', target: 'catchingUp' }, { target: 'copying' }],
        shardGone: 'reopening',
      },
    },
    catchingUp: {
      meta: { title: 'Catching up' },
      description: 'Writes made during the copy are replayed, until few are left.',
      on: {
        stored: [{ guard: 'fewLeft', target: 'switching' }, { target: 'catchingUp' }],
        shardGone: 'reopening',
      },
    },
    switching: {
      meta: { title: 'Cutover' },
      description: 'The old owner has blocked these keys. The last changes are sent; requests wait.',
      on: {
        stored: [{ guard: 'nothingLeft', target: 'telling' }, { target: 'switching' }],
        unanswered: [{ guard: 'closedTooLong', target: 'catchingUp' }, { target: 'switching' }],
        shardGone: 'reopening',
      },
    },
    telling: {
      meta: { title: 'Notifying' },
      description:
        'The new map is written: there is no way back. The new owner is notified, then the old one.',
      on: {
        told: [{ guard: 'bothKnow', target: 'idle' }, { target: 'telling' }],
      },
    },
    reopening: {
      meta: { title: 'Aborting' },
      description: 'One of the two has left for good. The old owner serves the keys again.',
      on: { reopened: 'idle' },
    },
  },
});

export type MoveStateName = StateNameOf<typeof machine>;

/** The machine as the engine runs it. */
export const compiled = compileMachine(machine, {
  says: {
    begun: 'migration starts',
    stored: 'batch stored',
    'stored allCopied': 'all rows copied',
    'stored fewLeft': 'few changes left',
    'stored nothingLeft': 'no changes left',
    unanswered: 'batch times out',
    'unanswered closedTooLong': 'cutover times out',
    told: 'one notified',
    'told bothKnow': 'both notified',
    shardGone: 'a shard leaves',
    reopened: 'keys unblocked',
  },
});

/** The machine as plain data, for drawing. */
export const moveChart = compiled.chart;
