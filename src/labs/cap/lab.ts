import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Distance between the stores. */
const COLUMN = 245;
/** The third replica stands to the side, so that a link can pass it. The north is shifted a little, to stand above the south. */
const ASIDE = 130;
const NORTH = 30;

/** Parameters that the three stores share, and the parameters that make each store different. */
const COMMON = { writeTimeMs: 4, readRepair: 'beforeReply', handoff: 'hints' };
const STORES = [
  { id: 'cp', says: 'needs a majority', params: { ...COMMON, whenSplit: 'majority' } },
  {
    id: 'ap',
    says: 'needs one node',
    params: {
      ...COMMON,
      whenSplit: 'goOn',
      readLevel: 'one',
      writeLevel: 'one',
      conflicts: 'vectorClocks',
      settlesConflicts: true,
      readRepair: 'afterReply',
    },
  },
  {
    id: 'ca',
    says: 'needs all nodes',
    params: { ...COMMON, whenSplit: 'stop', readLevel: 'all', writeLevel: 'all' },
  },
] as const;

/** Each store from top to bottom: clients in the north, their replica, and then two replicas with the clients of the south. */
function nodesOf({ id, params }: (typeof STORES)[number], column: number): ScenarioNode[] {
  const x = column * COLUMN;
  const replica = (number: number, at: readonly [number, number]): ScenarioNode => ({
    id: `${id}${number}`,
    kind: 'quorum-node',
    group: id,
    at,
    params: { group: id, ...params },
  });
  const client = (side: string, script: number, to: string, at: readonly [number, number]): ScenarioNode => ({
    id: `${side}-${id}`,
    kind: 'store-client',
    group: 'clients',
    at,
    params: {
      to,
      script,
      sessions: 4,
      thinkTimeMs: 400,
      writeRatio: 0.4,
      keys: 6,
      timeoutMs: 800,
      avoidMs: 0,
    },
  });
  return [
    client('north', 1, `${id}1`, [x + NORTH, 0]),
    replica(1, [x + NORTH, 165]),
    replica(3, [x + ASIDE, 385]),
    replica(2, [x, 550]),
    client('south', 2, `${id}2`, [x, 715]),
  ];
}

function linksOf({ id }: (typeof STORES)[number]): ScenarioLink[] {
  const [one, two, three] = [1, 2, 3].map((number) => `${id}${number}`);
  return [
    { between: [`north-${id}`, one], latencyMs: 50 },
    { between: [one, two], latencyMs: 100 },
    { between: [one, three], latencyMs: 100 },
    { between: [two, three], latencyMs: 60 },
    { between: [`south-${id}`, two], latencyMs: 50 },
  ];
}

function section(title: string, node: string, params: readonly string[]): LabKnob[] {
  return params.map((param) => ({ target: `${node}.${param}`, section: title }));
}

const knobs: readonly LabKnob[] = [
  { target: 'cp.whenSplit', title: 'Policy of the CP store', section: 'CP: rejects' },
  ...section('CP: rejects', 'cp', ['silenceMs']),
  ...section('AP: merges', 'ap', ['conflicts', 'settlesConflicts', 'settleMs']),
  ...section('CA: stops', 'ca', ['whenSplit', 'silenceMs']),
  ...section('Clients, the same for all', 'clients', ['sessions', 'thinkTimeMs', 'writeRatio', 'keys']),
  ...section('Deliberate bugs', 'cp', ['countsReached']),
];

/** A metric of both clients of each store, with one line per store. */
function byStore(metric: string, stat: ChartSeries['stat']): ChartSeries[] {
  return STORES.map(({ id }) => ({
    label: id.toUpperCase(),
    metric: ['north', 'south'].map((side) => `${side}-${id}.${metric}`),
    stat,
  }));
}

/** A metric of all nodes of a store. */
function nodesIn(store: string, metric: string): string[] {
  return [1, 2, 3].map((number) => `${store}${number}.${metric}`);
}

