import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink } from '../../scenario/system/types';
import { clusterOf } from '../clusters';
import { sideBySide } from '../side-by-side';
import { experiments } from './experiments';

const SERVERS = ['s1', 's2', 's3', 's4', 's5', 's6', 's7'];

const { nodes, links } = clusterOf(
  { kind: 'paxos-server', group: 'servers', ids: SERVERS, present: 5, latencyMs: 30, params: {} },
  {
    kind: 'raft-client',
    latencyMs: 20,
    params: { sessions: 1, thinkTimeMs: 250, writeRatio: 0.8, casRatio: 0, giveUpAfterMs: 4000 },
  },
);

/** With equal delays between servers all votes would arrive at once, and a larger quorum would cost no time. */
const varyingLinks = links.map((link): ScenarioLink =>
  link.between.every((id) => SERVERS.includes(id))
    ? { ...link, latencyShape: 'lognormal', latencyCv: 0.4 }
    : link,
);

export const lab: Lab = {
  invitation: {
    is: 'Five servers vote on each request. A value that three accept is chosen for good.',
    try: 'Crash the leader in the middle of a vote.',
  },
  firstBreak: 'crash s4',
  firstBreakRole: 'leader',
  firstBreakWhen: { gauge: 's4.openSlots', above: 0 },
  scenario: {
    version: 2,
    title: 'Paxos',
    seed: 1,
    pace: 0.2,
    nodes,
    links: varyingLinks,
  },
  network: {
    spans: [
      ['clients', 'servers', 'user'],
      ['servers', 'servers', 'regions'],
    ],
    // Clients pause for the 30 ms that a request no longer travels, so they offer the same load.
    // A durable write to a network disk takes 1 ms, by the source of `ROUND_TRIP_MS`.
    knobs: { 'clients.thinkTimeMs': 280, 'servers.diskMs': 1 },
  },
  knobs: [
    { target: 'servers.present', title: 'Servers', section: 'Cluster', range: [3, 7] },
    { target: 'links.latencyMs', section: 'Cluster', range: [1, 500] },
    { target: 'links.latencyCv', section: 'Cluster', range: [0, 1] },
    { target: 'servers.diskMs', section: 'Cluster', range: [0, 200] },
    { target: 'servers.patienceMs', section: 'Ballots', range: [10, 60_000] },
    { target: 'servers.spreadMs', section: 'Ballots', range: [0, 2000] },
    { target: 'servers.heartbeatMs', section: 'Ballots', range: [5, 5000] },
    { target: 'servers.promiseQuorum', section: 'Ballots', range: [0, 7] },
    { target: 'servers.voteQuorum', section: 'Ballots', range: [0, 7] },
    { target: 'clients.sessions', section: 'Clients', range: [0, 50] },
    { target: 'clients.thinkTimeMs', section: 'Clients', range: [0, 10_000] },
    { target: 'clients.writeRatio', section: 'Clients' },
    { target: 'clients.attemptTimeoutMs', section: 'Clients', range: [50, 10_000] },
    { target: 'clients.giveUpAfterMs', section: 'Clients', range: [0, 60_000] },
    ...['forgetsPromise', 'forgetsVotes', 'votesWithoutPromise', 'takesAnyValue'].map((param) => ({
      target: `servers.${param}`,
      section: 'Deliberate bugs',
    })),
  ],
  mainKnobs: [
    'servers.present',
    'links.latencyMs',
    'servers.patienceMs',
    'servers.promiseQuorum',
    'servers.voteQuorum',
  ],
  presets: [
    {
      id: 'by-hand',
      title: 'Ballots by hand',
      help: 'Three servers with long timeouts, and no clients. Click a server and choose Start a ballot.',
      knobs: { 'servers.present': 3, 'servers.patienceMs': 60_000, 'clients.sessions': 0 },
    },
  ],
  charts: [
    {
      id: 'ballots',
      title: 'Promised ballot',
      unit: '',
      help:
        'The ballot that each server has promised. It rises with each attempt to become leader, and without ' +
        'end while proposers duel.',
      series: [{ label: '', metric: 'ballot', of: 'servers', stat: 'last' }],
    },
    {
      id: 'operations',
      title: 'Client retries',
      unit: '/s',
      help: 'Attempts that clients retried. An operation that a client gives up on may still be applied.',
      series: [{ label: 'retries', metric: ['c1.retries', 'c2.retries'], stat: 'rate', colour: 'warn' }],
    },
    {
      id: 'changes',
      title: 'Leader changes',
      unit: '',
      help: 'Ballots that were started and won, and values that a new leader had to propose again, in each interval.',
      series: [
        { label: 'started', metric: 'ballotsStarted', stat: 'count', colour: 'muted' },
        { label: 'won', metric: SERVERS.map((id) => `${id}.ballotsWon`), stat: 'count', colour: 'good' },
        { label: 'adopted', metric: 'valuesTakenOver', stat: 'count', colour: 'warn' },
      ],
    },
    {
      id: 'learnt',
      title: 'Slots learnt',
      unit: 'slots',
      help: 'How many slots each server knows to be chosen. A flat line means that it is isolated, or that there is no quorum.',
      series: [{ label: '', metric: 'learnt', of: 'servers', stat: 'last' }],
    },
  ],
  opening: { view: { id: 'board', share: 1 } },
  stepping: { view: { id: 'board', share: 0.55 }, beside: 'ring' },
  views: ['board', 'ring', 'log-grid', 'role-timeline', 'statechart', 'space-time', 'side-by-side'],
  sideBySide,
  invariants: ['paxos-one-value', 'paxos-learnt-is-chosen', 'raft-linearizable'],
  outcomes: [
    {
      id: 'two-leaders',
      title: 'Two leaders',
      help: 'Two servers are leader at the same instant: one of them has not heard of the higher ballot yet.',
      when: { mode: 'leader', of: 'servers', atLeast: 2 },
    },
    {
      id: 'rivals',
      title: 'Three proposers',
      help: 'Three servers are in phase 1 (prepare) at the same instant.',
      when: { mode: 'candidate', of: 'servers', atLeast: 3 },
    },
  ],
  experiments,
  code: [
    { title: 'Acceptor', file: 'patterns/paxos/acceptor.ts', functions: ['prepare', 'accept'] },
    { title: 'Proposer', file: 'patterns/paxos/proposer.ts', functions: ['chooseValue', 'countPromise'] },
    { title: 'Learner', file: 'patterns/paxos/learner.ts', functions: ['countVote'] },
    { title: 'State machine', file: 'patterns/paxos/machine.ts' },
    { title: 'Messages', file: 'patterns/paxos/messages.ts' },
    { title: 'All events', file: 'patterns/paxos/handle.ts' },
  ],
};
