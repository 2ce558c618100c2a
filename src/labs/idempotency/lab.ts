import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

function payments(id: string, at: ScenarioNode['at'], present: boolean): ScenarioNode {
  return { id, kind: 'payment-service', group: 'payments', present, at, params: { ledger: 'ledger' } };
}

/** Messages between clients and services can get lost, both requests and answers. */
function overTheInternet(service: string): ScenarioLink {
  return { between: ['clients', service], latencyMs: 70, lossRatio: 0.05 };
}

export const lab: Lab = {
  invitation: {
    is: 'Twenty clients pay. On a timeout they retry, with the same key for the same order.',
    try: 'Lose the responses and see whether anybody pays twice.',
  },
  firstBreak: 'cut pay1->clients',
  opening: {
    cards: ['clients', 'payments', 'ledger'],
    opened: [{ id: 'clients', wide: 0.72, apart: 250 }, { id: 'payments' }, { id: 'ledger' }],
  },
  scenario: {
    version: 2,
    title: 'Idempotency',
    seed: 7,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'order-client', at: [0, 0], params: { to: 'payments' } },
      payments('pay1', [400, 0], true),
      payments('pay2', [400, 200], false),
      { id: 'ledger', kind: 'account-ledger', at: [740, -11], params: { keyTimeMs: 10 } },
    ],
    links: [
      overTheInternet('pay1'),
      overTheInternet('pay2'),
      { between: ['pay1', 'ledger'], latencyMs: 40 },
      { between: ['pay2', 'ledger'], latencyMs: 40 },
    ],
  },
  network: {
    spans: [
      ['clients', 'payments', 'user'],
      ['payments', 'ledger', 'zone'],
    ],
    // Customers pause for the 220 ms that their payments no longer travel, so they offer the same load.
    knobs: { 'clients.thinkTimeMs': 1020 },
  },
  knobs: [
    { target: 'payments.keys', section: 'Keys' },
    { target: 'payments.locks', section: 'Keys' },
    { target: 'payments.doubt', section: 'Keys' },
    { target: 'payments.compares', section: 'Keys' },
    { target: 'payments.ttlSec', range: [1, 86_400], section: 'Keys' },
    { target: 'payments.refusesRepeats', section: 'Keys' },
    { target: 'clients.timeoutMs', range: [50, 60_000], section: 'Retries' },
    { target: 'clients.attempts', range: [1, 50], section: 'Retries' },
    { target: 'clients.backoff', section: 'Retries' },
    { target: 'clients.baseMs', range: [1, 5000], section: 'Retries' },
    { target: 'clients.capMs', range: [1, 30_000], section: 'Retries' },
    { target: 'clients.newKeyEachTime', section: 'Client bugs' },
    { target: 'clients.keyBits', range: [1, 128], section: 'Client bugs' },
    { target: 'clients.doubleRatio', section: 'Client bugs' },
    { target: 'clients.changeRatio', section: 'Client bugs' },
    { target: 'links.lossRatio', range: [0, 1], section: 'Traffic' },
    { target: 'clients.users', range: [1, 200], section: 'Traffic' },
    { target: 'clients.thinkTimeMs', range: [0, 10_000], section: 'Traffic' },
    {
      target: 'ledger.serviceTimeMs',
      title: 'Ledger service time',
      range: [0, 1000],
      section: 'Timing',
    },
    { target: 'ledger.keyTimeMs', title: 'Ledger key time', range: [0, 1000], section: 'Timing' },
    { target: 'payments.checkTimeMs', range: [0, 1000], section: 'Timing' },
    { target: 'payments.diskTimeMs', range: [0, 1000], section: 'Timing' },
    { target: 'payments.ledgerTimeoutMs', range: [50, 10_000], section: 'Timing' },
  ],
  presets: [
    {
      id: 'mark-first',
      title: 'Store the key before the payment',
      help: 'The key is stored before the payment is made. Every later request with this key counts as paid.',
      knobs: { 'payments.keys': 'disk', 'payments.doubt': 'done', 'payments.compares': false },
    },
    {
      id: 'powertools',
      title: 'AWS Lambda Powertools',
      help: 'Keys in a separate table for an hour. They are locked while a request is in progress, and deleted when the result is unknown.',
      knobs: {
        'payments.keys': 'disk',
        'payments.doubt': 'again',
        'payments.compares': false,
        'payments.ttlSec': 3600,
      },
    },
    {
      id: 'impatient',
      title: 'Impatient clients',
      help: 'Clients retry before a response can arrive, so the retry overlaps their first attempt.',
      knobs: { 'clients.timeoutMs': 150 },
    },
  ],
  charts: [
    {
      id: 'charges',
      title: 'Charges',
      unit: '/s',
      help: 'First charges of orders, and duplicate charges of the same orders.',
      series: [
        { label: 'first', metric: 'ledger.ordersCharged', stat: 'rate', colour: 'good' },
        { label: 'duplicate', metric: 'ledger.chargedAgain', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'attempts',
      title: 'Attempts',
      unit: '/s',
      help: 'Client attempts that timed out, and retries.',
      series: [
        { label: 'timed out', metric: 'clients.unanswered', stat: 'rate', colour: 'warn' },
        { label: 'retries', metric: 'clients.retries', stat: 'rate', colour: 'calm' },
      ],
    },
    {
      id: 'repeats',
      title: 'Duplicates',
      unit: '/s',
      help: 'Responses to payments with a known key: the stored response again, retry later (409), or rejected (422).',
      series: [
        { label: 'replayed', metric: ['pay1.repeats', 'pay2.repeats'], stat: 'rate', colour: 'good' },
        {
          label: 'retry later, 409',
          metric: ['pay1.conflicts', 'pay2.conflicts'],
          stat: 'rate',
          colour: 'warn',
        },
        {
          label: 'rejected, 422',
          metric: ['pay1.mismatches', 'pay2.mismatches'],
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'keys',
      title: 'Keys stored',
      unit: 'keys',
      help: 'Keys that the ledger and the services store. When the ledger stores the keys, services have only those of requests in progress.',
      series: [
        { label: 'ledger', metric: 'ledger.keysKept', stat: 'last', colour: 'calm' },
        { label: 'services', metric: ['pay1.keysKept', 'pay2.keysKept'], stat: 'last', colour: 'muted' },
      ],
    },
  ],
  mainKnobs: ['payments.keys', 'payments.locks', 'payments.doubt', 'payments.compares'],
  views: ['statechart', 'space-time'],
  invariants: ['charged-once', 'receipts-booked', 'repeats-answered-alike'],
  outcomes: [
    {
      id: 'meets-itself',
      title: 'A retry overlaps the first attempt',
      help: 'A duplicate arrives while the first request is still in progress, and is told to retry later.',
      when: { metric: 'pay1.conflicts', above: 0 },
      needs: { 'payments.keys': ['memory', 'disk', 'ledger'] },
    },
    {
      id: 'gives-up',
      title: 'A payment times out on every attempt',
      help: 'All attempts at a payment time out, so the client does not know whether the order is paid.',
      when: { metric: 'requests.timedOut', above: 0 },
    },
  ],
  experiments,
  code: [
    { title: 'Ledger', file: 'nodes/payments/account-ledger/index.ts', functions: ['chargeOnce'] },
    { title: 'Key store', file: 'patterns/idempotency/keys.ts', functions: ['checkKey', 'saveResponse'] },
    { title: 'Key lifecycle', file: 'patterns/idempotency/machine.ts' },
    { title: 'Random keys', file: 'patterns/idempotency/random-keys.ts' },
  ],
};
