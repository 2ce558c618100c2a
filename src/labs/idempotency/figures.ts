import type { Shown, StoryFigure } from '../../scenario/lab/story-figure';
import {
  afterCrash,
  charges,
  crowd,
  keySlots,
  oneOrder,
  oneRow,
  receipts,
  systemOf,
  twoRows,
} from './figure-parts';

/** The response to the first attempt is on its way from 340 to 410 ms. */
const loseResponse = (row: number): string => `330ms..440ms cut pay${row}->app${row}`;

const slowMotion = { pace: 0.1, toSec: 1.05, stillSec: 1 };
const oneCustomer = { ...slowMotion, system: systemOf(1), inputs: [oneOrder(1), loseResponse(1)] };
const twoCustomers = { ...slowMotion, system: systemOf(1, 2) };

const twoLosses = {
  ...twoCustomers,
  inputs: [oneOrder(1), oneOrder(2), '0s..130ms cut app1->pay1', loseResponse(2)],
};

/** Both services have locked the key at 100 ms. The charge is sent at 160 ms, and made at 270 ms. */
const twoCrashes = {
  ...twoCustomers,
  inputs: [oneOrder(1), oneOrder(2), '140ms..500ms crash pay1', '290ms..500ms crash pay2'],
};
const CRASHES = ['Crash before charge', 'Crash after charge'] as const;

/** The essay comes to locks only after these figures. */
const unlockedKeys = { 'payments.keys': 'memory', 'payments.locks': false };

const bothRight = [charges(1, 1), charges(2, 1), receipts(1, 1), receipts(2, 1)];
const secondTwice = [charges(1, 1), charges(2, 2), receipts(1, 1), receipts(2, 1)];
const some = (metric: string): Shown => ({ metric, stat: 'count', atLeast: 1 });
const none = (metric: string): Shown => ({ metric, stat: 'count', atMost: 0 });

