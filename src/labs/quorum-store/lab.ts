import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';
import { openingOf } from './picture';

/** Corners of a ring, clockwise from the top. */
const CORNERS = [
  [0, -300],
  [290, -95],
  [180, 225],
  [-180, 225],
  [-290, -95],
] as const;

const nodes = CORNERS.map((at, index): ScenarioNode => ({
  id: `s${index + 1}`,
  kind: 'quorum-node',
  group: 'nodes',
  at,
  params: { group: 'nodes', writeTimeMs: 4 },
}));

const clients = ([-180, 180] as const).map((x, index): ScenarioNode => ({
  id: `c${index + 1}`,
  kind: 'store-client',
  group: 'clients',
  at: [x, 460],
  params: { to: 'nodes', sessions: 3, thinkTimeMs: 150, writeRatio: 0.4, keys: 4 },
}));

const links = nodes.flatMap(({ id }, index): ScenarioLink[] => [
  ...nodes.slice(index + 1).map((other) => ({
    between: [id, other.id] as const,
    latencyMs: 30,
    latencyShape: 'lognormal' as const,
    latencyCv: 0.4,
  })),
  ...clients.map((client) => ({ between: [client.id, id] as const, latencyMs: 25 })),
]);

/** Ranges that are narrower than those of the parameters. */
const RANGES: Readonly<Record<string, readonly [min: number, max: number]>> = {
  'nodes.replicas': [1, 5],
  'nodes.readCount': [1, 5],
  'nodes.writeCount': [1, 5],
  'nodes.handoffEveryMs': [100, 60_000],
  'nodes.hintWindowMs': [0, 60_000],
  'nodes.graceMs': [0, 60_000],
  'nodes.antiEntropyMs': [0, 60_000],
  'nodes.replicaTimeoutMs': [50, 10_000],
  'nodes.suspectForMs': [0, 60_000],
  'nodes.writeTimeMs': [0, 500],
  'clients.sessions': [0, 20],
  'clients.thinkTimeMs': [0, 10_000],
  'clients.keys': [1, 100],
  'clients.timeoutMs': [50, 10_000],
  'clients.avoidMs': [0, 60_000],
  'clients.pinMs': [0, 60_000],
};

function section(title: string, node: string, params: readonly string[]): LabKnob[] {
  return params.map((param) => {
    const target = `${node}.${param}`;
    return { target, section: title, ...(target in RANGES && { range: RANGES[target] }) };
  });
}

const knobs: readonly LabKnob[] = [
  ...section('Quorums', 'nodes', [
    'replicas',
    'readLevel',
    'readCount',
    'writeLevel',
    'writeCount',
    'sendTo',
    'conflicts',
  ]),
  ...section('Repair', 'nodes', [
    'readRepair',
    'handoff',
    'handoffEveryMs',
    'hintWindowMs',
    'antiEntropyMs',
    'graceMs',
  ]),
  ...section('Timing', 'nodes', ['replicaTimeoutMs', 'suspectForMs', 'writeTimeMs']),
  ...section('Clients', 'clients', [
    'sessions',
    'thinkTimeMs',
    'writeRatio',
    'deleteRatio',
    'keys',
    'readsItsWrites',
    'pinMs',
    'timeoutMs',
    'avoidMs',
  ]),
  ...section('Deliberate bugs', 'nodes', ['firstAckCounts', 'losesDisk', 'clocksOnly']),
  ...section('Deliberate bugs', 'clients', ['forgetsContext']),
];

/** The same metric of both clients. */
function both(metric: string): string[] {
  return clients.map(({ id }) => `${id}.${metric}`);
}

/** The same metric of all nodes. */
function all(metric: string): string[] {
  return nodes.map(({ id }) => `${id}.${metric}`);
}

