import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const services: ScenarioNode[] = [1, 2].map((i) => ({
  id: `service-${i}`,
  kind: 'aggregate-service',
  group: 'services',
  at: [280, (i - 1) * 180],
  params: { store: 'store' },
}));

export const lab: Lab = {
  invitation: {
    is: 'An account is a list of events, and its balance is their sum.',
    try: 'Crash service-1, then heal it, and see how it gets its accounts back.',
  },
  scenario: {
    version: 2,
    title: 'Event sourcing',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'account-client',
        at: [0, 180],
        params: { to: 'services', readFrom: 'balances', accounts: 12, routing: 'byAccount' },
      },
      ...services,
      {
        id: 'balances',
        kind: 'projection',
        at: [280, 360],
        params: { store: 'store', applyTimeMs: 0.5, batch: 500 },
      },
      { id: 'store', kind: 'event-store', at: [570, 180], params: { pastStreams: 12, pastEvents: 160 } },
    ],
    links: [
      ...services.flatMap(({ id }) => [
        { between: ['users', id] as const, latencyMs: 60 },
        { between: [id, 'store'] as const, latencyMs: 40 },
      ]),
      { between: ['users', 'balances'], latencyMs: 60 },
      { between: ['balances', 'store'], latencyMs: 40 },
    ],
  },
  network: {
    spans: [
      ['users', 'services', 'user'],
      ['users', 'balances', 'user'],
      ['services', 'store', 'zone'],
      ['balances', 'store', 'zone'],
    ],
    // Users pause for the 180 ms that a mean request no longer travels, so they offer the same load.
    knobs: { 'users.thinkTimeMs': 1380 },
  },
  knobs: [
    { target: 'services.snapshotEvery', range: [0, 1000], section: 'Services' },
    { target: 'services.separateSnapshots', section: 'Services' },
    { target: 'services.keepsInMemory', section: 'Services' },
    { target: 'services.replayTimeMs', range: [0, 20], section: 'Services' },
    { target: 'services.decideTimeMs', range: [0, 200], section: 'Services' },
    { target: 'services.maxAttempts', range: [1, 20], section: 'Services' },
    { target: 'services.noExpectedVersion', section: 'Deliberate bugs' },
    { target: 'services.changesWithoutEvent', section: 'Deliberate bugs' },
    { target: 'services.withoutUpcasters', section: 'Deliberate bugs' },
    { target: 'services.snapshotsWithoutVersion', section: 'Deliberate bugs' },
    { target: 'balances.savesPositionFirst', section: 'Deliberate bugs' },
    { target: 'balances.pollMs', range: [10, 10_000], section: 'Read model' },
    { target: 'balances.batch', range: [1, 1000], section: 'Read model' },
    { target: 'balances.applyTimeMs', range: [0, 100], section: 'Read model' },
    { target: 'store.appendTimeMs', range: [0, 500], section: 'Store' },
    { target: 'store.serviceTimeMs', range: [0, 500], section: 'Store' },
    { target: 'store.workers', range: [1, 32], section: 'Store' },
    { target: 'store.pastEvents', range: [0, 2000], section: 'Store' },
    { target: 'users.users', range: [0, 500], section: 'Users' },
    { target: 'users.thinkTimeMs', range: [0, 10_000], section: 'Users' },
    { target: 'users.accounts', range: [1, 12], section: 'Users' },
    { target: 'users.accountSkew', section: 'Users' },
    { target: 'users.withdrawRatio', section: 'Users' },
    { target: 'users.meanEuros', range: [1, 1000], section: 'Users' },
    { target: 'users.readRatio', section: 'Users' },
    { target: 'users.pastRatio', section: 'Users' },
    { target: 'users.routing', section: 'Users' },
  ],
  presets: [
    {
      id: 'from-the-first-event',
      title: 'No snapshots, nothing in memory',
      help: 'Every command replays its account from the first event, as in the simplest implementation.',
      knobs: { 'services.snapshotEvery': 0, 'services.keepsInMemory': false },
    },
    {
      id: 'axon',
      title: 'A snapshot for every load',
      help: 'No account stays in memory. A snapshot every 100 events keeps replays short.',
      knobs: { 'services.keepsInMemory': false },
    },
    {
      id: 'any-service',
      title: 'Any service gets any command',
      help: 'Two writers per account. The expected version prevents lost updates.',
      knobs: { 'users.routing': 'any' },
    },
  ],
  charts: [
    {
      id: 'commands',
      title: 'Commands',
      unit: '/s',
      help: 'Commands accepted, commands that the account rejected, and appends rejected because of a stale version.',
      series: [
        { label: 'accepted', metric: 'users.accepted', stat: 'rate', colour: 'good' },
        { label: 'rejected', metric: 'users.refused', stat: 'rate', colour: 'muted' },
        { label: 'conflicts', metric: 'store.conflicts', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'replays',
      title: 'Events replayed',
      unit: '',
      help: 'Number of events replayed to load an account, or to read an earlier state.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'service-1.eventsReplayed', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'service-1.eventsReplayed', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'lag',
      title: 'Read model lag',
      unit: 'ms',
      help: 'Time from when an event is stored until the read model has applied it.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'balances.lagMs', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'balances.lagMs', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'staleness',
      title: 'Stale balances',
      unit: '',
      help: 'Fraction of the balances read that lacked an earlier acknowledged change.',
      top: 1,
      series: [
        {
          label: 'stale',
          metric: 'users.staleBalances',
          over: 'users.balances',
          stat: 'ratio',
          colour: 'warn',
        },
      ],
    },
  ],
  mainKnobs: [
    'services.snapshotEvery',
    'services.keepsInMemory',
    'services.changesWithoutEvent',
    'users.routing',
  ],
  opening: { view: { id: 'event-stream', share: 0.5 } },
  views: ['event-stream', 'space-time'],
  invariants: [
    'replay-matches-live',
    'nothing-overlooked',
    'never-overdrawn',
    'answers-match-log',
    'projection-matches-log',
  ],
  outcomes: [
    {
      id: 'many-conflicts',
      title: 'A command fails after conflicts',
      help: 'Every attempt hits a version conflict, and the service gives up.',
      when: { metric: 'requests.rejected', above: 0 },
    },
    {
      id: 'far-behind',
      title: 'The read model is far behind',
      help: 'The read model has more than 3,000 events to apply, for example after a late rebuild.',
      when: { metric: 'balances.lag', above: 3000 },
    },
  ],
  experiments,
  code: [
    {
      title: 'The account',
      file: 'patterns/event-sourcing/account.ts',
      functions: ['replay', 'rehydrate', 'decide'],
    },
    { title: 'The store', file: 'patterns/event-sourcing/store.ts', functions: ['append'] },
    { title: 'Upcasters', file: 'patterns/event-sourcing/upcasters.ts' },
    { title: 'Read model', file: 'patterns/event-sourcing/read-model.ts' },
  ],
};
