/** Challenges 8 to 14. */
import type { Challenge } from '../types';
import { idAndTitle } from './cards';
import { COMMON, SERVING, WITH_ALL_STORES } from './offers';

export const MIDDLE: readonly Challenge[] = [
  {
    ...idAndTitle('hot'),
    brief: 'Four in five requests are for the same product.',
    task: 'Serve 260 req/s with this one database.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 260, hotRatio: 0.8, writeRatio: 0.01 } },
      db: { part: 'database' },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [{ title: 'An ordinary day', inputs: [] }],
    targets: [
      { says: '99 % succeed', of: 'answered', atLeast: 99 },
      { says: '95 % of responses within 300 ms', of: 'p95', atMost: 300 },
    ],
    budget: 480,
    untilSec: 15,
    hints: ['The database handles 200 req/s.', 'Link 5 servers to a Cache and to db.'],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 5, params: { data: 'cache db' } },
      cache: { part: 'cache' },
    },
    lesson: 'A hot key is the worst case for a database, and the best case for a cache.',
    next: 'What happens in the second in which its entry expires?',
  },
  {
    ...idAndTitle('tide'),
    brief:
      'For twenty seconds traffic is four times as high, then low again. Servers are paid by the second.',
    task: 'Have enough servers at the peak, and do not pay for them afterwards.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 40 } },
      db: { part: 'database', params: { workers: 8 } },
    },
    offers: SERVING,
    rules: ['stored', 'served'],
    trials: [
      { title: 'Four times the load from 10 to 30 s', inputs: ['10s..30s spike clients 4'], jitterMs: 1000 },
    ],
    targets: [
      { says: '85 % succeed', of: 'answered', atLeast: 85 },
      { says: '95 % of responses within 250 ms', of: 'p95', atMost: 250, between: [26, 30] },
      { says: '99.5 % succeed late in the peak', of: 'answered', atLeast: 99.5, between: [26, 30] },
    ],
    budget: 280,
    untilSec: 80,
    hints: [
      'What could watch the utilisation of the servers?',
      'Link an Autoscaler to one server behind a balancer. Let it measure every 500 ms, with an average and a cool-down of 1,500 ms.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', spare: 4, params: { data: 'db' } },
      scaler: {
        part: 'autoscaler',
        params: {
          group: 'api',
          balancer: 'lb',
          min: 1,
          extra: 4,
          lookEveryMs: 500,
          averageMs: 1500,
          coolDownMs: 1500,
          target: 0.7,
        },
      },
    },
    lesson:
      'An autoscaler saves money between the peaks. The trade-off is the requests that fail until it has reacted.',
    next: 'What if a server takes a minute to start?',
  },
  {
    ...idAndTitle('fresh'),
    brief:
      'Prices change all the time, the database is too small for all the reads, and nobody may see a stale price.',
    task: 'Offload the database, and keep the prices fresh.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 150, writeRatio: 0.05, keys: 50 } },
      db: { part: 'database', params: { workers: 2 } },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [{ title: 'An ordinary day', inputs: [] }],
    targets: [
      { says: 'At most 2 % of reads are stale', of: 'stale', atMost: 2 },
      { says: '99 % succeed', of: 'answered', atLeast: 99 },
      { says: '95 % of responses within 300 ms', of: 'p95', atMost: 300 },
    ],
    budget: 400,
    untilSec: 20,
    hints: [
      'How many copies of a price are there, and what invalidates them?',
      'Link 3 servers to one Cache and to db. A service invalidates the cache after each write.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'cache db' } },
      cache: { part: 'cache' },
    },
    lesson:
      'A copy is fresh only when each write reaches it. One shared cache is easy to invalidate, and separate ones are not.',
    next: 'What would you tell a shop in another country?',
  },
  {
    ...idAndTitle('keep'),
    brief:
      'For six seconds two of five nodes cannot reach the other three. Nobody may read what was overwritten.',
    task: 'Choose how many nodes of db must acknowledge a read and a write.',
    given: {
      clients: {
        part: 'clients',
        params: {
          ratePerSec: 40,
          writeRatio: 0.4,
          keys: 100,
          retry: true,
          retryAttempts: 4,
          timeoutMs: 400,
          to: 'db',
        },
      },
      db: {
        part: 'key-value',
        count: 5,
        // A server without a quorum must give up before its clients do, or they cannot try another.
        params: { replicas: 5, readLevel: 'one', writeLevel: 'one', replicaTimeoutMs: 100 },
        free: ['readLevel', 'writeLevel'],
      },
    },
    offers: [],
    rules: ['stored'],
    trials: [
      {
        title: 'The network is partitioned from 6 to 12 s',
        inputs: ['6s..12s partition db1,db2 | db3,db4,db5'],
        jitterMs: 1000,
      },
    ],
    targets: [
      { says: 'No read is stale', of: 'stale', atMost: 0 },
      { says: '97 % succeed', of: 'answered', atLeast: 97 },
    ],
    budget: 300,
    untilSec: 18,
    hints: [
      'How many must have a write, and how many must a read query, so that the two sets always overlap?',
      'Two majorities always share a node. Use a quorum for both.',
    ],
    reference: { db: { params: { readLevel: 'quorum', writeLevel: 'quorum' } } },
    lesson:
      'When readers and writers each need a majority, their quorums always overlap. The majority side stays available.',
    next: 'And if three of five are gone?',
  },
  {
    ...idAndTitle('region'),
    brief: 'A flash sale, and in the middle of it one of your three zones loses its power.',
    task: 'Build a shop that can lose any zone. The servers of each component are spread over east, west and north, unless you place them.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 80, retry: true, retryAttempts: 3, timeoutMs: 500 } },
    },
    offers: WITH_ALL_STORES,
    rules: ['stored', 'served'],
    zones: ['east', 'west', 'north'],
    trials: [
      {
        title: '2.5 times the load from 5 s on, and a zone dies at 7 s',
        inputs: ['5s..17s spike clients 2.5', '7s crash @zone'],
        jitterMs: 1000,
      },
    ],
    targets: [{ says: '95 % succeed', of: 'answered', atLeast: 95, between: [10, 17] }],
    budget: 560,
    untilSec: 17,
    hints: [
      'What is left must do all the work.',
      'Which store still has a majority?',
      'Take 2 balancers, 6 servers and a Key-value store of 3.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', count: 2, params: { servers: 'api' } },
      api: { part: 'service', count: 6, params: { data: 'db' } },
      db: { part: 'key-value', count: 3 },
    },
    lesson: 'Plan for the peak with one zone gone. With three zones, a store keeps its majority.',
    next: 'What would you do with only two zones?',
  },
  {
    ...idAndTitle('cold-cache'),
    brief: 'The database carries only what the cache lets through. Then a cache dies.',
    task: 'Build a shop that survives the loss of one cache server.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 130, keys: 100, writeRatio: 0.01 } },
      db: { part: 'database', params: { workers: 2 } },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [
      {
        title: 'One server of each cache and CDN dies at 8 s',
        inputs: ['8s crash @cache', '8s crash @cdn'],
        jitterMs: 1000,
      },
    ],
    targets: [{ says: '97 % succeed', of: 'answered', atLeast: 97, between: [8, 18] }],
    budget: 600,
    untilSec: 18,
    hints: [
      'Where do the reads go while a cache is dead?',
      'What share of the keys should be lost with one server?',
      'Take 3 cache servers, and 6 servers.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 6, params: { data: 'cache db' } },
      cache: { part: 'cache', count: 3 },
    },
    lesson:
      'A cache that the database cannot do without is a hard dependency. Shard it, and do not wait long for it.',
    next: 'How would you warm a new cache before it gets requests?',
  },
  {
    ...idAndTitle('sick-bank'),
    brief:
      'Buyers need the bank, which may take a second on a good day. When it hangs, those who only browse should not notice.',
    task: 'Serve both from db, and call the bank for each order. A buyer waits for the bank’s response, so the call cannot be queued.',
    given: {
      lookers: { part: 'clients', params: { ratePerSec: 60, writeRatio: 0 } },
      buyers: { part: 'clients', params: { ratePerSec: 12, writeRatio: 1, timeoutMs: 5000 } },
      db: { part: 'database' },
      bank: { part: 'partner', params: { serviceTimeMs: 250 } },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [{ title: 'The bank hangs from 15 s on', inputs: ['15s..25s slow bank 1000'], jitterMs: 1000 }],
    targets: [
      {
        says: '90 % of buyer requests succeed before the fault',
        of: 'answered',
        atLeast: 90,
        at: 'buyers',
        between: [3, 15],
      },
      {
        says: 'The bank responds before an order is confirmed',
        of: 'count',
        metric: 'bank.requests.completed',
        over: 'buyers.requests.completed',
        beforeAnswer: true,
        between: [3, 15],
        atLeast: 95,
      },
      {
        says: '99 % of browsing requests succeed while it hangs',
        of: 'answered',
        atLeast: 99,
        at: 'lookers',
        between: [15, 25],
      },
    ],
    budget: 360,
    untilSec: 25,
    hints: [
      'Whose workers wait for the bank?',
      'A ship has bulkheads.',
      'Give the buyers a service of their own, with 2 servers. Only that one calls the bank.',
    ],
    reference: {
      lookers: { params: { to: 'api' } },
      buyers: { params: { to: 'till' } },
      api: { part: 'service', count: 2, params: { data: 'db' } },
      till: {
        part: 'service',
        count: 2,
        params: { data: 'db', callsOnWrite: 'bank', downstreamTimeoutMs: 2000 },
      },
    },
    lesson:
      'A slow dependency takes all the workers that it can get. A bulkhead limits which ones those are.',
    next: 'What do you tell a buyer whose payment may have gone through?',
  },
];
