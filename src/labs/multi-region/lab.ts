import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { capacity } from './capacity';
import { experiments } from './experiments';

const SIDES = [
  { region: 'east', far: 'west', y: 0 },
  { region: 'west', far: 'east', y: 400 },
];

const users = SIDES.map(({ region, y }): ScenarioNode => ({
  id: `${region}-users`,
  kind: 'region-users',
  group: 'users',
  at: [0, y],
  params: { names: 'dns', regions: 'regions', near: region },
}));

const regions = SIDES.map(({ region, y }): ScenarioNode => ({
  id: region,
  kind: 'region',
  group: 'regions',
  at: [640, y],
  params: {
    group: 'regions',
    witness: 'witness',
    names: 'dns',
    shipEveryMs: 1000,
    applyTimeMs: 1,
    warmUpMs: 1500,
    fallsBackMs: 3000,
  },
}));

const links: ScenarioLink[] = [
  ...SIDES.flatMap(({ region, far }): ScenarioLink[] => [
    { between: [`${region}-users`, region], latencyMs: 20 },
    { between: [`${region}-users`, far], latencyMs: 60 },
    { between: [`${region}-users`, 'dns'], latencyMs: 30 },
    { between: ['dns', region], latencyMs: 30 },
    { between: ['witness', region], latencyMs: 30 },
  ]),
  { between: ['east', 'west'], latencyMs: 40 },
];

