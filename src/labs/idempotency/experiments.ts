import type { Experiment } from '../../scenario/lab/types';
import { inDatabase, inMemory, NO_KEYS, onDisk } from './variants';

/** No new orders, so that all orders in progress can be completed. */
function quiet(fromSec: number, untilSec: number): string {
  return `${fromSec}s..${untilSec}s spike clients 0x`;
}

export const experiments: readonly Experiment[] = [
  {
    id: 'lost-answers',
    title: 'Lost responses',
    expect:
      'The client retries when a response is lost, so without keys each lost response causes one duplicate charge. With keys in the ledger there is none.',
    knobs: NO_KEYS,
    inputs: ['3s..13s loss pay1->clients 25%', quiet(15, 24)],
    beside: { title: 'keys in the ledger', knobs: inDatabase.knobs },
    untilSec: 24,
    nodes: ['clients', 'ledger'],
  },
  {
    id: 'restart',
    title: 'The service restarts',
    expect:
      'With keys in memory the service recognises every retry until it restarts. Then it charges every order again whose client is still retrying. Keys on disk survive the restart.',
    knobs: inMemory.knobs,
    inputs: ['5s..8s cut pay1->clients', '8s..9s crash pay1', quiet(15, 24)],
    beside: { title: 'keys on disk', knobs: onDisk.knobs },
    untilSec: 24,
    nodes: ['pay1'],
  },
  {
    id: 'between',
    title: 'A crash between charge and key',
    expect:
      'The service stores keys on its own disk. When it crashes between the charge and the key, it charges ' +
      'again. With keys in the transaction of the ledger the same crashes cause no duplicate charge.',
    knobs: { ...onDisk.knobs, 'payments.diskTimeMs': 60 },
    inputs: ['5s..5.5s crash pay1', '11s..11.5s crash pay1', quiet(15, 24)],
    beside: { title: 'keys in the ledger', knobs: inDatabase.knobs },
    untilSec: 24,
    nodes: ['pay1', 'ledger'],
  },
  {
    id: 'doubt',
    title: 'Is the order paid?',
    expect:
      'The ledger does not respond. When the service counts in-doubt payments as paid, orders are shipped that were never charged. When it charges again, some orders are charged twice.',
    knobs: { ...onDisk.knobs, 'payments.doubt': 'done' },
    inputs: ['4s..12s loss pay1<->ledger 20%', quiet(15, 24)],
    beside: { title: 'charge again', knobs: { 'payments.doubt': 'again' } },
    untilSec: 24,
    nodes: ['pay1', 'ledger'],
  },
  {
    id: 'double-click',
    title: 'A double click',
    expect:
      'Two requests arrive with the same key. Without a lock neither finds the key, and both are charged. With a lock the second is told to retry later, and no order is charged twice.',
    knobs: { ...inMemory.knobs, 'payments.locks': false, 'clients.doubleRatio': 0.5 },
    beside: { title: 'with a lock', knobs: { 'payments.locks': true } },
    untilSec: 15,
    nodes: ['clients', 'pay1'],
  },
  {
    id: 'changed-basket',
    title: 'The same key with another basket',
    expect:
      'A client sends a larger basket with a used key. Without a fingerprint it gets a receipt, but the ledger has the old amount. With a fingerprint the request is rejected.',
    knobs: { 'payments.compares': false, 'clients.changeRatio': 1 },
    inputs: ['3s..10s loss pay1->clients 25%'],
    beside: { title: 'with a fingerprint', knobs: { 'payments.compares': true } },
    untilSec: 15,
    nodes: ['clients', 'ledger'],
  },
  {
    id: 'forgotten',
    title: 'Keys that expire too soon',
    expect:
      'Responses are missing for six seconds, but keys are kept for two. Clients that still retry are charged again and again. When keys are kept for a day, no order is charged twice.',
    knobs: { 'payments.ttlSec': 2 },
    inputs: ['4s..10s cut pay1->clients', quiet(12, 20)],
    beside: { title: 'kept for a day', knobs: { 'payments.ttlSec': 86_400 } },
    untilSec: 20,
    nodes: ['pay1', 'ledger'],
  },
  {
    id: 'short-keys',
    title: 'Keys that are too short',
    expect:
      'With keys of 12 bits some orders get the key of another order and are rejected, although there are ten times as many keys as orders. With 122 bits that never happens.',
    knobs: { 'clients.keyBits': 12 },
    beside: { title: '122 bits', knobs: { 'clients.keyBits': 122 } },
    untilSec: 24,
    nodes: ['clients'],
  },
  {
    id: 'new-key',
    title: 'A new key for every attempt',
    expect:
      'The client uses a new key for every attempt. Each lost response then causes one more charge, as without keys. With one key per order there is none.',
    knobs: { 'clients.newKeyEachTime': true },
    inputs: ['3s..13s loss pay1->clients 25%', quiet(15, 24)],
    beside: { title: 'one key per order', knobs: { 'clients.newKeyEachTime': false } },
    untilSec: 24,
    nodes: ['clients'],
  },
  {
    id: 'duplicate',
    title: 'Retries rejected as duplicates',
    expect:
      'Retries are rejected as duplicates. Customers whose response was lost have paid, but are told that the payment failed. When a retry gets the stored response, they get their receipt.',
    knobs: { 'payments.refusesRepeats': true },
    inputs: ['3s..10s loss pay1->clients 25%'],
    beside: { title: 'the stored response', knobs: { 'payments.refusesRepeats': false } },
    untilSec: 15,
    nodes: ['pay1'],
  },
  {
    id: 'second-instance',
    title: 'A second instance',
    expect:
      'With keys in memory a second instance does not know the charges of the first. Retries that reach it are charged again. With keys in the ledger both instances know all keys.',
    knobs: inMemory.knobs,
    inputs: ['4s join pay2', '5s..14s loss pay1->clients 25%'],
    beside: { title: 'keys in the ledger', knobs: inDatabase.knobs },
    untilSec: 20,
    nodes: ['pay1', 'pay2'],
  },
];
