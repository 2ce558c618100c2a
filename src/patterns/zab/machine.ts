/**
 * The role of a server and the phase of the protocol as one statechart: election, discovery, synchronisation and
 * broadcast, the last three for a follower and for a leader.
 */
import { setup } from 'xstate';
import { compileMachine, type StateNameOf } from '../machine/index';

/** The reasons for which a server gives its role up and looks for a leader. */
export type Trouble =
  | 'silence'
  | 'gap'
  | 'closed'
  | 'majorityLost'
  | 'tooLate'
  | 'newerFollower'
  | 'counterFull';

export type RoleEvent =
  | { readonly type: 'starts'; readonly isMember: boolean }
  | { readonly type: 'decides'; readonly isChosen: boolean }
  | { readonly type: 'epochAccepted' | 'historyStored'; readonly hasMajority: boolean }
  | { readonly type: 'historyArrives' | 'upToDate' | Trouble };

const leaderIsLost = { silence: 'looking', gap: 'looking', closed: 'looking' } as const;

export const machine = setup({
  types: { events: {} as RoleEvent, meta: {} as { title: string } },
  guards: {
    isMember: ({ event }) => event.type === 'starts' && event.isMember,
    isChosen: ({ event }) => event.type === 'decides' && event.isChosen,
    hasMajority: ({ event }) => 'hasMajority' in event && event.hasMajority,
  },
}).createMachine({
  id: 'zab-role',
  initial: 'outside',
  states: {
    outside: {
      meta: { title: 'Non-member' },
      description: 'Not running, or not one of the servers that the cluster was set up with.',
      on: { starts: { guard: 'isMember', target: 'looking' } },
    },
    looking: {
      meta: { title: 'Looking' },
      description: 'Election: votes for the server with the newest history that it has heard of.',
      on: { decides: [{ guard: 'isChosen', target: 'elected' }, { target: 'joining' }] },
    },
    joining: {
      meta: { title: 'Joining' },
      description: 'Discovery: accepts the epoch of its leader, and says where its own history ends.',
      on: { historyArrives: 'catchingUp', ...leaderIsLost },
    },
    catchingUp: {
      meta: { title: 'Catching up' },
      description: 'Synchronisation: stores the history of its leader in place of its own.',
      on: { upToDate: 'follower', ...leaderIsLost },
    },
    follower: {
      meta: { title: 'Follower' },
      description: 'Broadcast: stores proposals, serves reads, and forwards writes to the leader.',
      on: leaderIsLost,
    },
    elected: {
      meta: { title: 'Elected' },
      description: 'Discovery: finds an epoch that is new to a majority.',
      on: {
        epochAccepted: { guard: 'hasMajority', target: 'syncing' },
        newerFollower: 'looking',
        tooLate: 'looking',
      },
    },
    syncing: {
      meta: { title: 'Syncing' },
      description: 'Synchronisation: gives its history to the followers, and waits until a majority has it.',
      on: {
        historyStored: { guard: 'hasMajority', target: 'leader' },
        newerFollower: 'looking',
        tooLate: 'looking',
      },
    },
    leader: {
      meta: { title: 'Leader' },
      description: 'Broadcast: turns writes into transactions, and commits them in their order.',
      on: { majorityLost: 'looking', newerFollower: 'looking', counterFull: 'looking' },
    },
  },
});

export type Role = StateNameOf<typeof machine>;

export const compiled = compileMachine(machine, {
  start: 'starts',
  says: {
    'starts isMember': 'starts as a member',
    'decides isChosen': 'wins the election',
    decides: 'another wins',
    historyArrives: 'gets the history',
    upToDate: 'is up to date',
    silence: 'times out',
    gap: 'misses a message',
    closed: 'is disconnected',
    'epochAccepted hasMajority': 'a majority accepts its epoch',
    'historyStored hasMajority': 'a majority has its history',
    newerFollower: 'a follower is ahead',
    tooLate: 'times out',
    majorityLost: 'loses its majority',
    counterFull: 'runs out of zxids',
  },
  options: {
    membership: ['outside'],
    gaps: ['gap'],
    fullCounter: ['counterFull'],
    newerFollowers: ['newerFollower'],
  },
});

export const roleChart = compiled.chart;
