import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const subscriber = (id: string, row: number, params: ScenarioNode['params']): ScenarioNode => ({
  id,
  kind: 'subscriber',
  group: 'subscribers',
  at: [680, row * 160],
  params: { broker: 'broker', ...params },
});

const subscribers = [
  subscriber('mail', 0, { subscription: 'durable' }),
  subscriber('stock', 1, { subscription: 'durable', subject: 1 }),
  subscriber('screen', 2, { subscription: 'ephemeral' }),
  subscriber('phone', 3, { subscription: 'resuming' }),
];

export const lab: Lab = {
  invitation: {
    is: 'shops publish 12 msg/s, and broker fans them out to the subscribers.',
    try: 'Crash screen and see what becomes of its messages.',
  },
  scenario: {
    version: 2,
    title: 'Publish and subscribe',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'shops',
        kind: 'traffic-source',
        at: [0, 240],
        params: { to: 'broker', ratePerSec: 12, keys: 4, keySkew: 0, writeRatio: 1, timeoutMs: 2000 },
      },
      { id: 'broker', kind: 'broker', at: [330, 240] },
      ...subscribers,
    ],
    links: [
      { between: ['shops', 'broker'], latencyMs: 100 },
      ...subscribers.map(({ id }) => ({ between: ['broker', id] as const, latencyMs: 120 })),
    ],
  },
  network: {
    spans: [
      ['shops', 'broker', 'zone'],
      ['broker', 'subscribers', 'zone'],
    ],
  },
  knobs: [
    { target: 'broker.overflow', section: 'Broker' },
    { target: 'broker.buffer', range: [0, 1000], section: 'Broker' },
    { target: 'broker.window', range: [1, 100], section: 'Broker' },
    { target: 'broker.history', range: [0, 10_000], section: 'Broker' },
    { target: 'broker.sessionMs', range: [500, 20_000], section: 'Broker' },
    { target: 'broker.answerMs', range: [100, 20_000], section: 'Broker' },
    { target: 'broker.filtersHere', section: 'Broker' },
    { target: 'broker.doneWhenSent', section: 'Broker' },
    { target: 'broker.waitsForAll', section: 'Broker' },
    { target: 'screen.subscription', title: 'Screen', section: 'Subscriptions' },
    { target: 'phone.subscription', title: 'Phone', section: 'Subscriptions' },
    { target: 'mail.subscription', title: 'Mail', section: 'Subscriptions' },
    { target: 'stock.subject', title: 'Subject of stock', range: [0, 4], section: 'Subscriptions' },
    { target: 'subscribers.serviceTimeMs', range: [1, 2000], section: 'Subscriptions' },
    { target: 'shops.ratePerSec', range: [0, 200], section: 'Traffic' },
    { target: 'shops.keys', title: 'Subjects', range: [1, 20], section: 'Traffic' },
  ],
  presets: [
    {
      id: 'redis',
      title: 'Redis Pub/Sub',
      help: 'All subscriptions are ephemeral, and subscribers that are too slow are disconnected.',
      knobs: {
        'mail.subscription': 'ephemeral',
        'stock.subscription': 'ephemeral',
        'phone.subscription': 'ephemeral',
        'broker.overflow': 'disconnect',
      },
    },
    {
      id: 'live-queries',
      title: 'Clients that resume',
      help: 'Every client names the last message that it has seen, as with server-sent events.',
      knobs: {
        'mail.subscription': 'resuming',
        'stock.subscription': 'resuming',
        'screen.subscription': 'resuming',
      },
    },
    {
      id: 'all-durable',
      title: 'All subscriptions durable',
      help: 'The broker keeps every message until it is acknowledged, as Google Pub/Sub does for 7 days.',
      knobs: { 'screen.subscription': 'durable', 'phone.subscription': 'durable' },
    },
  ],
  successes: 'messages published',
  charts: [
    {
      id: 'missed',
      title: 'Missed messages',
      unit: '',
      help: 'Messages that a subscriber never got. It detects them by a gap in the sequence numbers.',
      series: [
        { label: 'screen', metric: 'screen.missed', stat: 'count', colour: 'bad' },
        { label: 'phone', metric: 'phone.missed', stat: 'count', colour: 'warn' },
        { label: 'mail', metric: 'mail.missed', stat: 'count', colour: 'calm' },
        { label: 'stock', metric: 'stock.missed', stat: 'count', colour: 'muted' },
      ],
    },
    {
      id: 'got',
      title: 'Processed messages',
      unit: '/s',
      help: 'Messages published, and messages processed by each subscriber.',
      series: [
        { label: 'published', metric: 'broker.published', stat: 'rate', colour: 'muted' },
        { label: 'screen', metric: 'screen.got', stat: 'rate', colour: 'bad' },
        { label: 'phone', metric: 'phone.got', stat: 'rate', colour: 'warn' },
        { label: 'mail', metric: 'mail.got', stat: 'rate', colour: 'calm' },
        { label: 'stock', metric: 'stock.got', stat: 'rate', colour: 'good' },
      ],
    },
    {
      id: 'age',
      title: 'End-to-end latency',
      unit: 'ms',
      help: 'Median time from the publication of a message until a subscriber has processed it.',
      scale: 'log',
      series: [
        { label: 'screen', metric: 'screen.ageMs', stat: 'p50', colour: 'bad' },
        { label: 'phone', metric: 'phone.ageMs', stat: 'p50', colour: 'warn' },
        { label: 'mail', metric: 'mail.ageMs', stat: 'p50', colour: 'calm' },
        { label: 'stock', metric: 'stock.ageMs', stat: 'p50', colour: 'muted' },
      ],
    },
    {
      id: 'copies',
      title: 'Deliveries',
      unit: '/s',
      help: 'Messages sent to subscribers, acknowledged by them, and lost.',
      series: [
        { label: 'sent', metric: 'broker.pushed', stat: 'rate', colour: 'muted' },
        { label: 'delivered', metric: 'broker.delivered', stat: 'rate', colour: 'good' },
        { label: 'lost', metric: 'broker.lost', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'waiting',
      title: 'Broker backlog',
      unit: '',
      help: 'Messages queued for delivery, summed over all subscriptions.',
      series: [{ label: 'queued', metric: 'broker.waiting', stat: 'mean', colour: 'warn' }],
    },
  ],
  waits: { title: 'until on screen', of: ['screen'] },
  mainKnobs: ['screen.subscription', 'broker.overflow', 'broker.buffer', 'broker.window'],
  opening: {
    cards: ['shops', 'mail', 'broker', 'screen'],
    columns: [1, 3],
    opened: [{ id: 'mail' }, { id: 'broker', high: 1.55 }, { id: 'screen' }],
  },
  views: ['space-time'],
  invariants: ['durable-misses-nothing', 'nobody-waits-for-others', 'copies-conserved'],
  outcomes: [
    {
      id: 'screen-misses',
      title: 'The screen misses a message',
      help: 'An ephemeral subscriber detects a gap in the sequence numbers.',
      when: { metric: 'screen.missed', above: 0 },
    },
    {
      id: 'phone-gap',
      title: 'A resuming client has a gap',
      help: 'The phone reconnects, and the messages that it missed are no longer in the history.',
      when: { metric: 'phone.missed', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'A subscription',
      file: 'patterns/pub-sub/subscription.ts',
      functions: ['offer', 'disconnect', 'reconnect'],
    },
    { title: 'The topic', file: 'patterns/pub-sub/topic.ts' },
  ],
};
