import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import type { ScenarioNode } from '../../scenario/system/types';
import { overview } from './diagram';
import { experiments } from './experiments';
import { presets } from './presets';

/** The primary is far from the clients, which are between the other two replicas. */
const PLACES = [
  ['s1', [0, -270]],
  ['s2', [-260, -10]],
  ['s3', [260, -10]],
] as const;

const replicas = PLACES.map(([id, at]): ScenarioNode => ({
  id,
  kind: 'peer-replica',
  group: 'replicas',
  at,
  params: { group: 'replicas', pullEveryMs: 500 },
}));

function section(
  title: string,
  node: string,
  params: readonly (string | [string, number, number])[],
): LabKnob[] {
  return params.map((param): LabKnob => {
    if (typeof param === 'string') return { target: `${node}.${param}`, section: title };
    const [name, min, max] = param;
    return { target: `${node}.${name}`, section: title, range: [min, max] };
  });
}

const anomaly = (label: string, metric: string, colour: ChartSeries['colour']): ChartSeries => ({
  label,
  metric: `c.${metric}`,
  stat: 'rate',
  colour,
});

export const lab: Lab = {
  invitation: {
    is: 'Clients move between three replicas, and must never read older data than they have seen.',
    try: 'Cut the link between two replicas and see what that costs.',
  },
  scenario: {
    version: 2,
    title: 'Consistency models',
    seed: 7,
    pace: 0.5,
    nodes: [
      ...replicas,
      {
        id: 'c',
        kind: 'roaming-client',
        at: [0, 250],
        params: { to: 'replicas', sessions: 10, thinkTimeMs: 100, writeRatio: 0.3, keys: 3, timeoutMs: 1500 },
      },
    ],
    links: [
      { between: ['c', 's1'], latencyMs: 150 },
      { between: ['c', 's2'], latencyMs: 40 },
      { between: ['c', 's3'], latencyMs: 40 },
      { between: ['s1', 's2'], latencyMs: 150 },
      { between: ['s1', 's3'], latencyMs: 150 },
      { between: ['s2', 's3'], latencyMs: 80 },
    ],
  },
  network: {
    spans: [
      ['c', 's1', 'regions'],
      ['c', 's2', 'user'],
      ['c', 's3', 'user'],
      ['s1', 's2', 'regions'],
      ['s1', 's3', 'regions'],
      ['s2', 's3', 'zones'],
    ],
    // Users pause for the 130 ms that their requests no longer travel on average, so they offer the same load.
    knobs: { 'c.thinkTimeMs': 230 },
  },
  knobs: [
    ...section('Model', 'c', ['model', 'means', ['boundMs', 100, 10_000]]),
    ...section('Sessions', 'c', [
      ['sessions', 0, 20],
      ['thinkTimeMs', 0, 10_000],
      'writeRatio',
      ['keys', 1, 20],
      'moveRatio',
      ['timeoutMs', 100, 10_000],
      ['avoidMs', 0, 60_000],
    ]),
    ...section('Replicas', 'replicas', [['pullEveryMs', 50, 20_000], 'pullsOnDemand']),
    ...section('Deliberate bugs', 'c', ['remembersOneKey']),
    ...section('Deliberate bugs', 'replicas', ['appliesAtOnce', 'lastComerWins']),
  ],
  presets,
  charts: [
    {
      id: 'sessions',
      title: 'Session anomalies',
      unit: '/s',
      help: 'Sessions that missed their own write, went back in time, saw writes out of order, or saw a reply without its question.',
      series: [
        anomaly('read-your-writes', 'readYourWrites', 'bad'),
        anomaly('monotonic reads', 'monotonicReads', 'warn'),
        anomaly('monotonic writes', 'monotonicWrites', 'calm'),
        anomaly('writes-follow-reads', 'writesFollowReads', 'muted'),
      ],
    },
    {
      id: 'order',
      title: 'Stale or out of order',
      unit: '/s',
      help: 'Reads that missed a known write, operations that no common order explains, and reads older than the bound.',
      series: [
        anomaly('stale', 'newest', 'calm'),
        anomaly('no order', 'oneOrder', 'warn'),
        anomaly('over bound', 'withinBound', 'bad'),
      ],
    },
    {
      id: 'answers',
      title: 'Operations by result',
      unit: '/s',
      help: 'Successful operations, operations that failed without effect, and writes whose result is unknown.',
      series: [
        { label: 'ok', metric: 'c.answered', stat: 'rate', colour: 'good' },
        { label: 'failed', metric: 'c.failed', stat: 'rate', colour: 'bad' },
        { label: 'unknown', metric: 'c.unknown', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'waiting',
      title: 'Blocked requests',
      unit: '',
      help: 'Requests that a replica holds back until it has the writes that they need.',
      series: [
        {
          label: 'blocked',
          metric: ['s1.waiting', 's2.waiting', 's3.waiting'],
          stat: 'mean',
          colour: 'warn',
        },
      ],
    },
  ],
  mainKnobs: ['c.model', 'c.means', 'c.writeRatio', 'c.keys'],
  opening: overview,
  names: {
    keys: ['Auction: a bicycle', 'Auction: a guitar', 'Auction: a lamp'],
    words: { value: '€#', write: 'bid' },
  },
  views: ['anomalies', 'operation-timeline', 'space-time'],
  invariants: ['sessions-get-their-model', 'copies-become-equal'],
  outcomes: [
    {
      id: 'own-write-missed',
      title: 'A session misses its own write',
      help: 'A session reads a key and does not get its own write.',
      when: { metric: 'c.readYourWrites', above: 0 },
    },
    {
      id: 'no-answer',
      title: 'A read that times out',
      help: 'No replica had the version that the session needs before the timeout.',
      when: { metric: 'c.failed', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Version vectors', file: 'patterns/consistency/reach.ts', functions: ['hasApplied'] },
    {
      title: 'Session token',
      file: 'patterns/consistency/token.ts',
      functions: ['requiredWrites', 'updateToken'],
    },
    { title: 'Choosing a replica', file: 'patterns/consistency/routing.ts', functions: ['needsPrimary'] },
    { title: 'What each model guarantees', file: 'patterns/consistency/models.ts' },
    { title: 'Replica state', file: 'patterns/consistency/copy.ts' },
    { title: 'Checker: session guarantees', file: 'patterns/consistency/past.ts' },
    { title: 'Checker: total order', file: 'patterns/consistency/order.ts' },
    { title: 'All checkers', file: 'patterns/consistency/judge.ts' },
  ],
};
