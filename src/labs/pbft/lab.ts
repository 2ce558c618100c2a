import type { Lab } from '../../scenario/lab/types';
import { clusterOf } from '../clusters';
import { BY_HAND, experiments } from './experiments';

const REPLICAS = Array.from({ length: 10 }, (_, index) => `r${index + 1}`);

export const lab: Lab = {
  invitation: {
    is: 'The primary r1 orders the requests. Each needs the signatures of three of the four replicas.',
    try: 'Let r1 equivocate: give two requests one sequence number.',
  },
  firstBreak: 'do r1 lie',
  scenario: {
    version: 2,
    title: 'PBFT',
    seed: 1,
    pace: 0.25,
    ...clusterOf(
      { kind: 'pbft-replica', group: 'replicas', ids: REPLICAS, present: 4, latencyMs: 30, params: {} },
      { kind: 'pbft-client', latencyMs: 30, params: { users: 1, thinkTimeMs: 200, thinkShape: 'uniform' } },
    ),
  },
  knobs: [
    { target: 'replicas.present', title: 'Replicas', section: 'Cluster', range: [3, 10] },
    { target: 'links.latencyMs', section: 'Cluster', range: [1, 500] },
    { target: 'replicas.viewTimeoutMs', section: 'Cluster', range: [20, 10_000] },
    { target: 'replicas.checkpointEvery', section: 'Cluster' },
    { target: 'replicas.statusMs', section: 'Cluster', range: [20, 5000] },
    ...REPLICAS.slice(0, 4).map((id) => ({
      target: `${id}.behaviour`,
      title: `Lasting fault of ${id}`,
      section: 'Byzantine faults',
    })),
    { target: 'clients.users', section: 'Clients', range: [0, 20] },
    { target: 'clients.thinkTimeMs', section: 'Clients', range: [0, 10_000] },
    { target: 'clients.timeoutMs', section: 'Clients', range: [20, 10_000] },
    { target: 'clients.giveUpAfterMs', section: 'Clients', range: [100, 60_000] },
    ...[
      'replicas.threeFAreEnough',
      'replicas.forgetsPrepared',
      'replicas.executesPrepared',
      'clients.believesFirst',
    ].map((target) => ({ target, section: 'Deliberate bugs' })),
  ],
  mainKnobs: ['replicas.present', 'r1.behaviour', 'r2.behaviour', 'replicas.viewTimeoutMs'],
  presets: [
    {
      id: 'by-hand',
      title: 'Requests by hand',
      help: 'The clients wait for you. Click one and choose Send a request.',
      knobs: BY_HAND,
    },
  ],
  hasFewRequests: true,
  charts: [
    {
      id: 'views',
      title: 'View',
      unit: '',
      help: 'The view that each replica is in, or asks for. Each view has the next replica as its primary.',
      series: [{ label: '', metric: 'view', of: 'replicas', stat: 'last' }],
    },
    {
      id: 'executed',
      title: 'Last sequence number executed',
      unit: '',
      help: 'How far each replica has executed. A line that stays flat and then jumps has caught up from a checkpoint.',
      series: [{ label: '', metric: 'executed', of: 'replicas', stat: 'last' }],
    },
    {
      id: 'requests',
      title: 'Client retries',
      unit: '/s',
      help: 'Requests that a client retried, to all replicas.',
      series: [{ label: 'sent to all', metric: ['c1.retries', 'c2.retries'], stat: 'rate', colour: 'warn' }],
    },
    {
      id: 'messages',
      title: 'Messages per request',
      unit: 'messages',
      help: 'All messages per successful request. They grow with the square of the replicas.',
      series: [
        {
          label: 'messages',
          metric: ['replicaMessages', 'c1.sent', 'c2.sent'],
          over: 'requests.completed',
          stat: 'ratio',
          colour: 'calm',
        },
      ],
    },
  ],
  opening: { view: { id: 'board', share: 1 } },
  stepping: { view: { id: 'board', share: 0.55 }, beside: 'ring' },
  views: ['board', 'ring', 'role-timeline', 'statechart', 'space-time'],
  invariants: ['pbft-agreement', 'pbft-true-replies', 'pbft-answered-in-time'],
  outcomes: [
    {
      id: 'two-primaries',
      title: 'Two primaries',
      help: 'Two replicas act as the primary at the same instant: one of them has not heard of the new view yet.',
      when: { mode: 'primary', of: 'replicas', atLeast: 2 },
    },
  ],
  experiments,
  code: [
    {
      title: 'The three phases',
      file: 'patterns/pbft/agreement.ts',
      functions: ['checkPrepared', 'checkCommitted', 'prePrepare'],
    },
    { title: 'State machines', file: 'patterns/pbft/machine.ts' },
    { title: 'Requests', file: 'patterns/pbft/requests.ts' },
    { title: 'Execution and checkpoints', file: 'patterns/pbft/execution.ts' },
    { title: 'View change', file: 'patterns/pbft/view-change.ts' },
    { title: 'Byzantine faults', file: 'patterns/pbft/liars.ts' },
    { title: 'Client', file: 'patterns/pbft/client.ts', functions: ['countReply'] },
    { title: 'Lost messages', file: 'patterns/pbft/status.ts' },
    { title: 'Messages', file: 'patterns/pbft/messages.ts' },
  ],
};