export const lab: Lab = {
  invitation: {
    is: 'Region east takes all writes. Standby west replicates them, and gets no users until a failover.',
    try: 'Crash east and see how long it takes until west serves all users.',
  },
  firstBreak: 'crash east',
  scenario: {
    version: 2,
    title: 'Multi-region',
    seed: 1,
    pace: 1,
    nodes: [
      ...users,
      {
        id: 'dns',
        kind: 'name-service',
        at: [320, 200],
        params: { regions: 'regions', ttlMs: 6000, canaryTraffic: false },
      },
      ...regions,
      {
        id: 'witness',
        kind: 'failover-witness',
        at: [960, 200],
        params: { replicas: 'regions', failover: 'manual' },
      },
    ],
    links,
  },
  network: {
    spans: [
      ...SIDES.flatMap(({ region, far }) => [
        [`${region}-users`, region, 'user'] as const,
        [`${region}-users`, far, 'regions'] as const,
      ]),
      ['users', 'dns', 'user'],
      ['dns', 'regions', 'regions'],
      ['witness', 'regions', 'regions'],
      ['east', 'west', 'regions'],
    ],
  },
  opening: {
    cards: ['dns', 'users', 'regions'],
    columns: [1, 1, 1],
    opened: [{ id: 'dns', wide: 1.3 }, { id: 'users', asOne: true, wide: 0.9 }, { id: 'regions' }],
  },
  knobs: [
    { target: 'regions.readiness', section: 'Regions' },
    { target: 'regions.servers', range: [1, 32], section: 'Regions' },
    { target: 'regions.scaleUpMs', range: [0, 300_000], section: 'Regions' },
    { target: 'regions.warmUpMs', range: [0, 20_000], section: 'Regions' },
    { target: 'witness.leaseMs', range: [500, 20_000], section: 'Regions' },
    { target: 'regions.outlivesWitness', section: 'Regions' },
    { target: 'dns.ttlMs', title: 'DNS time to live (TTL)', range: [500, 300_000], section: 'DNS' },
    { target: 'dns.checkEveryMs', range: [500, 30_000], section: 'DNS' },
    { target: 'dns.failedChecks', section: 'DNS' },
    { target: 'dns.canaryTraffic', section: 'DNS' },
    { target: 'regions.writesAt', section: 'Data' },
    { target: 'regions.clockErrorMs', range: [0, 500], section: 'Data' },
    { target: 'regions.waitsFor', section: 'Data' },
    { target: 'regions.shipEveryMs', range: [0, 5000], section: 'Data' },
    { target: 'regions.fallsBackMs', range: [0, 20_000], section: 'Data' },
    { target: 'regions.backupEveryMs', range: [1000, 60_000], section: 'Data' },
    {
      target: 'users.ratePerSec',
      title: 'Traffic',
      range: [1, 200],
      section: 'Traffic',
    },
    { target: 'users.keys', section: 'Traffic' },
    { target: 'users.writeRatio', section: 'Traffic' },
    {
      target: 'users.ignoreTtl',
      title: 'Users per region who ignore the TTL',
      range: [0, 20],
      section: 'Deliberate bugs',
    },
    { target: 'regions.hasWitness', section: 'Deliberate bugs' },
    { target: 'regions.ignoresLease', section: 'Deliberate bugs' },
    { target: 'regions.keepsBackups', section: 'Deliberate bugs' },
  ],
  mainKnobs: ['regions.readiness', 'regions.waitsFor', 'regions.writesAt', 'dns.ttlMs', 'dns.checkEveryMs'],
  charts: [
    {
      id: 'answers',
      title: 'Acknowledged writes',
      unit: '/s',
      help: 'Writes that were acknowledged to their clients.',
      series: [{ label: 'writes', metric: 'writesAcknowledged', stat: 'rate', colour: 'calm' }],
    },
    {
      id: 'load',
      title: 'Utilisation by region',
      unit: '%',
      help: 'Work that arrives at a region, in per cent of the capacity of its running servers.',
      series: [{ label: '', metric: 'load', of: 'regions', stat: 'rate' }],
    },
    {
      id: 'writes',
      title: 'Writes by region',
      unit: '/s',
      help:
        'Writes that each region accepts itself. With a primary, two lines at the same time mean that the ' +
        'histories diverge (split brain).',
      series: [{ label: '', metric: 'writes', of: 'regions', stat: 'rate' }],
    },
    {
      id: 'dropped',
      title: 'Dropped writes by region',
      unit: '/s',
      help: 'Writes that lost to a write of the same key with a later timestamp, when any region takes writes.',
      series: [{ label: '', metric: 'droppedWrites', of: 'regions', stat: 'rate' }],
    },
    {
      id: 'rows',
      title: 'Rows by region',
      unit: '',
      help: 'Rows that readers find in each region.',
      series: [{ label: '', metric: 'rows', of: 'regions', stat: 'last' }],
    },
    {
      id: 'write-time',
      title: 'Write latency',
      unit: 'ms',
      help: 'Time until a user has the acknowledgement of a write.',
      series: [{ label: 'mean', metric: 'writeMs', stat: 'mean' }],
    },
  ],
  capacity,
  views: ['recovery', 'capacity', 'log-grid', 'role-timeline', 'space-time'],
  parts: [
    {
      of: 'regions',
      lab: 'replication',
      knobs: {
        'dbs.waitsFor': 'regions.waitsFor',
        'dbs.shipEveryMs': 'regions.shipEveryMs',
        'dbs.warmUpMs': 'regions.warmUpMs',
        'dbs.ignoresLease': 'regions.ignoresLease',
        'witness.leaseMs': 'witness.leaseMs',
      },
    },
    {
      of: 'dns',
      lab: 'load-balancing',
      knobs: {
        'lb.probeIntervalMs': 'dns.checkEveryMs',
        'lb.probeTimeoutMs': 'dns.checkTimeoutMs',
        'lb.unhealthyThreshold': 'dns.failedChecks',
        'lb.healthyThreshold': 'dns.failedChecks',
      },
    },
  ],
  invariants: [
    'primary-has-acknowledged-writes',
    'one-primary-acknowledges',
    'users-follow-the-name',
    'no-write-dropped',
    'writes-outlive-their-region',
    'timestamps-follow-time',
  ],
  experiments,
  code: [
    { title: 'Standby mode', file: 'patterns/regions/readiness.ts', functions: ['resolveRegion'] },
    { title: 'DNS failover', file: 'nodes/replication/name-service/record.ts', functions: ['updatePrimary'] },
    { title: 'DNS', file: 'nodes/replication/name-service/index.ts' },
    { title: 'A region', file: 'nodes/replication/region/index.ts' },
    { title: 'Writes in all regions', file: 'patterns/regions/writers.ts', functions: ['merge'] },
    { title: 'Backups', file: 'patterns/regions/backups.ts' },
  ],
};
