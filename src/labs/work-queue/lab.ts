import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

/** Six consumers, of which three are present at the start. */
const consumers: ScenarioNode[] = [1, 2, 3, 4, 5, 6].map((i) => ({
  id: `c${i}`,
  kind: 'consumer',
  group: 'consumers',
  present: i <= 3,
  at: [620, (i - 1) * 168],
  params: { queue: 'queue', ledger: 'ledger', workers: 4, serviceTimeMs: 150 },
}));

export const lab: Lab = {
  invitation: {
    is: 'queue hands 20 msg/s to three consumers, which record them in ledger.',
    try: 'Crash ledger and see where the messages go.',
  },
  firstBreak: 'crash ledger',
  opening: {
    cards: ['producers', 'queue', 'consumers'],
    columns: [1, 1, 1],
    opened: [
      { id: 'queue', wide: 0.55, apart: 200 },
      { id: 'consumers', isSpare: true },
    ],
  },
  scenario: {
    version: 2,
    title: 'Work queue',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'producers',
        kind: 'traffic-source',
        at: [0, 168],
        params: { to: 'queue', ratePerSec: 20, keys: 12, keySkew: 0, writeRatio: 1, timeoutMs: 2000 },
      },
      {
        id: 'queue',
        kind: 'queue',
        at: [300, 168],
        params: { consumers: 'consumers', visibilityTimeoutMs: 4000, capacity: 1000 },
      },
      {
        id: 'autoscaler',
        kind: 'autoscaler',
        at: [300, 504],
        params: { rule: 'backlog', queue: 'queue', group: 'consumers', min: 3, extra: 3, backlogEach: 15 },
      },
      ...consumers,
      {
        id: 'ledger',
        kind: 'ledger',
        at: [940, 168],
        params: { workers: 4, serviceTimeMs: 5, serviceShape: 'constant' },
      },
    ],
    links: [
      { between: ['producers', 'queue'], latencyMs: 60 },
      { between: ['autoscaler', 'queue'], latencyMs: 40 },
      ...consumers.flatMap(({ id }) => [
        { between: ['queue', id] as const, latencyMs: 60 },
        { between: [id, 'ledger'] as const, latencyMs: 40 },
      ]),
    ],
  },
  network: {
    spans: [
      ['producers', 'queue', 'zone'],
      ['autoscaler', 'queue', 'zone'],
      ['queue', 'consumers', 'zone'],
      ['consumers', 'ledger', 'zone'],
    ],
  },
  knobs: [
    { target: 'queue.delivery', section: 'Queue' },
    { target: 'queue.visibilityTimeoutMs', range: [100, 60_000], section: 'Queue' },
    { target: 'queue.deadLetters', section: 'Queue' },
    { target: 'queue.maxAttempts', range: [1, 20], section: 'Queue' },
    { target: 'queue.backoffMs', range: [0, 20_000], section: 'Queue' },
    { target: 'queue.order', section: 'Queue' },
    { target: 'queue.handsOutAhead', section: 'Queue' },
    { target: 'queue.everyoneGets', section: 'Queue' },
    { target: 'queue.memoryOnly', section: 'Queue' },
    { target: 'queue.storeTimeMs', range: [0, 1000], section: 'Queue' },
    { target: 'queue.capacity', range: [1, 100_000], section: 'Queue' },
    { target: 'consumers.idempotent', section: 'Consumers' },
    { target: 'consumers.workers', range: [1, 32], section: 'Consumers' },
    { target: 'consumers.prefetch', range: [0, 100], section: 'Consumers' },
    { target: 'consumers.serviceTimeMs', range: [1, 10_000], section: 'Consumers' },
    { target: 'consumers.serviceShape', section: 'Consumers' },
    { target: 'consumers.failureRatio', section: 'Consumers' },
    { target: 'consumers.poisonRatio', section: 'Consumers' },
    { target: 'consumers.poisonDoes', section: 'Consumers' },
    { target: 'consumers.startMs', range: [0, 60_000], section: 'Consumers' },
    { target: 'consumers.present', title: 'Consumers', section: 'Autoscaling' },
    { target: 'autoscaler.on', section: 'Autoscaling' },
    { target: 'autoscaler.min', range: [1, 6], section: 'Autoscaling' },
    { target: 'autoscaler.extra', range: [0, 5], section: 'Autoscaling' },
    { target: 'autoscaler.backlogEach', range: [1, 1000], section: 'Autoscaling' },
    { target: 'autoscaler.bootMs', range: [0, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.coolDownMs', range: [0, 60_000], section: 'Autoscaling' },
    { target: 'autoscaler.addWaitMs', range: [-1, 60_000], section: 'Autoscaling' },
    { target: 'producers.ratePerSec', range: [0, 200], section: 'Traffic' },
    { target: 'producers.shape', section: 'Traffic' },
    { target: 'producers.keys', title: 'Message groups', range: [1, 1000], section: 'Traffic' },
  ],
  presets: [
    {
      id: 'sqs',
      title: 'Amazon SQS, standard',
      help: 'Messages are hidden for 30 s and dead-lettered after 10 receives. A consumer that fails sets the timeout to 0. There is no ordering.',
      knobs: {
        'queue.visibilityTimeoutMs': 30_000,
        'queue.backoffMs': 0,
        'queue.deadLetters': true,
        'queue.maxAttempts': 10,
      },
    },
    {
      id: 'sqs-fifo',
      title: 'Amazon SQS, FIFO',
      help: 'The same with message groups: the next message of a group waits until the previous one is done.',
      knobs: {
        'queue.visibilityTimeoutMs': 30_000,
        'queue.backoffMs': 0,
        'queue.deadLetters': true,
        'queue.maxAttempts': 10,
        'queue.order': 'groups',
      },
    },
    {
      id: 'auto-ack',
      title: 'Automatic acknowledgement',
      help: 'As RabbitMQ with autoAck: the queue deletes a message when it sends it, and consumers get more messages than they can handle.',
      knobs: { 'queue.delivery': 'atMostOnce', 'consumers.prefetch': 20 },
    },
  ],
  successes: 'jobs accepted',
  charts: [
    {
      id: 'where',
      title: 'Messages',
      unit: '',
      help: 'Messages that are queued, in flight, in backoff before a retry, or in the dead-letter queue (DLQ).',
      series: [
        { label: 'queued', metric: 'queue.waiting', stat: 'mean', colour: 'calm' },
        { label: 'in flight', metric: 'queue.inFlight', stat: 'mean', colour: 'muted' },
        { label: 'in backoff', metric: 'queue.postponed', stat: 'mean', colour: 'warn' },
        { label: 'in DLQ', metric: 'queue.dead', stat: 'last', colour: 'bad' },
      ],
    },
    {
      id: 'flow',
      title: 'Message rates',
      unit: '/s',
      help: 'Messages acknowledged to producers, messages processed, and messages redelivered.',
      series: [
        { label: 'accepted', metric: 'queue.accepted', stat: 'rate', colour: 'muted' },
        { label: 'processed', metric: 'queue.done', stat: 'rate', colour: 'good' },
        { label: 'redelivered', metric: 'queue.redeliveries', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'effects',
      title: 'Duplicates and losses',
      unit: '',
      help: 'Per second: messages applied twice, duplicates that the ledger ignored, and messages lost.',
      series: [
        { label: 'duplicate', metric: 'ledger.duplicateEffects', stat: 'rate', colour: 'bad' },
        { label: 'ignored', metric: 'ledger.repeatsKeptOut', stat: 'rate', colour: 'good' },
        { label: 'lost', metric: 'queue.losses', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'time-to-done',
      title: 'End-to-end latency',
      unit: 'ms',
      help: 'Time from when the queue accepts a message until a consumer acknowledges it.',
      scale: 'log',
      series: [
        { label: 'p50', metric: 'queue.timeToDoneMs', stat: 'p50', colour: 'calm' },
        { label: 'p99', metric: 'queue.timeToDoneMs', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'consumers',
      title: 'Consumers',
      unit: '',
      help: 'Number of consumers that the autoscaler sees.',
      series: [{ label: 'present', metric: 'autoscaler.consumers', stat: 'last', colour: 'calm' }],
    },
  ],
  waits: { title: 'until processed', of: ['queue'] },
  mainKnobs: ['producers.ratePerSec', 'queue.maxAttempts', 'consumers.failureRatio', 'autoscaler.on'],
  views: ['space-time'],
  invariants: ['messages-conserved', 'one-holder', 'effects-once', 'groups-in-order'],
  outcomes: [
    {
      id: 'message-dies',
      title: 'A dead-lettered message',
      help: 'A message has used up all its attempts and is in the dead-letter queue.',
      when: { metric: 'queue.deaths', above: 0 },
      needs: { 'queue.deadLetters': true },
    },
    {
      id: 'done-late',
      title: 'Acknowledged after its timeout',
      help: 'A consumer acknowledges a message that has already returned to the queue.',
      when: { metric: 'queue.lateAnswers', above: 0 },
    },
    {
      id: 'effect-twice',
      title: 'A duplicate side effect',
      help:
        'A message is processed twice and its side effect is applied twice. This needs consumers that are not ' +
        'idempotent.',
      when: { metric: 'ledger.duplicateEffects', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'The queue',
      file: 'patterns/work-queue/queue.ts',
      functions: ['requeue', 'deliver', 'onAck', 'nextDeliverable'],
    },
    { title: 'Rules', file: 'patterns/work-queue/rules.ts' },
    { title: 'Autoscaling', file: 'patterns/autoscaling/backlog.ts' },
  ],
};
