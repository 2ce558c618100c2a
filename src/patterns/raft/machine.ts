/**
 * The role of a server as a statechart. It is the only definition of the transitions between roles, with their events
 * and guards. Guards only read the facts that an event brings.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

export type RoleEvent =
  | { readonly type: 'starts'; readonly isMember: boolean }
  | { readonly type: 'electionTimeout'; readonly isMember: boolean; readonly preVote: boolean }
  | { readonly type: 'voteArrives'; readonly hasMajority: boolean }
  | { readonly type: 'higherTerm' }
  | { readonly type: 'leaderCalls' }
  | { readonly type: 'timeoutNow'; readonly isMember: boolean }
  | { readonly type: 'quorumLost' }
  | { readonly type: 'removed' };

const onElectionTimeout = [
  { guard: 'isNoMember', target: 'follower' },
  { guard: 'asksFirst', target: 'preCandidate' },
  { target: 'candidate' },
] as const;

export const machine = setup({
  types: { events: {} as RoleEvent, meta: {} as { title: string } },
  guards: {
    isMember: ({ event }) => 'isMember' in event && event.isMember,
    isNoMember: ({ event }) => 'isMember' in event && !event.isMember,
    asksFirst: ({ event }) => event.type === 'electionTimeout' && event.preVote,
    hasMajority: ({ event }) => event.type === 'voteArrives' && event.hasMajority,
  },
}).createMachine({
  id: 'raft-role',
  initial: 'stopped',
  states: {
    stopped: {
      meta: { title: 'Stopped' },
      description:
        'Not running, or not a member of the cluster: starts no election until a leader contacts it.',
      on: {
        starts: { guard: 'isMember', target: 'follower' },
        leaderCalls: 'follower',
      },
    },
    follower: {
      meta: { title: 'Follower' },
      description:
        'Accepts entries from a leader, and votes. When its election timeout expires, it becomes a candidate.',
      on: {
        electionTimeout: onElectionTimeout,
        timeoutNow: { guard: 'isMember', target: 'candidate' },
        higherTerm: 'follower',
        removed: 'stopped',
      },
    },
    preCandidate: {
      meta: { title: 'Pre-candidate' },
      description: 'Asks whether it would win an election, before its term grows and disturbs others.',
      on: {
        electionTimeout: onElectionTimeout,
        voteArrives: { guard: 'hasMajority', target: 'candidate' },
        timeoutNow: { guard: 'isMember', target: 'candidate' },
        higherTerm: 'follower',
        leaderCalls: 'follower',
        removed: 'stopped',
      },
    },
    candidate: {
      meta: { title: 'Candidate' },
      description: 'Has begun a new term and requests votes from the others.',
      on: {
        electionTimeout: onElectionTimeout,
        voteArrives: { guard: 'hasMajority', target: 'leader' },
        higherTerm: 'follower',
        leaderCalls: 'follower',
        removed: 'stopped',
      },
    },
    leader: {
      meta: { title: 'Leader' },
      description: 'The only one of its term: it orders all entries and replicates them to the others.',
      on: {
        higherTerm: 'follower',
        quorumLost: 'follower',
        removed: 'stopped',
      },
    },
  },
});

export type Role = StateNameOf<typeof machine>;

/** The machine as the engine runs it. */
export const compiled = compileMachine(machine, {
  start: 'starts',
  says: {
    'starts isMember': 'starts as a member',
    electionTimeout: 'times out',
    'electionTimeout asksFirst': 'times out, with pre-vote',
    'electionTimeout isNoMember': 'times out as non-member',
    'voteArrives hasMajority': 'gets a majority of votes',
    'preCandidate: voteArrives hasMajority': 'gets a majority of pre-votes',
    higherTerm: 'sees a higher term',
    leaderCalls: 'hears from the leader',
    'timeoutNow isMember': 'is told to take over',
    quorumLost: 'hears from no majority',
    removed: 'is removed',
  },
  options: {
    preVote: ['preCandidate'],
    checkQuorum: ['quorumLost'],
    membership: ['stopped', 'electionTimeout isNoMember'],
    transfer: ['timeoutNow isMember'],
  },
});

/** The machine as plain data, for drawing. */
export const roleChart = compiled.chart;
