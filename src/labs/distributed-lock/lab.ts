import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Five lock servers. One is present at the start. */
const lockServers = [0, 1, 2, 3, 4].map((row): ScenarioNode => ({
  id: `l${row + 1}`,
  kind: 'lock-service',
  group: 'locks',
  present: row === 0,
  at: [0, row * 170],
}));

const clients = [0, 1, 2].map((row): ScenarioNode => ({
  id: `c${row + 1}`,
  kind: 'lock-client',
  group: 'clients',
  at: [285, row * 190],
  params: {
    locks: 'locks',
    storage: 'storage',
    thinkMs: 100,
    workMs: 40,
    retryMs: 200,
    patienceMs: 10_000,
  },
}));

/** Clients that only read the number need no lock. */
const web: ScenarioNode = {
  id: 'web',
  kind: 'traffic-source',
  at: [285, 570],
  params: { to: 'storage', ratePerSec: 10, clients: 20, keys: 1, keySkew: 0, timeoutMs: 2000 },
};

/** A majority must survive the loss of a zone, so only two lock servers are in the zone of the clients. */
const links = clients.flatMap(({ id }): ScenarioLink[] => [
  ...lockServers.map((server, i): ScenarioLink => ({
    between: [id, server.id],
    latencyMs: i < 2 ? 60 : 80,
    latencyShape: 'lognormal',
    latencyCv: 0.4,
  })),
  { between: [id, 'storage'], latencyMs: 60 },
]);

export const lab: Lab = {
  invitation: {
    is: 'c1, c2 and c3 update one balance, and the lock server l1 lets one write at a time.',
    try: 'Crash l1 and see who can still write.',
  },
  firstBreak: 'crash l1',
  scenario: {
    version: 2,
    title: 'Distributed lock',
    seed: 6,
    pace: 1,
    nodes: [...lockServers, ...clients, web, { id: 'storage', kind: 'fenced-storage', at: [570, 285] }],
    links: [...links, { between: ['web', 'storage'], latencyMs: 60 }],
  },
  network: {
    spans: [
      ...lockServers.map(({ id }, i) => ['clients', id, i < 2 ? 'zone' : 'zones'] as const),
      ['clients', 'storage', 'zone'],
      ['web', 'storage', 'user'],
    ],
    // Clients pause for the 360 ms that the lock, the read and the write no longer travel, so they offer the same load.
    // Redis processes a command in about a microsecond or less:
    // https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/
    knobs: { 'clients.thinkMs': 460, 'locks.serviceTimeMs': 0.001 },
  },
  knobs: [
    { target: 'clients.ttlMs', range: [200, 60_000], section: 'Lock' },
    { target: 'clients.renews', section: 'Lock' },
    { target: 'clients.renewMs', range: [50, 10_000], section: 'Lock' },
    { target: 'clients.retryMs', range: [50, 5000], section: 'Lock' },
    { target: 'locks.present', title: 'Lock servers', section: 'Lock' },
    { target: 'storage.ignoresTokens', section: 'Fencing' },
    { target: 'storage.readsDoNotCount', section: 'Fencing' },
    { target: 'clients.workMs', range: [0, 10_000], section: 'Clients' },
    { target: 'clients.thinkMs', range: [0, 10_000], section: 'Clients' },
    { target: 'clients.patienceMs', range: [500, 60_000], section: 'Clients' },
    { target: 'clients.minds', section: 'Clients' },
    { target: 'clients.trustMs', range: [100, 20_000], section: 'Clients' },
    { target: 'clients.stallRatio', section: 'Clients' },
    { target: 'clients.stallMs', range: [0, 120_000], section: 'Clients' },
    { target: 'web.ratePerSec', title: 'Readers', range: [0, 100], section: 'Clients' },
    { target: 'clients.freesBlindly', section: 'Deliberate bugs' },
    { target: 'clients.sendsInstant', section: 'Deliberate bugs' },
    { target: 'locks.forgets', section: 'Deliberate bugs' },
  ],
  presets: [
    {
      id: 'pauses',
      title: 'Long pauses',
      help: 'In one update of ten the client pauses for longer than the lock’s TTL.',
      knobs: { 'clients.stallRatio': 0.1 },
    },
    {
      id: 'pauses-no-fence',
      title: 'Long pauses without fencing',
      help: 'The same pauses, and a storage that accepts every write: updates are lost.',
      knobs: { 'clients.stallRatio': 0.1, 'storage.ignoresTokens': true },
    },
  ],
  charts: [
    {
      id: 'updates',
      title: 'Updates',
      unit: '/s',
      help: 'Updates that were written to the storage.',
      series: [{ label: 'completed', metric: 'storage.writes', stat: 'rate', colour: 'good' }],
    },
    {
      id: 'late',
      title: 'Stale holders',
      unit: '/s',
      help: 'Requests that fencing rejected, and updates that were overwritten.',
      series: [
        { label: 'rejected', metric: 'storage.fencedOff', stat: 'rate', colour: 'calm' },
        { label: 'lost updates', metric: 'storage.updatesLost', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'holders',
      title: 'Apparent lock holders',
      unit: '',
      help: 'Number of clients that believe at the same time that they hold the lock. With more than 1, a client has lost the lock and has not checked its clock since.',
      series: [
        {
          label: 'holders',
          metric: ['c1.holding', 'c2.holding', 'c3.holding'],
          stat: 'highest',
          colour: 'calm',
        },
      ],
    },
    {
      id: 'wait',
      title: 'Lock wait time',
      unit: 'ms',
      help: 'Time from the start of an update at c1 until it acquires the lock.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'c1.waitMs', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'c1.waitMs', stat: 'p99', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['clients.ttlMs', 'clients.renews', 'clients.workMs', 'clients.stallRatio'],
  opening: {
    cards: ['locks', 'clients', 'storage'],
    columns: [2, 1],
    opened: [
      { id: 'l1', wide: 2 },
      { id: 'clients', wide: 2, high: 2.6, asOne: true, apart: 215 },
      { id: 'storage' },
    ],
  },
  names: { words: { currency: '€', start: '500', step: '10' } },
  views: ['role-timeline', 'space-time', 'statechart'],
  invariants: ['no-update-undone', 'one-lease-holder', 'locks-come-free'],
  outcomes: [
    {
      id: 'kept-out',
      title: 'Fencing rejects a client',
      help: 'A client sent the storage a stale token: another client has acquired the lock since.',
      when: { metric: 'storage.fencedOff', above: 0 },
      needs: { 'storage.ignoresTokens': false },
    },
    {
      id: 'given-up',
      title: 'An update times out',
      help: 'A client waited too long for the lock, or for a response.',
      when: { metric: 'requests.timedOut', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Fencing', file: 'patterns/lease/fence.ts', functions: ['acceptsToken'] },
    { title: 'The lock table', file: 'patterns/lease/table.ts', functions: ['acquire'] },
    { title: 'The holder', file: 'patterns/lease/lease.ts', functions: ['checkResponses'] },
    { title: 'State machine', file: 'patterns/lease/machine.ts' },
  ],
};