export const figures: readonly StoryFigure[] = [
  {
    id: 'payment',
    alt: 'A customer, a payment service and a ledger. The ledger holds one charge, and the response “paid” is on its way to the customer.',
    system: systemOf(1),
    inputs: [oneOrder(1)],
    knobs: { 'apps.attempts': 1 },
    pace: 0.1,
    toSec: 0.6,
    stillSec: 0.375,
    control: {
      is: 'choice',
      label: 'Network',
      options: [
        { label: 'Works', shows: [charges(1, 1), receipts(1, 1)] },
        {
          label: 'Loses the response',
          inputs: [loseResponse(1)],
          shows: [charges(1, 1), receipts(1, 0), some('app1.unanswered')],
        },
      ],
    },
    parts: [oneRow('no keys', 'One order')],
  },
  {
    id: 'timeout',
    alt: 'Two customers have retried after a timeout. The one whose request was lost is charged once, and the one whose response was lost is charged twice.',
    ...twoLosses,
    control: {
      is: 'choice',
      label: 'After a timeout',
      options: [
        { label: 'Retry', shows: secondTwice },
        {
          label: 'Give up',
          knobs: { 'apps.attempts': 1 },
          shows: [charges(1, 0), charges(2, 1), receipts(1, 0), receipts(2, 0)],
        },
      ],
    },
    parts: [twoRows('no keys', 'Request lost', 'Response lost')],
  },
  {
    id: 'keys',
    alt: 'The same two customers retry with idempotency keys. Each service remembers one key, and each ledger holds one charge.',
    ...twoLosses,
    control: {
      is: 'choice',
      label: 'Idempotency keys',
      options: [
        { label: 'On', knobs: unlockedKeys, shows: [...bothRight, some('pay2.repeats')] },
        { label: 'Off', shows: secondTwice },
      ],
    },
    parts: [twoRows('service keys', 'Request lost', 'Response lost')],
  },
  {
    id: 'new-key',
    alt: 'The service remembers two different keys for one order, and the ledger holds two charges.',
    ...oneCustomer,
    knobs: unlockedKeys,
    control: {
      is: 'choice',
      label: 'A new key for each',
      options: [
        {
          label: 'Attempt',
          knobs: { 'apps.newKeyEachTime': true },
          shows: [charges(1, 2), { metric: 'pay1.keysKept', stat: 'now', atLeast: 2 }],
        },
        { label: 'Order', shows: [charges(1, 1), receipts(1, 1)] },
      ],
    },
    parts: [oneRow('service keys', 'Response lost, then a retry', { cells: keySlots(2) })],
  },
  {
    id: 'double-click',
    alt: 'After a double click, the service remembers one key but the ledger holds two charges.',
    system: systemOf(1),
    inputs: [oneOrder(1)],
    knobs: { 'payments.keys': 'memory', 'apps.doubleRatio': 1 },
    pace: 0.1,
    toSec: 0.55,
    stillSec: 0.385,
    control: {
      is: 'choice',
      label: 'Store the key',
      options: [
        { label: 'After the charge', knobs: { 'payments.locks': false }, shows: [charges(1, 2)] },
        { label: 'On arrival', shows: [charges(1, 1), receipts(1, 1), some('pay1.conflicts')] },
      ],
    },
    parts: [oneRow('service keys', 'A double click')],
  },
  {
    id: 'restart',
    alt: 'A service with keys in memory has lost its key in a crash. It took the retry for a new payment, and the ledger holds two charges.',
    ...oneCustomer,
    inputs: [...oneCustomer.inputs, '420ms..540ms crash pay1'],
    stillSec: 0.795,
    control: {
      is: 'choice',
      label: 'Keep keys',
      options: [
        { label: 'In memory', knobs: { 'payments.keys': 'memory' }, shows: [charges(1, 2)] },
        { label: 'On disk', knobs: { 'payments.keys': 'disk' }, shows: [charges(1, 1), receipts(1, 1)] },
      ],
    },
    parts: [oneRow('service keys', 'Response lost, crash, retry', { lines: afterCrash(0.42) })],
  },
  {
    id: 'in-doubt',
    alt: 'Two services are down, each with a key in progress on its disk. One ledger holds no charge, and the other holds one.',
    ...twoCrashes,
    stillSec: 0.47,
    knobs: { 'payments.keys': 'disk' },
    control: {
      is: 'choice',
      label: 'When in doubt',
      options: [
        { label: 'Charge again', shows: secondTwice },
        {
          label: 'Assume it is paid',
          knobs: { 'payments.doubt': 'done' },
          shows: [charges(1, 0), charges(2, 1), receipts(1, 1), receipts(2, 1)],
        },
      ],
    },
    parts: [twoRows('service keys', ...CRASHES)],
  },
  {
    id: 'transaction',
    alt: 'After the same two crashes, each ledger holds one charge together with its key, and both customers have a receipt.',
    ...twoCrashes,
    control: {
      is: 'choice',
      label: 'Keep keys',
      options: [
        {
          label: 'In the ledger',
          knobs: { 'payments.keys': 'ledger' },
          shows: [...bothRight, some('ledger2.repeatsKeptOut'), none('ledger1.repeatsKeptOut')],
        },
        { label: 'On disk', knobs: { 'payments.keys': 'disk' }, shows: secondTwice },
      ],
    },
    parts: [twoRows('ledger keys', ...CRASHES)],
  },
  {
    id: 'bad-day',
    alt: 'Twelve customers pay through a lossy network and a service that crashes. Without keys, the ledger shows several orders that were charged more than once.',
    system: systemOf(1),
    knobs: {
      'apps.users': 12,
      'apps.thinkTimeMs': 300,
      'apps.thinkShape': 'exponential',
      'apps.doubleRatio': 0.2,
      'apps.backoff': 'fullJitter',
      'apps.baseMs': 200,
      'apps.capMs': 200,
    },
    inputs: ['0s loss app1<->pay1 15%', '800ms..950ms crash pay1', '1900ms..2050ms crash pay1'],
    pace: 0.2,
    toSec: 3,
    stillSec: 2.9,
    control: {
      is: 'choice',
      label: 'Keep keys',
      options: [
        { label: 'Nowhere', shows: [some('ledger1.chargedAgain')] },
        { label: 'Memory', knobs: { 'payments.keys': 'memory' }, shows: [some('ledger1.chargedAgain')] },
        { label: 'Disk', knobs: { 'payments.keys': 'disk' }, shows: [some('ledger1.chargedAgain')] },
        {
          label: 'Ledger',
          knobs: { 'payments.keys': 'ledger' },
          shows: [none('ledger1.chargedAgain'), { metric: 'app1.retries', stat: 'count', atLeast: 10 }],
        },
      ],
    },
    counters: [
      { says: 'orders charged', saysOne: 'order charged', metric: 'ledger1.ordersCharged', stat: 'count' },
      { says: 'retries', saysOne: 'retry', metric: 'app1.retries', stat: 'count', colour: 'warn' },
      {
        says: 'extra charges',
        saysOne: 'extra charge',
        metric: 'ledger1.chargedAgain',
        stat: 'count',
        colour: 'bad',
      },
    ],
    parts: [crowd],
  },
];