export const lab: Lab = {
  invitation: {
    is: 'Each key has replicas on three of five servers. A request needs a quorum: two of them.',
    try: 'Crash s3 and see which keys have no replica to spare.',
  },
  firstBreak: 'crash s3',
  scenario: {
    version: 2,
    title: 'Quorum store',
    seed: 7,
    pace: 0.5,
    nodes: [...nodes, ...clients],
    links,
  },
  network: {
    spans: [
      ['clients', 'nodes', 'user'],
      ['nodes', 'nodes', 'zones'],
    ],
    // Users pause for the 100 ms that a quorum read no longer travels, so they offer the same load.
    knobs: { 'clients.thinkTimeMs': 250 },
  },
  knobs,
  mainKnobs: ['nodes.conflicts', 'nodes.replicas', 'nodes.readLevel', 'nodes.writeLevel'],
  presets: [
    {
      id: 'dynamo',
      title: 'Dynamo, as in its paper',
      help: 'N 3, R 2, W 2, vector clocks, a sloppy quorum, and Merkle trees in the background.',
      knobs: {
        'nodes.conflicts': 'vectorClocks',
        'nodes.handoff': 'sloppy',
        'nodes.readRepair': 'afterReply',
        'nodes.antiEntropyMs': 5000,
      },
    },
    {
      id: 'cassandra',
      title: 'Cassandra with its drivers’ defaults',
      help: 'Level ONE for reads and writes, last write wins, and hints stored by the coordinator.',
      knobs: { 'nodes.readLevel': 'one', 'nodes.writeLevel': 'one', 'nodes.sendTo': 'all' },
    },
  ],
  charts: [
    {
      id: 'answers',
      title: 'Operations by result',
      unit: '/s',
      help: 'Successful operations, operations that failed without effect, and writes whose result is unknown.',
      series: [
        { label: 'ok', metric: both('answered'), stat: 'rate', colour: 'good' },
        { label: 'failed', metric: both('failed'), stat: 'rate', colour: 'bad' },
        { label: 'unknown', metric: both('unknown'), stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'stale',
      title: 'Stale reads',
      unit: '/s',
      help: 'Reads that returned an older value than the client knew of, reads that missed any client’s acknowledged write, and those that missed one of their own session.',
      series: [
        { label: 'stale', metric: both('staleReads'), stat: 'rate', colour: 'bad' },
        { label: 'any write missed', metric: both('outdatedReads'), stat: 'rate', colour: 'muted' },
        { label: 'own write missed', metric: both('ownWritesMissed'), stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'hints',
      title: 'Stored hints',
      unit: '',
      help: 'Hints: versions that each node stores for a replica that it could not reach.',
      series: [{ label: '', metric: 'hintsWaiting', of: 'nodes', stat: 'last' }],
    },
    {
      id: 'repairs',
      title: 'Repairs',
      unit: '/s',
      help: 'Versions sent to stale replicas: by read repair, as hints, or after a comparison of Merkle trees.',
      series: [
        { label: 'read repair', metric: all('repairs'), stat: 'rate', colour: 'calm' },
        { label: 'hints', metric: all('hintsDelivered'), stat: 'rate', colour: 'good' },
        { label: 'Merkle trees', metric: all('keysExchanged'), stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'siblings',
      title: 'Siblings',
      unit: 'versions',
      help: 'On each node, the number of versions beyond the first of each key.',
      series: [{ label: '', metric: 'siblings', of: 'nodes', stat: 'last' }],
    },
    {
      id: 'tombstones',
      title: 'Tombstones',
      unit: 'tombstones',
      help: 'Deletes that each node remembers.',
      series: [{ label: '', metric: 'tombstones', of: 'nodes', stat: 'last' }],
    },
    {
      id: 'revived',
      title: 'Resurrected deletes',
      unit: 'values',
      help: 'Values that nodes accepted from a replica that had missed the delete, after the tombstone had been removed.',
      series: [{ label: 'resurrected', metric: all('revived'), stat: 'count', colour: 'bad' }],
    },
  ],
  opening: openingOf(),
  names: { words: { title: 'Price of a ticket', noun: 'price', value: '€#', unset: '€300' } },
  views: ['operation-timeline', 'space-time'],
  invariants: ['linearizable', 'no-stale-quorum-read', 'acknowledged-writes-kept'],
  outcomes: [
    {
      id: 'own-write-missed',
      title: 'A session misses its own write',
      help: 'A session reads a key and does not get its own write.',
      when: { metric: 'c1.ownWritesMissed', above: 0 },
      needs: { 'clients.writeRatio': { above: 0 } },
    },
    {
      id: 'unavailable',
      title: 'A rejected request',
      help: 'A coordinator considers so many replicas down that it rejects the request at once.',
      when: { metric: 'errorsPerSec', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Quorum counting', file: 'patterns/quorum/tally.ts', functions: ['checkQuorum'] },
    { title: 'Consistency levels', file: 'patterns/quorum/levels.ts', functions: ['quorumSize'] },
    { title: 'Versions', file: 'patterns/quorum/versions.ts', functions: ['supersedes'] },
    { title: 'Stand-ins', file: 'nodes/quorum/quorum-node/coordinate.ts', functions: ['insteadOf'] },
    { title: 'Vector clocks', file: 'patterns/quorum/clock.ts' },
    { title: 'Replicas and hints', file: 'patterns/quorum/store.ts' },
    { title: 'Deletes', file: 'patterns/quorum/tombstones.ts' },
    { title: 'Preference list', file: 'patterns/quorum/preference.ts' },
    { title: 'Merkle tree', file: 'patterns/merkle/tree.ts' },
    { title: 'Linearizability', file: 'patterns/linearizability/check.ts' },
    { title: 'Linearizability search', file: 'patterns/linearizability/search.ts' },
  ],
};
