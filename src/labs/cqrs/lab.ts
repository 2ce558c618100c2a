import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const models: ScenarioNode[] = (['names', 'followers', 'balances'] as const).map((shows, i) => ({
  id: shows,
  kind: 'read-model',
  group: 'models',
  at: [300, 165 * (i + 1)],
  params: { bus: 'bus', shows, applyTimeMs: 5 },
}));

const REPEATS = models.map(({ id }) => `${id}.repeats`);
const QUERIES = models.map(({ id }) => `${id}.queries`);
const EARLY = models.map(({ id }) => `${id}.early`);

const PRESETS: Lab['presets'] = [
  {
    id: 'naive',
    title: 'Apply every event',
    help: 'Read models without versions: correct only while no event arrives twice or out of order.',
    knobs: { 'models.intake': 'any' },
  },
  {
    id: 'polled',
    title: 'Poll once a second',
    help: 'A bus that polls the store, like a scheduled job. Every change is visible half a second later on average.',
    knobs: { 'bus.pollMs': 1000 },
  },
];

const OUTCOMES: Lab['outcomes'] = [
  {
    id: 'overtaken',
    title: 'An event is out of order',
    help: 'A read model gets an event before an earlier one, and buffers it until the earlier one has arrived.',
    when: { metric: 'balances.early', above: 0 },
  },
  {
    id: 'events-lost',
    title: 'Events are lost',
    help: 'The bus dropped events that no read model had acknowledged.',
    when: { metric: 'bus.lost', above: 0 },
  },
];

