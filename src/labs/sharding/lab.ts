import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Number of rows at the start. */
const KEYS = 4000;

/** Six machines, of which four are in use. */
const shards: ScenarioNode[] = Array.from({ length: 6 }, (_, i) => ({
  id: `s${i + 1}`,
  kind: 'shard',
  group: 'shards',
  present: i < 4,
  at: [680, i * 168],
  params: { planner: 'planner', workers: 2, serviceTimeMs: 20 },
}));

/** Clients that ask for several neighbouring keys. */
function source(id: string, y: number, params: ScenarioNode['params']): ScenarioNode {
  return {
    id,
    kind: 'traffic-source',
    at: [0, y],
    params: { to: 'router', clients: 20, keys: KEYS, keySkew: 0, ...params },
  };
}

export const lab: Lab = {
  invitation: {
    is: 'Three kinds of clients use a database that is split into four shards. Each key is on one only.',
    try: 'Crash s1 and see which keys become unavailable.',
  },
  firstBreak: 'crash s1',
  scenario: {
    version: 2,
    title: 'Sharding',
    seed: 7,
    pace: 1,
    nodes: [
      source('app', 84, { ratePerSec: 24, writeRatio: 0.4, keySkew: 0.4 }),
      source('reports', 252, { ratePerSec: 2, arrivals: 'even', keys: KEYS - 200, keysAtOnce: 200 }),
      source('pairs', 420, { ratePerSec: 3, writeRatio: 1, keys: KEYS - 1, keysAtOnce: 2 }),
      {
        id: 'router',
        kind: 'shard-router',
        at: [340, 252],
        params: { shards: 'shards', directory: 'planner' },
      },
      {
        id: 'planner',
        kind: 'shard-planner',
        at: [340, 672],
        // The lab begins with ranges, which its other variants improve on.
        params: { shards: 'shards', scheme: 'range', keys: KEYS, lookupTimeMs: 2, rebalances: true },
      },
      ...shards,
    ],
    links: [
      { between: ['app', 'router'], latencyMs: 60 },
      { between: ['reports', 'router'], latencyMs: 60 },
      { between: ['pairs', 'router'], latencyMs: 60 },
      ...shards.map(({ id }) => ({ between: ['router', id] as const, latencyMs: 60 })),
      ...shards.map(({ id }) => ({ between: ['planner', id] as const, latencyMs: 40 })),
      { between: ['router', 'planner'], latencyMs: 40 },
    ],
  },
  network: {
    spans: [
      ['app', 'router', 'zone'],
      ['reports', 'router', 'zone'],
      ['pairs', 'router', 'zone'],
      ['router', 'shards', 'zone'],
      ['planner', 'shards', 'zone'],
      ['router', 'planner', 'zone'],
    ],
  },
  knobs: [
    { target: 'planner.scheme', section: 'Placement' },
    { target: 'planner.entryKeys', range: [10, 1000], section: 'Placement' },
    { target: 'planner.lookupTimeMs', range: [0, 100], section: 'Placement' },
    { target: 'planner.virtualNodes', range: [1, 1000], section: 'Placement' },
    { target: 'planner.splitsAbove', range: [0, 5], section: 'Migration' },
    { target: 'planner.rebalances', section: 'Migration' },
    { target: 'planner.batchRows', range: [1, 500], section: 'Migration' },
    { target: 'planner.closedAtMostMs', range: [50, 5000], section: 'Migration' },
    { target: 'planner.skipsCatchUp', section: 'Migration' },
    { target: 'shards.duringSwitch', section: 'Migration' },
    { target: 'shards.keepsAccepting', section: 'Migration' },
    { target: 'shards.copyTimeMs', range: [0, 20], section: 'Migration' },
    { target: 'app.ratePerSec', range: [0, 400], section: 'Traffic' },
    { target: 'app.writeRatio', section: 'Traffic' },
    { target: 'app.keySkew', range: [0, 2], section: 'Traffic' },
    { target: 'app.keyOrder', section: 'Traffic' },
    { target: 'app.keys', range: [1, KEYS], section: 'Traffic' },
    { target: 'app.firstKey', range: [0, 5000], section: 'Traffic' },
    { target: 'reports.ratePerSec', range: [0, 50], title: 'Reports', section: 'Traffic' },
    { target: 'reports.keysAtOnce', range: [1, 200], title: 'Keys per report', section: 'Traffic' },
    { target: 'pairs.ratePerSec', range: [0, 50], title: 'Two-key writes', section: 'Traffic' },
    { target: 'shards.workers', section: 'Shards' },
    { target: 'shards.serviceTimeMs', range: [1, 1000], section: 'Shards' },
    { target: 'shards.queueCapacity', range: [0, 1000], section: 'Shards' },
    { target: 'router.shardTimeoutMs', range: [100, 10_000], section: 'Router' },
    { target: 'router.tries', range: [1, 50], section: 'Router' },
  ],
  mainKnobs: ['planner.scheme', 'app.keySkew', 'app.ratePerSec', 'planner.splitsAbove'],
  presets: [
    {
      id: 'hot-start',
      title: 'A hot first shard',
      help: 'The first keys get most requests. The planner splits any shard with more than 1.6 times the mean load.',
      knobs: { 'app.keySkew': 0.7, 'app.ratePerSec': 40, 'planner.splitsAbove': 1.6 },
    },
  ],
  victims: ['app'],
  charts: [
    {
      id: 'load',
      title: 'Requests per shard',
      unit: '/s',
      help: 'Requests for keys that reach each shard.',
      series: [{ label: '', metric: 'requests.arrived', of: 'shards', stat: 'rate' }],
    },
    {
      id: 'answers',
      title: 'Redirects',
      unit: '/s',
      help: 'Requests that a shard redirected because it no longer had the keys.',
      series: [{ label: 'redirected', metric: 'router.redirected', stat: 'rate', colour: 'warn' }],
    },
    {
      id: 'scans',
      title: 'Shards per report',
      unit: '',
      help: 'Number of shards that the router queries for one range of keys.',
      series: [{ label: 'shards', metric: 'router.shardsAScan', stat: 'mean', colour: 'calm' }],
    },
    {
      id: 'halves',
      title: 'Cross-shard writes',
      unit: '/s',
      help: 'Writes of two keys that go to two shards, and those of which only one shard applied its half.',
      series: [
        { label: 'two shards', metric: 'router.crossShardWrites', stat: 'rate', colour: 'calm' },
        { label: 'partial', metric: 'router.halfWrites', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'waiting',
      title: 'Requests in flight',
      unit: '',
      help: 'Requests for which the router waits for a shard.',
      series: [{ label: 'in flight', metric: 'router.inFlight', stat: 'mean', colour: 'calm' }],
    },
  ],
  opening: {
    cards: ['app', 'router', 'shards'],
    columns: [2, 1],
    opened: [{ id: 'router', wide: 0.5, isSpare: true }, { id: 'shards' }],
  },
  names: { words: { row: 'order' } },
  views: ['shard-map', 'statechart', 'space-time'],
  invariants: ['one-owner-a-key', 'owner-has-acknowledged-writes', 'no-stale-read'],
  outcomes: [
    {
      id: 'half-written',
      title: 'A partial write',
      help: 'One shard has written its key, the other has not, and nothing rolls back the first write.',
      when: { metric: 'router.halfWrites', above: 0 },
      needs: { 'pairs.ratePerSec': { above: 0 } },
    },
    {
      id: 'switch-put-off',
      title: 'A cutover is postponed',
      help: 'Sending the last changes took too long, and the old owner unblocked the keys again.',
      when: { metric: 'planner.putOff', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'The shard map',
      file: 'patterns/sharding/map.ts',
      functions: ['positionOf', 'ownerOf', 'ownersBetween'],
    },
    { title: 'Key placement', file: 'patterns/sharding/layout.ts' },
    { title: 'A shard’s disk', file: 'patterns/sharding/store.ts' },
    { title: 'Key migration', file: 'patterns/sharding/move.ts' },
    { title: 'Migration state machine', file: 'patterns/sharding/machine.ts' },
    { title: 'What a shard does', file: 'patterns/sharding/obey.ts' },
  ],
};
