/** The phases of a sequence number at one replica, and the role of that replica. */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type PhaseEvent =
  | { readonly type: 'prePrepare' }
  | { readonly type: 'prepares' | 'commits'; readonly hasQuorum: boolean };

export const phases = setup({
  types: { events: {} as PhaseEvent, meta: {} as { title: string } },
  guards: { hasQuorum: ({ event }) => event.type !== 'prePrepare' && event.hasQuorum },
}).createMachine({
  id: 'pbft-phase',
  initial: 'empty',
  states: {
    empty: {
      meta: { title: 'Empty' },
      description: 'The primary has proposed no request for this sequence number.',
      on: { prePrepare: 'proposed' },
    },
    proposed: {
      meta: { title: 'Pre-prepared' },
      description:
        'The replica has signed one request for this sequence number. It signs no other in this view.',
      on: { prepares: { guard: 'hasQuorum', target: 'prepared' } },
    },
    prepared: {
      meta: { title: 'Prepared' },
      description: 'A quorum has signed the same request, so no other can be prepared in this view.',
      on: { commits: { guard: 'hasQuorum', target: 'committed' } },
    },
    committed: {
      meta: { title: 'Committed' },
      description: 'A quorum is prepared, so every later view will hear of the request. It may be executed.',
    },
  },
});

export type RoleEvent =
  | { readonly type: 'starts' | 'newView'; readonly isPrimary: boolean }
  | { readonly type: 'timeout' | 'othersLeft' | 'startsInChange' };

const toRole = [{ guard: 'isPrimary', target: 'primary' }, { target: 'backup' }] as const;
const inAnyView = { timeout: 'changing', othersLeft: 'changing', newView: toRole } as const;

export const roles = setup({
  types: { events: {} as RoleEvent, meta: {} as { title: string } },
  guards: { isPrimary: ({ event }) => 'isPrimary' in event && event.isPrimary },
}).createMachine({
  id: 'pbft-role',
  initial: 'stopped',
  states: {
    stopped: {
      meta: { title: 'Non-member' },
      description: 'Came later, or came back without its disk. It signs nothing.',
      on: { starts: toRole, startsInChange: 'changing' },
    },
    backup: {
      meta: { title: 'Backup' },
      description: 'Signs what the primary proposes, and compares it with what the others have signed.',
      on: inAnyView,
    },
    changing: {
      meta: { title: 'View change' },
      description: 'Has given up on the primary. It signs no request until a new view begins.',
      on: inAnyView,
    },
    primary: {
      meta: { title: 'Primary' },
      description: 'Gives each request the next sequence number.',
      on: inAnyView,
    },
  },
});

export type Phase = StateNameOf<typeof phases>;
export type Role = StateNameOf<typeof roles>;

export const phaseMachine = compileMachine(phases, {
  says: {
    prePrepare: 'gets the pre-prepare',
    'prepares hasQuorum': 'has a quorum of prepares',
    'commits hasQuorum': 'has a quorum of commits',
  },
});
export const roleMachine = compileMachine(roles, {
  start: 'starts',
  says: {
    'starts isPrimary': 'starts as the primary',
    starts: 'starts as a backup',
    startsInChange: 'starts in a view change',
    timeout: 'times out',
    othersLeft: 'sees others leave the view',
    'newView isPrimary': 'leads the new view',
    newView: 'joins the new view',
  },
  options: {
    membership: ['stopped'],
  },
});