export const lab: Lab = {
  invitation: {
    is: 'Writes go to writer. Reads go to three read models, which bus updates a moment later.',
    try: 'Crash bus and see them fall behind.',
  },
  firstBreak: 'crash bus',
  scenario: {
    version: 2,
    title: 'CQRS',
    seed: 11,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'member-client',
        at: [0, 220],
        params: {
          to: 'writer',
          namesFrom: 'names',
          followersFrom: 'followers',
          balancesFrom: 'balances',
          users: 36,
        },
      },
      { id: 'writer', kind: 'aggregate-service', at: [300, 0], params: { store: 'store' } },
      { id: 'store', kind: 'event-store', at: [600, 0], params: { pastStreams: 12, pastEvents: 2 } },
      { id: 'bus', kind: 'event-bus', at: [600, 300], params: { store: 'store', batch: 25 } },
      ...models,
    ],
    links: [
      { between: ['users', 'writer'], latencyMs: 60 },
      { between: ['writer', 'store'], latencyMs: 40 },
      { between: ['store', 'bus'], latencyMs: 40 },
      ...models.map(({ id }) => ({ between: ['bus', id] as const, latencyMs: 40 })),
      ...models.map(({ id }) => ({ between: ['users', id] as const, latencyMs: 60 })),
    ],
  },
  network: {
    spans: [
      ['users', 'writer', 'user'],
      ['users', 'models', 'user'],
      ['writer', 'store', 'zone'],
      ['store', 'bus', 'zone'],
      ['bus', 'models', 'zone'],
    ],
    // Users pause for the 220 ms that a mean action no longer travels, so they offer the same load.
    knobs: { 'users.thinkTimeMs': 1720 },
  },
  knobs: [
    { target: 'users.ownReads', section: 'Users' },
    { target: 'users.users', range: [0, 500], section: 'Users' },
    { target: 'users.thinkTimeMs', range: [0, 10_000], section: 'Users' },
    { target: 'users.readRatio', section: 'Users' },
    { target: 'users.accounts', range: [1, 12], section: 'Users' },
    { target: 'models.saveTimeMs', title: 'Save time, all models', range: [0, 2000], section: 'Read models' },
    { target: 'names.saveTimeMs', title: 'Save time: names', range: [0, 2000], section: 'Read models' },
    {
      target: 'followers.saveTimeMs',
      title: 'Save time: followers',
      range: [0, 2000],
      section: 'Read models',
    },
    {
      target: 'balances.saveTimeMs',
      title: 'Save time: balances',
      range: [0, 2000],
      section: 'Read models',
    },
    { target: 'models.applyTimeMs', range: [0, 500], section: 'Read models' },
    { target: 'models.keepsOld', section: 'Read models' },
    { target: 'models.intake', section: 'Deliberate bugs' },
    { target: 'models.acknowledgesFirst', section: 'Deliberate bugs' },
    { target: 'models.ignoresVersion', section: 'Deliberate bugs' },
    { target: 'bus.pollMs', range: [0, 10_000], section: 'Event bus' },
    { target: 'bus.delivery', section: 'Event bus' },
    { target: 'bus.ackTimeoutMs', range: [50, 10_000], section: 'Event bus' },
    { target: 'bus.batch', range: [1, 1000], section: 'Event bus' },
    { target: 'bus.window', range: [1, 100], section: 'Event bus' },
    { target: 'writer.decideTimeMs', range: [0, 200], section: 'Write side' },
    { target: 'store.appendTimeMs', range: [0, 500], section: 'Write side' },
    { target: 'store.serviceTimeMs', range: [0, 500], section: 'Write side' },
    { target: 'store.pastEvents', range: [0, 2000], section: 'Write side' },
  ],
  charts: [
    {
      id: 'lag',
      title: 'Read model lag',
      unit: 'ms',
      help: 'Median time from when an event is stored until a read model has saved it.',
      scale: 'log',
      series: [
        { label: 'names', metric: 'names.lagMs', stat: 'p50', colour: 'calm' },
        { label: 'followers', metric: 'followers.lagMs', stat: 'p50', colour: 'good' },
        { label: 'balances', metric: 'balances.lagMs', stat: 'p50', colour: 'warn' },
      ],
    },
    {
      id: 'own-changes',
      title: 'Stale reads',
      unit: '',
      help: 'Fraction of the reads that lack the reader’s own last change, or any earlier change.',
      top: 1,
      series: [
        {
          label: 'own writes',
          metric: 'users.ownMissing',
          over: 'users.ownReads',
          stat: 'ratio',
          colour: 'warn',
        },
        {
          label: 'any writes',
          metric: 'users.oldLooks',
          over: 'users.looks',
          stat: 'ratio',
          colour: 'muted',
        },
      ],
    },
    {
      id: 'owed',
      title: 'Unacknowledged events',
      unit: '',
      help: 'Events that subscribers have not acknowledged: in flight, or queued on the bus.',
      series: [
        { label: 'in flight', metric: 'bus.inFlight', stat: 'mean', colour: 'calm' },
        { label: 'queued', metric: 'bus.waiting', stat: 'mean', colour: 'warn' },
      ],
    },
    {
      id: 'traffic',
      title: 'Commands and reads',
      unit: '/s',
      help: 'Commands that the write side accepted, and reads that the read models served.',
      series: [
        { label: 'writes', metric: 'users.accepted', stat: 'rate', colour: 'calm' },
        { label: 'reads', metric: QUERIES, stat: 'rate', colour: 'muted' },
      ],
    },
    {
      id: 'disorder',
      title: 'Out of order or duplicate',
      unit: '/s',
      help: 'Events that a read model already had, and events that it buffered until earlier ones arrived.',
      series: [
        { label: 'duplicate', metric: REPEATS, stat: 'rate', colour: 'muted' },
        { label: 'out of order', metric: EARLY, stat: 'rate', colour: 'warn' },
      ],
    },
  ],
  mainKnobs: ['users.ownReads', 'bus.pollMs', 'bus.delivery', 'models.intake'],
  opening: {
    cards: ['users', 'writer', 'store', 'balances', 'bus'],
    columns: [1, 3, 1],
    opened: [
      { id: 'users', wide: 0.36 },
      { id: 'writer', shows: ['change'], high: 0.56, isSpare: true },
      { id: 'store' },
      { id: 'balances', high: 1.7 },
      { id: 'bus', wide: 0.2, isSpare: true },
    ],
  },
  views: ['event-stream', 'space-time'],
  invariants: ['read-models-match-log', 'no-event-disappears', 'version-asked-is-read'],
  presets: PRESETS,
  outcomes: OUTCOMES,
  experiments,
  code: [
    { title: 'Read model', file: 'patterns/cqrs/read-model.ts', functions: ['query', 'project'] },
    { title: 'Subscription', file: 'patterns/cqrs/subscription.ts' },
    { title: 'Write side', file: 'patterns/event-sourcing/account.ts', functions: ['rehydrate', 'replay'] },
  ],
};
