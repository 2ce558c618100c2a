import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import { clusterOf } from '../clusters';
import { sideBySide } from '../side-by-side';
import { experiments } from './experiments';
import { SAFETY } from './invariants';

const SERVERS = ['s1', 's2', 's3', 's4', 's5', 's6', 's7'];

const cluster = clusterOf(
  { kind: 'zab-server', group: 'servers', ids: SERVERS, present: 5, latencyMs: 40, params: { diskMs: 5 } },
  {
    kind: 'raft-client',
    latencyMs: 25,
    params: { firstServer: '', sessions: 2, thinkTimeMs: 400, attemptTimeoutMs: 700, giveUpAfterMs: 4000 },
  },
);

/** One client is at a follower, and one at the first leader. */
const FIRST_SERVERS: Readonly<Record<string, string>> = { c1: 's1', c2: 's5' };
const nodes = cluster.nodes.map((node) =>
  node.id in FIRST_SERVERS
    ? { ...node, params: { ...node.params, firstServer: FIRST_SERVERS[node.id] } }
    : node,
);

const knobs: readonly LabKnob[] = [
  { target: 'servers.present', title: 'Servers', section: 'Cluster', range: [3, 7] },
  { target: 'links.latencyMs', section: 'Cluster', range: [1, 250] },
  { target: 'servers.diskMs', section: 'Cluster', range: [0, 200] },
  { target: 'servers.tickMs', section: 'Elections', range: [50, 2000] },
  { target: 'servers.pingsPerTick', section: 'Elections', range: [1, 4] },
  { target: 'servers.silentTicks', section: 'Elections', range: [2, 25] },
  { target: 'servers.settleMs', section: 'Elections', range: [1, 2000] },
  { target: 'servers.keepsEpoch', section: 'Elections' },
  { target: 'servers.keptChanges', section: 'Log' },
  { target: 'servers.counterBits', section: 'Log' },
  { target: 'clients.sessions', section: 'Clients', range: [0, 50] },
  { target: 'clients.thinkTimeMs', section: 'Clients', range: [0, 10_000] },
  { target: 'clients.writeRatio', section: 'Clients' },
  { target: 'clients.attemptTimeoutMs', section: 'Clients', range: [50, 10_000] },
  { target: 'clients.giveUpAfterMs', section: 'Clients', range: [0, 60_000] },
  ...['acksEarly', 'writesEpochFirst', 'ignoresGaps', 'ignoresSeen'].map((param) => ({
    target: `servers.${param}`,
    section: 'Deliberate bugs',
  })),
];

/** The sum of a counter of all servers. */
function counted(label: string, metric: string, colour: ChartSeries['colour']): ChartSeries {
  return { label, metric: SERVERS.map((id) => `${id}.${metric}`), stat: 'count', colour };
}

export const lab: Lab = {
  invitation: {
    is: 'Five servers keep one log, as in ZooKeeper. All writes go through the leader.',
    try: 'Crash the leader and see what must happen before the next write.',
  },
  firstBreak: 'crash s5',
  firstBreakRole: 'leader',
  scenario: { version: 2, title: 'Zab', seed: 1, pace: 0.25, nodes, links: cluster.links },
  knobs,
  mainKnobs: [
    'servers.present',
    'servers.tickMs',
    'servers.silentTicks',
    'links.latencyMs',
    'clients.writeRatio',
  ],
  presets: [
    {
      id: 'zookeeper',
      title: 'ZooKeeper’s sample settings',
      help: 'A tick of 2 s with two pings, and a sync limit of 5 ticks. A leader that falls silent is detected after 10 s, a killed one at once.',
      knobs: {
        'servers.tickMs': 2000,
        'servers.pingsPerTick': 2,
        'servers.silentTicks': 5,
        'servers.keepsEpoch': true,
      },
    },
    {
      id: 'seven',
      title: 'Seven servers',
      help: 'Three may fail, and every write costs eighteen messages instead of twelve.',
      knobs: { 'servers.present': 7 },
    },
  ],
  charts: [
    {
      id: 'epochs',
      title: 'Epoch',
      unit: '',
      help: 'The epoch of each server. It rises when the server syncs its log with a new leader.',
      series: [{ label: '', metric: 'epoch', of: 'servers', stat: 'last' }],
    },
    {
      id: 'delivered',
      title: 'Applied transactions',
      unit: 'transactions',
      help: 'How many committed transactions each server has applied. A server below the others serves stale reads.',
      series: [{ label: '', metric: 'delivered', of: 'servers', stat: 'last' }],
    },
    {
      id: 'write-time',
      title: 'Write latency',
      unit: 'ms',
      help: 'From the arrival of a write at a server to its response: two message delays at the leader, and four at a follower.',
      series: [{ label: '', metric: 'writeMs', of: 'servers', stat: 'p50' }],
    },
    {
      id: 'synchronisation',
      title: 'Synchronisation',
      unit: '',
      help: 'Followers that got a diff or a snapshot, transactions that they dropped, and connections that broke at a gap.',
      series: [
        counted('diffs', 'differencesSent', 'calm'),
        counted('snapshots', 'snapshotsSent', 'muted'),
        counted('dropped txns', 'truncated', 'bad'),
        counted('gaps', 'gaps', 'warn'),
      ],
    },
  ],
  opening: { view: { id: 'ring', share: 0.48, isLeft: true }, beside: 'log-grid' },
  views: ['ring', 'log-grid', 'role-timeline', 'matrix', 'statechart', 'space-time', 'side-by-side'],
  tableTitle: 'Stale reads',
  sideBySide,
  invariants: SAFETY,
  outcomes: [
    {
      id: 'two-leaders',
      title: 'Two leaders',
      help: 'Two servers are leader at the same instant: one of them has not noticed that its epoch is over.',
      when: { mode: 'leader', of: 'servers', atLeast: 2 },
    },
    {
      id: 'outage',
      title: 'An outage',
      help: 'For two seconds no request succeeds.',
      when: { metric: 'throughputPerSec', below: 0.5, overSec: 2 },
    },
  ],
  experiments,
  code: [
    { title: 'Broadcast', file: 'patterns/zab/broadcast.ts', functions: ['propose', 'tryToCommit'] },
    { title: 'Election', file: 'patterns/zab/election.ts', functions: ['isBetter'] },
    { title: 'Discovery', file: 'patterns/zab/discovery.ts' },
    { title: 'Synchronisation', file: 'patterns/zab/synchronisation.ts' },
    { title: 'Clients', file: 'patterns/zab/clients.ts' },
    { title: 'Connections', file: 'patterns/zab/connections.ts', functions: ['checkOrder'] },
    { title: 'State machine', file: 'patterns/zab/machine.ts' },
    { title: 'The log', file: 'patterns/zab/history.ts' },
  ],
};
