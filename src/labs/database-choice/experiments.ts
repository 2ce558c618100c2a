import type { Experiment } from '../../scenario/types';

const ALL_ATOMIC = { 'key-value.transactions': true, 'wide-column.transactions': true };

export const experiments: readonly Experiment[] = [
  {
    id: 'crash-between-writes',
    title: 'A crash between two writes',
    expect:
      'While a shard is down, the two databases without transactions lose money. With transactions in all four, no coin is lost.',
    inputs: ['4s..10s crash shard2'],
    beside: { title: 'transactions everywhere', knobs: ALL_ATOMIC },
    untilSec: 15,
    nodes: ['shard2', 'key-value', 'wide-column'],
  },
  {
    id: 'multi-get',
    title: 'One round trip, two, or twenty-one',
    expect:
      'With multi-get the key-value store finds friends of friends more than five times as fast as key by key. A join is faster still.',
    knobs: { 'key-value.multiGet': true },
    beside: { title: 'key by key', knobs: { 'key-value.multiGet': false } },
    untilSec: 15,
    nodes: ['key-value'],
  },
  {
    id: 'no-shard-key',
    title: 'A query without the shard key',
    expect:
      'When orders are sharded by their number, every query for a customer’s orders waits for the one slow shard. Sharded by customer, most do not.',
    knobs: { 'document.ordersBy': 'order' },
    inputs: ['2s slow shard2 10'],
    beside: { title: 'sharded by customer', knobs: { 'document.ordersBy': 'customer' } },
    untilSec: 40,
    pace: 2,
    nodes: ['document', 'shard2'],
  },
  {
    id: 'unused-transactions',
    title: 'A transaction that nobody uses',
    expect: 'The relational database loses money too when the app sends it two single writes.',
    knobs: { 'relational.transactions': false },
    inputs: ['4s..10s crash shard2'],
    untilSec: 15,
    nodes: ['relational'],
  },
];