export const lab: Lab = {
  invitation: {
    is: 'Three stores replicate the same data in the north and in the south.',
    try: 'Isolate the north and see which store stays available, and where.',
  },
  scenario: {
    version: 2,
    title: 'CAP',
    seed: 7,
    pace: 1,
    nodes: STORES.flatMap(nodesOf),
    links: STORES.flatMap(linksOf),
  },
  network: {
    spans: STORES.flatMap(({ id }) => [
      ['clients', id, 'user'],
      [`${id}1`, `${id}2`, 'regions'],
      [`${id}1`, `${id}3`, 'regions'],
      [`${id}2`, `${id}3`, 'zones'],
    ]),
  },
  knobs,
  mainKnobs: ['cp.whenSplit', 'ap.conflicts', 'ca.silenceMs', 'cp.countsReached'],
  presets: [
    {
      id: 'read-only',
      title: 'The minority serves reads',
      help: 'CP serves reads on the minority side too, and marks them as possibly stale.',
      knobs: { 'cp.whenSplit': 'readOnly' },
    },
    {
      id: 'last-write-wins',
      title: 'Last write wins',
      help: 'When both sides have written a key, AP keeps the version with the later timestamp and drops the other silently.',
      knobs: { 'ap.conflicts': 'lastWriteWins' },
    },
    {
      id: 'patient',
      title: 'Slow failure detectors',
      help: 'CP and CA count a node as unreachable after five seconds of silence. Until then requests time out.',
      knobs: { 'cp.silenceMs': 5000, 'ca.silenceMs': 5000 },
    },
  ],
  charts: [
    {
      id: 'answers',
      title: 'Throughput by store',
      unit: '/s',
      help: 'Successful operations, from both clients. All three stores get the same requests.',
      series: byStore('answered', 'rate'),
    },
    {
      id: 'north',
      title: 'Throughput in the north',
      unit: '/s',
      help: 'Successful operations on the side that has one of the three replicas.',
      series: STORES.map(({ id }) => ({
        label: id.toUpperCase(),
        metric: `north-${id}.answered`,
        stat: 'rate',
      })),
    },
    {
      id: 'response-time',
      title: 'Median latency by store',
      unit: 'ms',
      help: 'Median latency of successful requests, including the network.',
      series: byStore('tookMs', 'p50'),
    },
    {
      id: 'refused',
      title: 'Rejected',
      unit: '/s',
      help: 'Requests that a node rejects because it has detected a partition.',
      series: STORES.map(({ id }) => ({
        label: id.toUpperCase(),
        metric: nodesIn(id, 'refusedSplit'),
        stat: 'rate',
      })),
    },
    {
      id: 'conflicts',
      title: 'Unresolved conflicts',
      unit: 'conflicts',
      help: 'Keys that were written on both sides and still have conflicting versions, on each replica of AP.',
      series: [{ label: '', metric: 'conflictsWaiting', of: 'ap', stat: 'last' }],
    },
  ],
  views: ['scoreboard', 'space-time'],
  opening: { view: { id: 'scoreboard', share: 0.44 } },
  names: {
    clients: ['In the north', 'In the south'],
    words: { title: 'Price of a ticket', noun: 'price', value: '€#' },
  },
  stacks: STORES.map(({ id, says }) => ({
    title: id.toUpperCase(),
    says,
    rows: [[`north-${id}`], [`${id}1`], [`${id}2`, `${id}3`], [`south-${id}`]],
  })),
  invariants: ['refusing-stores-do-not-err', 'no-write-replaced-unseen'],
  outcomes: [
    {
      id: 'refused',
      title: 'A rejected request',
      help: 'A node has detected a partition and rejects a request.',
      when: { metric: 'errorsPerSec', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'Partition policy',
      file: 'patterns/partition-detector/policy.ts',
      functions: ['allowedRequests', 'classifySide'],
    },
    { title: 'Quorum counting', file: 'patterns/quorum/tally.ts', functions: ['checkQuorum'] },
    { title: 'Reachability', file: 'patterns/partition-detector/detector.ts' },
    { title: 'Versions', file: 'patterns/quorum/versions.ts' },
    { title: 'Consistency levels', file: 'patterns/quorum/levels.ts' },
    { title: 'Contradictions', file: 'patterns/linearizability/contradictions.ts' },
  ],
};
