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
      description: 'Replicates the log of the primary and serves reads.',
      on: { promoted: 'warmingUp' },
    },
    warmingUp: {
      meta: { title: 'Warming up' },
      description: 'Chosen as primary: it first applies the log that it has received.',
      on: { caughtUp: 'primary', deposed: 'replica' },
    },
    primary: {
      meta: { title: 'Primary' },
      description: 'Accepts writes and acknowledges them, as long as its lease is valid.',
      on: { leaseOver: { guard: 'obeys', target: 'fenced' }, handingOver: 'leaving', deposed: 'replica' },
    },
    fenced: {
      meta: { title: 'Fenced' },
      description: 'Its lease has expired: another may be primary by now, so it acknowledges nothing.',
      on: { renewed: 'primary', promoted: 'warmingUp', deposed: 'replica' },
    },
    leaving: {
      meta: { title: 'Switchover' },
      description: 'Accepts no more writes, and sends the rest of its log.',
      on: { leaseOver: 'fenced', promoted: 'warmingUp', deposed: 'replica' },
    },
  },
});

export type Role = StateNameOf<typeof role>;

/** The role of a replica, as the engine runs it. */
export const roles = compileMachine(role, {
  says: {
    promoted: 'is promoted',
    caughtUp: 'has caught up',
    leaseOver: 'lease expires',
    'leaseOver obeys': 'lease expires',
    renewed: 'lease renewed',
    handingOver: 'switchover starts',
    deposed: 'is demoted',
  },
});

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
      meta: { title: 'Monitoring' },
      description: 'The primary renews its lease.',
      on: {
        leaseOver: [{ guard: 'automatic', target: 'choosing' }, { target: 'leaderless' }],
        asked: { guard: 'primaryLeads', target: 'handingOver' },
        askedAtOnce: { guard: 'primaryLeads', target: 'stopping' },
      },
    },
    leaderless: {
      meta: { title: 'No primary' },
      description: 'The lease has expired, and an operator must start the failover.',
      on: { asked: 'choosing', askedAtOnce: 'choosing', released: 'watching' },
    },
    handingOver: {
      meta: { title: 'Switchover' },
      description: 'The primary stops accepting writes, and sends the rest.',
      on: { released: 'choosing', leaseOver: 'choosing', tooEarly: 'watching' },
    },
    stopping: {
      meta: { title: 'Stopping the primary' },
      description: 'The primary stops at once. What it has not sent is not waited for.',
      on: { released: 'choosing', leaseOver: 'choosing' },
    },
    choosing: {
      meta: { title: 'Choosing' },
      description: 'Replicas report their log position, and reject any older primary from then on.',
      on: { answered: [{ guard: 'enough', target: 'promoting' }, { target: 'choosing' }] },
    },
    promoting: {
      meta: { title: 'Promoting' },
      description:
        'The new primary is recorded and notified. If it does not respond, its lease has to expire.',
      on: { accepted: 'watching', unanswered: 'watching' },
    },
  },
});

export type FailoverStateName = StateNameOf<typeof failover>;

/** The machine of the witness, compiled for the engine. */
export const failovers = compileMachine(failover, {
  says: {
    leaseOver: 'lease expires',
    'leaseOver automatic': 'lease expires, automatic failover',
    asked: 'manual failover',
    'asked primaryLeads': 'planned switchover',
    askedAtOnce: 'forced failover',
    'askedAtOnce primaryLeads': 'forced failover',
    'leaderless: released': 'primary is back',
    released: 'lease released',
    tooEarly: 'still warming up',
    answered: 'too few responses',
    'answered enough': 'enough responses',
    accepted: 'replica accepts',
    unanswered: 'promotion fails',
  },
});
