import type { Lab } from '../../../scenario/lab/types';

const ACCOUNTS = ['Ana', 'Ben', 'Cleo'];

export const lab: Lab = {
  scenario: {
    version: 2,
    title: 'Twilio, 18 July 2013',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'customers',
        kind: 'traffic-source',
        at: [0, 120],
        // The customers send in turn.
        params: {
          to: 'billing',
          ratePerSec: 4,
          arrivals: 'even',
          keys: ACCOUNTS.length,
          keyOrder: 'loop',
          writeRatio: 1,
        },
      },
      {
        id: 'billing',
        kind: 'payment-service',
        at: [300, 120],
        params: { ledger: 'cards', balances: 'redis', bills: true, keys: 'none', ledgerTimeoutMs: 300 },
      },
      {
        id: 'redis',
        kind: 'account-ledger',
        at: [620, 0],
        params: {
          prepaidAccounts: ACCOUNTS.length,
          restartsEmpty: true,
          restartsReadOnly: true,
          workers: 1,
          serviceTimeMs: 5,
          serviceShape: 'constant',
        },
      },
      { id: 'cards', kind: 'account-ledger', at: [620, 240] },
    ],
    links: [
      { between: ['customers', 'billing'], latencyMs: 10 },
      { between: ['billing', 'redis'], latencyMs: 5 },
      { between: ['billing', 'cards'], latencyMs: 10 },
    ],
  },
  opening: {
    cards: ['customers', 'billing', 'redis'],
    columns: [1, 1, 1],
    opened: [
      { id: 'customers', shows: ['payment-service:statement'], wide: 0.56, high: 0.6, apart: 165 },
      { id: 'billing', shows: ['recharge'], wide: 0.8, apart: 185 },
      { id: 'redis', shows: ['balances'], wide: 0.66 },
    ],
  },
  names: { keys: ACCOUNTS, words: { use: 'SMS' } },
  knobs: [
    { target: 'billing.bills' },
    { target: 'billing.failsSafe' },
    { target: 'redis.restartsEmpty' },
    { target: 'redis.restartsReadOnly' },
  ],
  charts: [
    {
      id: 'billing',
      title: 'Billing of all three customers',
      unit: '/s',
      top: 6,
      help: 'SMS that are paid from a balance, and charges of customers who had paid enough already.',
      series: [
        { label: 'SMS billed', metric: 'billing.usesBilled', stat: 'rate', colour: 'calm' },
        { label: 'overcharges', metric: 'billing.wrongCharges', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: [],
  invariants: [],
  experiments: [],
  code: [],
};
