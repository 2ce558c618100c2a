/** The role of a server as a proposer. As acceptor and learner it works in every role but the first. */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type RoleEvent =
  | { readonly type: 'starts'; readonly isMember: boolean }
  | { readonly type: 'patienceEnds' }
  | { readonly type: 'promiseArrives'; readonly hasQuorum: boolean }
  | { readonly type: 'higherBallot' };

export const machine = setup({
  types: { events: {} as RoleEvent, meta: {} as { title: string } },
  guards: {
    isMember: ({ event }) => event.type === 'starts' && event.isMember,
    hasQuorum: ({ event }) => event.type === 'promiseArrives' && event.hasQuorum,
  },
}).createMachine({
  id: 'paxos-role',
  initial: 'stopped',
  states: {
    stopped: {
      meta: { title: 'Non-member' },
      description: 'Came later, or came back without its disk. It must neither promise nor vote.',
      on: { starts: { guard: 'isMember', target: 'follower' } },
    },
    follower: {
      meta: { title: 'Follower' },
      description:
        'Promises, votes and learns. When it hears from no leader for too long, it starts a ballot.',
      on: { patienceEnds: 'candidate' },
    },
    candidate: {
      meta: { title: 'Candidate' },
      description:
        'Phase 1: sends prepare, which asks all servers to promise its ballot and report their votes.',
      on: {
        promiseArrives: { guard: 'hasQuorum', target: 'leader' },
        patienceEnds: 'candidate',
        higherBallot: 'follower',
      },
    },
    leader: {
      meta: { title: 'Leader' },
      description: 'Phase 2: sends accept with one value for each slot, and counts the votes.',
      on: { patienceEnds: 'candidate', higherBallot: 'follower' },
    },
  },
});

export type Role = StateNameOf<typeof machine>;

export const compiled = compileMachine(machine, {
  start: 'starts',
  says: {
    'starts isMember': 'starts as a member',
    patienceEnds: 'starts a new ballot',
    'promiseArrives hasQuorum': 'gets a quorum of promises',
    higherBallot: 'sees a higher ballot',
  },
  options: {
    membership: ['stopped'],
  },
});
