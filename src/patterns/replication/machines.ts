/**
 * The two machines of a failover: the role of a replica, and the work of the witness. They are the only definition of
 * the transitions between states, with their events and guards. Guards read the facts that an event brings.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type RoleEvent =
  | { readonly type: 'promoted' }
  | { readonly type: 'caughtUp' }
  | { readonly type: 'leaseOver'; readonly obeys: boolean }
  | { readonly type: 'renewed' }
  | { readonly type: 'handingOver' }
  | { readonly type: 'deposed' };

export const role = setup({
  types: { events: {} as RoleEvent, meta: {} as { title: string } },
  guards: { obeys: ({ event }) => event.type === 'leaseOver' && event.obeys },
}).createMachine({
  id: 'replica',
  initial: 'replica',
  states: {
    replica: {
      meta: { title: 'Replica' },
      description: 'Copies the log of the primary and answers reads.',
      on: { promoted: 'warmingUp' },
    },
    warmingUp: {
      meta: { title: 'Warming up' },
      description: 'Chosen to be primary: first what it has received goes into its rows.',
      on: { caughtUp: 'primary', deposed: 'replica' },
    },
    primary: {
      meta: { title: 'Primary' },
      description: 'Takes writes and acknowledges them, as long as its lease runs.',
      on: { leaseOver: { guard: 'obeys', target: 'fenced' }, handingOver: 'leaving', deposed: 'replica' },
    },
    fenced: {
      meta: { title: 'Fenced' },
      description: 'Its lease is over: another may be primary by now, so it acknowledges nothing.',
      on: { renewed: 'primary', promoted: 'warmingUp', deposed: 'replica' },
    },
    leaving: {
      meta: { title: 'Handing over' },
      description: 'Takes no more writes, and sends the rest of its log.',
      on: { leaseOver: 'fenced', promoted: 'warmingUp', deposed: 'replica' },
    },
  },
});

export type Role = StateNameOf<typeof role>;

/** The role of a replica, as the engine runs it. */
export const roles = compileMachine(role);

export type FailoverEvent =
  | { readonly type: 'leaseOver'; readonly automatic: boolean }
  | { readonly type: 'asked'; readonly primaryLeads: boolean }
  | { readonly type: 'askedAtOnce'; readonly primaryLeads: boolean }
  | { readonly type: 'released' }
  | { readonly type: 'tooEarly' }
  | { readonly type: 'answered'; readonly enough: boolean }
  | { readonly type: 'accepted' }
  | { readonly type: 'unanswered' };

export const failover = setup({
  types: { events: {} as FailoverEvent, meta: {} as { title: string } },
  guards: {
    automatic: ({ event }) => event.type === 'leaseOver' && event.automatic,
    primaryLeads: ({ event }) =>
      (event.type === 'asked' || event.type === 'askedAtOnce') && event.primaryLeads,
    enough: ({ event }) => event.type === 'answered' && event.enough,
  },
}).createMachine({
  id: 'failover',
  initial: 'watching',
  states: {
    watching: {
      meta: { title: 'Watching' },
      description: 'The primary renews its lease.',
      on: {
        leaseOver: [{ guard: 'automatic', target: 'choosing' }, { target: 'leaderless' }],
        asked: { guard: 'primaryLeads', target: 'handingOver' },
        askedAtOnce: { guard: 'primaryLeads', target: 'stopping' },
      },
    },
    leaderless: {
      meta: { title: 'Nobody leads' },
      description: 'The lease is over, and a person has to say that another takes over.',
      on: { asked: 'choosing', askedAtOnce: 'choosing', released: 'watching' },
    },
    handingOver: {
      meta: { title: 'Handing over' },
      description: 'The primary stops taking writes, and sends the rest.',
      on: { released: 'choosing', leaseOver: 'choosing', tooEarly: 'watching' },
    },
    stopping: {
      meta: { title: 'Stopping the primary' },
      description: 'The primary stops at once. What it has not sent is not waited for.',
      on: { released: 'choosing', leaseOver: 'choosing' },
    },
    choosing: {
      meta: { title: 'Choosing' },
      description: 'Replicas are asked how far they are, and follow no older primary from then on.',
      on: { answered: [{ guard: 'enough', target: 'promoting' }, { target: 'choosing' }] },
    },
    promoting: {
      meta: { title: 'Promoting' },
      description:
        'The new primary is written down and told. If it does not answer, its lease has to run out.',
      on: { accepted: 'watching', unanswered: 'watching' },
    },
  },
});

export type FailoverStateName = StateNameOf<typeof failover>;

/** The machine of the witness, compiled for the engine. */
export const failovers = compileMachine(failover);
