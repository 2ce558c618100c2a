import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** A triangle of databases with the witness in the middle. */
const PLACES = [
  [0, 350],
  [500, 350],
  [250, 690],
] as const;

const databases = PLACES.map((at, index): ScenarioNode => ({
  id: `db${index + 1}`,
  kind: 'replica',
  group: 'dbs',
  at,
  params: {
    group: 'dbs',
    witness: 'witness',
    shipEveryMs: 500,
    applyTimeMs: 20,
    serviceTimeMs: 10,
  },
}));

/** Two halves of the users, each with its own application server. */
const SIDES = [
  { users: 'west', app: 'app1', x: 0, firstClient: 0 },
  { users: 'east', app: 'app2', x: 500, firstClient: 10 },
];

const apps = SIDES.flatMap(({ users, app, x, firstClient }): ScenarioNode[] => [
  {
    id: users,
    kind: 'traffic-source',
    group: 'users',
    at: [x, 0],
    params: {
      to: app,
      ratePerSec: 14,
      writeRatio: 0.3,
      clients: 10,
      firstClient,
      keys: 40,
      keySkew: 0.6,
      timeoutMs: 3000,
    },
  },
  { id: app, kind: 'replica-router', group: 'apps', at: [x, 170], params: { replicas: 'dbs' } },
]);

const links: ScenarioLink[] = [
  ...SIDES.map(({ users, app }) => ({ between: [users, app] as const, latencyMs: 50 })),
  ...SIDES.flatMap(({ app }) => databases.map(({ id }) => ({ between: [app, id] as const, latencyMs: 60 }))),
  // Replication latency varies, so the first ack of a write comes before the last.
  ...databases.flatMap(({ id }, index) =>
    databases.slice(index + 1).map((other): ScenarioLink => ({
      between: [id, other.id],
      latencyMs: 60,
      latencyShape: 'lognormal',
      latencyCv: 0.4,
    })),
  ),
  ...databases.map(({ id }) => ({ between: ['witness', id] as const, latencyMs: 40 })),
];

/** Ranges that are narrower than those of the parameters. */
const RANGES: Readonly<Record<string, readonly [min: number, max: number]>> = {
  'dbs.waitsForCount': [1, 2],
  'dbs.fallsBackMs': [0, 20_000],
  'dbs.flushMs': [0, 100],
  'dbs.shipEveryMs': [0, 5000],
  'dbs.applyTimeMs': [0, 2000],
  'dbs.warmUpMs': [0, 20_000],
  'dbs.serviceTimeMs': [0, 500],
  'witness.leaseMs': [500, 120_000],
  'witness.answers': [1, 3],
  'witness.askMs': [50, 5000],
  'apps.pinMs': [0, 20_000],
  'apps.timeoutMs': [100, 10_000],
};

function section(title: string, node: string, params: readonly string[]): LabKnob[] {
  return params.map((param) => {
    const target = `${node}.${param}`;
    return { target, section: title, ...(target in RANGES && { range: RANGES[target] }) };
  });
}

const knobs: readonly LabKnob[] = [
  ...section('Writes', 'dbs', [
    'waitsFor',
    'waitsForCount',
    'confirms',
    'flushMs',
    'hidesWaiting',
    'fallsBackMs',
    'shipEveryMs',
  ]),
  ...section('Failover', 'witness', ['failover', 'leaseMs', 'answers', 'askMs']),
  ...section('Failover', 'dbs', ['warmUpMs', 'outlivesWitness']),
  ...section('Reads', 'apps', ['readsFrom', 'ownWrites', 'pinMs']),
  ...section('Reads', 'dbs', ['applyTimeMs']),
  { target: 'users.ratePerSec', title: 'Traffic per application', section: 'Traffic', range: [0, 200] },
  ...section('Traffic', 'users', ['writeRatio']),
  ...section('Traffic', 'apps', ['timeoutMs']),
  ...section('Traffic', 'dbs', ['serviceTimeMs']),
  ...section('Deliberate bugs', 'dbs', ['ignoresLease']),
  ...section('Deliberate bugs', 'witness', ['promotesEarly', 'picksAnyone']),
  {
    target: 'links.dbs-dbs',
    title: 'One way between replicas or regions',
    section: 'Network and distances',
    range: [0, 150],
  },
];

