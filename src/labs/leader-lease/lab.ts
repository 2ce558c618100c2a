import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Five nodes, of which three are present at the start. */
const nodes = Array.from({ length: 5 }, (_, index): ScenarioNode => ({
  id: `n${index + 1}`,
  kind: 'lease-candidate',
  group: 'nodes',
  present: index < 3,
  at: [285, (index + 1) * 170],
  params: { locks: 'store', storage: 'storage', retryMs: 500, everyMs: 200 },
}));

export const lab: Lab = {
  invitation: {
    is: 'Of three nodes, only the one with the lease from store writes to storage.',
    try: 'Crash the leader and see how long nobody writes.',
  },
  scenario: {
    version: 2,
    title: 'Leader lease',
    seed: 8,
    pace: 1,
    nodes: [
      { id: 'store', kind: 'lock-service', at: [0, 340] },
      ...nodes,
      {
        id: 'web',
        kind: 'traffic-source',
        at: [285, 0],
        params: { to: 'storage', ratePerSec: 20, clients: 20, keys: 1, keySkew: 0, timeoutMs: 2000 },
      },
      { id: 'storage', kind: 'fenced-storage', at: [570, 255], params: { workers: 4 } },
    ],
    links: [
      ...nodes.map(({ id }) => ({ between: [id, 'store'] as const, latencyMs: 60 })),
      ...nodes.map(({ id }) => ({ between: [id, 'storage'] as const, latencyMs: 60 })),
      { between: ['web', 'storage'], latencyMs: 60 },
    ],
  },
  knobs: [
    { target: 'nodes.ttlMs', range: [500, 60_000], section: 'Lease' },
    { target: 'nodes.trustMs', range: [400, 60_000], section: 'Lease' },
    { target: 'nodes.renewMs', range: [100, 30_000], section: 'Lease' },
    { target: 'nodes.retryMs', range: [100, 30_000], section: 'Lease' },
    { target: 'nodes.ignoresClock', section: 'Deliberate bugs' },
    { target: 'storage.ignoresTokens', section: 'Deliberate bugs' },
    { target: 'store.forgets', section: 'Deliberate bugs' },
    { target: 'nodes.present', title: 'Nodes', section: 'Traffic' },
    { target: 'nodes.everyMs', range: [50, 5000], section: 'Traffic' },
    { target: 'web.ratePerSec', range: [0, 100], section: 'Traffic' },
  ],
  presets: [
    {
      id: 'kubernetes',
      title: 'As in Kubernetes',
      help: 'The defaults of the controllers in Kubernetes: a lease of 15 s, a renew deadline of 10 s, and an attempt every 2 s.',
      knobs: {
        'nodes.ttlMs': 15_000,
        'nodes.trustMs': 10_000,
        'nodes.renewMs': 2000,
        'nodes.retryMs': 2000,
      },
    },
    {
      id: 'short',
      title: 'A short lease',
      help: 'One second. A crash has little effect, but a late renewal costs the leader its lease.',
      knobs: { 'nodes.ttlMs': 1000, 'nodes.trustMs': 800, 'nodes.renewMs': 300, 'nodes.retryMs': 250 },
    },
  ],
  charts: [
    {
      id: 'jobs',
      title: 'Jobs',
      unit: '/s',
      help: 'Jobs that the leader has completed. There are none while there is no leader.',
      series: [
        { label: 'completed', metric: 'storage.writes', stat: 'rate', colour: 'good' },
        { label: 'rejected', metric: 'storage.fencedOff', stat: 'rate', colour: 'warn' },
        { label: 'lost', metric: 'storage.updatesLost', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'leaders',
      title: 'Jobs by node',
      unit: '/s',
      help: 'Jobs that each node starts while it is leader. No line means that there is no leader, two lines at the same time mean a split brain.',
      series: [{ label: '', metric: 'requests.arrived', of: 'nodes', stat: 'rate' }],
    },
    {
      id: 'store',
      title: 'Requests to the store',
      unit: '/s',
      help: 'The cost of the lease without faults: renewals by the leader, and checks by the other nodes.',
      series: [
        { label: 'all', metric: 'store.requests.arrived', stat: 'rate', colour: 'calm' },
        { label: 'lease is held', metric: 'store.denied', stat: 'rate', colour: 'muted' },
      ],
    },
  ],
  mainKnobs: ['nodes.ttlMs', 'nodes.trustMs', 'nodes.renewMs', 'nodes.ignoresClock'],
  opening: {
    cards: ['store', 'nodes', 'storage', 'web'],
    columns: [2, 2],
    opened: [
      { id: 'store', wide: 2 },
      { id: 'nodes', wide: 2, high: 3, asOne: true, apart: 150 },
      { id: 'storage' },
    ],
  },
  names: { words: { currency: '€' } },
  views: ['role-timeline', 'space-time', 'statechart'],
  invariants: ['one-lease-holder', 'no-update-undone'],
  outcomes: [
    {
      id: 'two-leaders',
      title: 'Two leaders',
      help: 'Two nodes are in the leader state at the same instant, even if one no longer trusts its lease.',
      when: { mode: 'holding', of: 'nodes', atLeast: 2 },
    },
    {
      id: 'kept-out',
      title: 'Fencing rejects a leader',
      help: 'A job reached the storage with a stale token: another node has acquired the lease since.',
      when: { metric: 'storage.fencedOff', above: 0 },
      needs: { 'storage.ignoresTokens': false },
    },
  ],
  experiments,
  code: [
    { title: 'The leader', file: 'patterns/lease/lease.ts', functions: ['trustsLease', 'checkResponses'] },
    { title: 'The lease table', file: 'patterns/lease/table.ts', functions: ['acquire'] },
    { title: 'State machine', file: 'patterns/lease/machine.ts' },
    { title: 'Fencing', file: 'patterns/lease/fence.ts' },
  ],
};
