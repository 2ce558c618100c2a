import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

function participant(id: string, at: ScenarioNode['at']): ScenarioNode {
  return {
    id,
    kind: 'commit-participant',
    group: 'participants',
    at,
    params: { coordinator: 'coordinator', group: 'participants' },
  };
}

const RULES = 'Protocol';
const DOUBT = 'In doubt';
const CRASHES = 'Crashes';

/** Few rows, so that other requests soon need a row whose lock is in doubt. */
const ROWS = { keys: 6, keySkew: 0, timeoutMs: 4000 };

export const lab: Lab = {
  invitation: {
    is: 'A trip books flight, hotel and car, all or none: they vote, the coordinator decides.',
    try: 'Crash it during a vote and see who must wait.',
  },
  firstBreak: 'crash coordinator',
  firstBreakWhen: { gauge: 'coordinator.undecided', above: 0 },
  scenario: {
    version: 2,
    title: 'Two-phase commit',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'trips',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'coordinator', ratePerSec: 3, writeRatio: 1, clients: 20, ...ROWS },
      },
      {
        id: 'coordinator',
        kind: 'commit-coordinator',
        at: [270, 0],
        params: { participants: 'participants' },
      },
      participant('flight', [0, 240]),
      participant('hotel', [270, 480]),
      participant('car', [540, 240]),
      {
        id: 'guests',
        kind: 'traffic-source',
        at: [540, 480],
        params: { to: 'hotel', ratePerSec: 10, writeRatio: 0.5, clients: 20, ...ROWS },
      },
    ],
    links: [
      { between: ['trips', 'coordinator'], latencyMs: 60 },
      { between: ['coordinator', 'flight'], latencyMs: 100 },
      { between: ['coordinator', 'hotel'], latencyMs: 100 },
      { between: ['coordinator', 'car'], latencyMs: 100 },
      { between: ['flight', 'hotel'], latencyMs: 100 },
      { between: ['hotel', 'car'], latencyMs: 100 },
      { between: ['flight', 'car'], latencyMs: 100 },
      { between: ['guests', 'hotel'], latencyMs: 60 },
    ],
  },
  network: {
    spans: [
      ['trips', 'coordinator', 'user'],
      ['guests', 'hotel', 'user'],
      ['coordinator', 'participants', 'zones'],
      ['participants', 'participants', 'zones'],
    ],
  },
  knobs: [
    { target: 'coordinator.protocol', section: RULES },
    { target: 'coordinator.presumesAbort', section: RULES },
    { target: 'hotel.begins', title: 'Hotel guests book trips', section: RULES },
    { target: 'hotel.refusalRatio', title: 'Hotel no-vote rate', section: RULES },
    { target: 'coordinator.majority', section: RULES },
    { target: 'coordinator.logsFirst', section: RULES },
    { target: 'participants.logsFirst', section: RULES },
    { target: 'participants.cooperative', section: DOUBT },
    { target: 'participants.patienceMs', range: [500, 60_000], section: DOUBT },
    { target: 'participants.lockTimeoutMs', range: [50, 10_000], section: DOUBT },
    { target: 'participants.keepsLocks', section: DOUBT },
    { target: 'participants.decidesAlone', section: DOUBT },
    { target: 'participants.givesUpMs', range: [500, 30_000], section: DOUBT },
    { target: 'coordinator.crashAt', title: 'Coordinator crash point', section: CRASHES },
    { target: 'hotel.crashAt', title: 'Hotel crash point', section: CRASHES },
    {
      target: 'coordinator.backAfterSec',
      title: 'Coordinator restarts after',
      range: [1, 60],
      section: CRASHES,
    },
    { target: 'trips.ratePerSec', title: 'Traffic from trips', range: [0, 50], section: 'Traffic' },
    { target: 'trips.keyOrder', title: 'Access pattern of trips', section: 'Traffic' },
    { target: 'guests.ratePerSec', title: 'Traffic from guests', range: [0, 100], section: 'Traffic' },
  ],
  presets: [
    {
      id: 'full-house',
      title: 'A full hotel',
      help: 'The hotel votes no on a third of the trips, and all participants abort them.',
      knobs: { 'hotel.refusalRatio': 0.33 },
    },
    {
      id: 'impatient',
      title: 'Heuristic decisions',
      help: 'Participants that are in doubt for 3 s roll back unilaterally. Their locks are released, but some trips are only partly booked.',
      knobs: { 'participants.decidesAlone': true },
    },
  ],
  charts: [
    {
      id: 'ends',
      title: 'Trips',
      unit: '/s',
      help: 'Decisions of the coordinator.',
      series: [
        { label: 'committed', metric: 'coordinator.committed', stat: 'rate', colour: 'good' },
        { label: 'aborted', metric: 'coordinator.aborted', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'doubt',
      title: 'In doubt',
      unit: '',
      help: 'Participants that wait for a decision after their yes, summed over all trips, and those among them that had to ask for it.',
      series: [
        {
          label: 'in doubt',
          metric: ['flight.inDoubt', 'hotel.inDoubt', 'car.inDoubt'],
          stat: 'mean',
          colour: 'warn',
        },
        {
          label: 'blocked',
          metric: ['flight.blocked', 'hotel.blocked', 'car.blocked'],
          stat: 'mean',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'waiting',
      title: 'Lock waits at the hotel',
      unit: '',
      help: 'Trips and guests that wait for a lock at the hotel, and how many per second time out.',
      series: [
        { label: 'waiting', metric: 'hotel.waiting', stat: 'mean', colour: 'warn' },
        { label: 'timeouts/s', metric: 'hotel.lockTimeouts', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'locks',
      title: 'Lock hold time',
      unit: 'ms',
      help: 'Time for which a trip holds its row at the hotel.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'hotel.lockMs', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'hotel.lockMs', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'cost',
      title: 'Cost per trip',
      unit: '',
      help: 'Messages and forced log writes of all nodes, per trip.',
      series: [
        {
          label: 'messages',
          metric: ['coordinator.messages', 'flight.messages', 'hotel.messages', 'car.messages'],
          stat: 'ratio',
          over: 'coordinator.begun',
          colour: 'calm',
        },
        {
          label: 'forced writes',
          metric: [
            'coordinator.forcedWrites',
            'flight.forcedWrites',
            'hotel.forcedWrites',
            'car.forcedWrites',
          ],
          stat: 'ratio',
          over: 'coordinator.begun',
          colour: 'muted',
        },
      ],
    },
  ],
  mainKnobs: [
    'coordinator.protocol',
    'coordinator.crashAt',
    'participants.decidesAlone',
    'hotel.refusalRatio',
  ],
  opening: { view: { id: 'transactions', share: 1 } },
  stepping: { cards: ['coordinator', 'participants'], view: { id: 'transactions', share: 0.52 } },
  views: ['transactions', 'statechart', 'space-time'],
  invariants: ['all-or-none', 'locked-while-in-doubt'],
  outcomes: [
    {
      id: 'blocked',
      title: 'A blocked participant',
      help: 'A participant has voted yes, gets no decision, and has to ask.',
      when: { metric: 'hotel.blocked', above: 0 },
    },
    {
      id: 'lock-timeout',
      title: 'A lock timeout',
      help: 'A request has waited too long for a row that a trip has locked.',
      when: { metric: 'hotel.lockTimeouts', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'The coordinator',
      file: 'patterns/two-phase-commit/coordinator.ts',
      functions: ['onVote', 'runPhaseTwo'],
    },
    {
      title: 'A participant',
      file: 'patterns/two-phase-commit/participant.ts',
      functions: ['vote', 'onDecision', 'onTimeout', 'takeOver'],
    },
    { title: 'Coordinator state machine', file: 'patterns/two-phase-commit/coordinator-machine.ts' },
    { title: 'Participant state machine', file: 'patterns/two-phase-commit/participant-machine.ts' },
    { title: 'Protocol messages', file: 'patterns/two-phase-commit/talk.ts' },
    { title: 'Locks', file: 'patterns/two-phase-commit/locks.ts' },
  ],
};