export const lab: Lab = {
  invitation: {
    is: 'db1 accepts all writes, and two replicas apply them a little later. witness picks the primary.',
    try: 'Crash db1 and see whether a write is lost that it had acknowledged.',
  },
  scenario: {
    version: 2,
    title: 'Replication',
    seed: 7,
    pace: 1,
    nodes: [
      ...apps,
      ...databases,
      { id: 'witness', kind: 'failover-witness', at: [250, 515], params: { replicas: 'dbs' } },
    ],
    links,
  },
  network: {
    spans: [
      ['users', 'apps', 'user'],
      ['apps', 'dbs', 'zones'],
      ['dbs', 'dbs', 'zones'],
      ['witness', 'dbs', 'zones'],
    ],
    // The lab's own variation is exaggerated, like its delays.
    knobs: { 'links.latencyCv': 0.1 },
  },
  knobs,
  presets: [
    {
      id: 'postgresql',
      title: 'Asynchronous, as in PostgreSQL',
      help: 'The primary sends each write at once, and does not wait. A crash loses writes only when the replicas are behind.',
      knobs: { 'dbs.waitsFor': 'none', 'dbs.shipEveryMs': 0 },
    },
    {
      id: 'not-fenced',
      title: 'Without self-fencing',
      help: 'A stale primary continues after its lease expires, and the witness does not wait for the expiry.',
      knobs: { 'dbs.ignoresLease': true, 'witness.promotesEarly': true },
    },
  ],
  charts: [
    {
      id: 'answers',
      title: 'Acknowledged writes',
      unit: '/s',
      help: 'Writes that were acknowledged to their clients.',
      series: [{ label: 'writes', metric: 'writesAcknowledged', stat: 'rate', colour: 'calm' }],
    },
    {
      id: 'writes',
      title: 'Writes by database',
      unit: '/s',
      help: 'Writes that each database accepts as primary. Two lines at the same time mean a split brain.',
      series: [{ label: '', metric: 'writes', of: 'dbs', stat: 'rate' }],
    },
    {
      id: 'lost',
      title: 'Lost writes',
      unit: '',
      help: 'Acknowledged writes that the new primary lacks. The old primary deletes them when it returns.',
      series: [{ label: 'acknowledged', metric: 'lostWrites', stat: 'count', colour: 'bad' }],
    },
    {
      id: 'lag',
      title: 'Replication lag',
      unit: 'ms',
      help: 'Time from a write at the primary until readers see it at a replica.',
      scale: 'log',
      series: [{ label: '', metric: 'lagMs', of: 'dbs', stat: 'mean' }],
    },
    {
      id: 'stale',
      title: 'Stale reads',
      unit: '/s',
      help: 'Reads that returned older data than had been acknowledged to that half of the users, and reads that missed the client’s own write.',
      series: [
        { label: 'stale', metric: 'staleReads', stat: 'rate', colour: 'warn' },
        {
          label: 'own write missed',
          metric: ['app1.ownWritesMissed', 'app2.ownWritesMissed'],
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'waits',
      title: 'Replication wait',
      unit: 'ms',
      help: 'Time for which a write waits at the primary until enough replicas have it.',
      series: [{ label: '', metric: 'waitsForReplicasMs', of: 'dbs', stat: 'mean' }],
    },
  ],
  mainKnobs: ['dbs.waitsFor', 'apps.readsFrom', 'dbs.shipEveryMs', 'witness.leaseMs'],
  opening: {
    cards: ['app1', 'witness', 'db2', 'db1', 'db3'],
    columns: [2, 3],
    opened: [{ id: 'app1', wide: 0.3 }, { id: 'dbs' }],
  },
  names: { words: { title: 'Your address', value: '# Mill Lane' } },
  views: ['log-grid', 'role-timeline', 'statechart', 'space-time'],
  invariants: ['one-primary-acknowledges', 'primary-has-acknowledged-writes'],
  outcomes: [
    {
      id: 'long-outage',
      title: 'A long write outage',
      help: 'So many requests fail that users notice.',
      when: { metric: 'errorsPerSec', above: 30 },
    },
  ],
  experiments,
  code: [
    {
      title: 'When to acknowledge',
      file: 'patterns/replication/acknowledge.ts',
      functions: ['acknowledgeUpTo'],
    },
    {
      title: 'Choosing the new primary',
      file: 'patterns/replication/choose.ts',
      functions: ['choosePrimary'],
    },
    { title: 'The log', file: 'patterns/replication/log.ts' },
    { title: 'Roles and failover', file: 'patterns/replication/machines.ts' },
  ],
};
