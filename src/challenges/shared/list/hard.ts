/** Challenges 15 to 20. */
import type { Challenge } from '../types';
import { idAndTitle } from './cards';
import { COMMON, WITH_DATABASES } from './offers';

export const HARD: readonly Challenge[] = [
  {
    ...idAndTitle('buyers-first'),
    brief:
      'Five times as many come to browse, and there is no money for more servers. Those who buy must get through.',
    task: 'Serve all buyers, and as many browsing visitors as you can. Requests of buyers have a high priority.',
    given: {
      lookers: { part: 'clients', params: { ratePerSec: 50, writeRatio: 0, priority: 'low' } },
      buyers: { part: 'clients', params: { ratePerSec: 15, writeRatio: 1, priority: 'high' } },
      db: { part: 'database' },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [{ title: 'Five times the browsing traffic from 6 s on', inputs: ['6s..18s spike lookers 5'] }],
    targets: [
      { says: '99 % of buyer requests succeed', of: 'answered', atLeast: 99, at: 'buyers', between: [6, 18] },
      {
        says: '1,100 browsing requests succeed at the peak',
        of: 'count',
        metric: 'lookers.requests.completed',
        between: [6, 18],
        atLeast: 1100,
      },
      {
        says: '95 % of responses to buyers within 900 ms',
        of: 'p95',
        at: 'buyers',
        between: [6, 18],
        atMost: 900,
      },
    ],
    budget: 270,
    untilSec: 18,
    hints: [
      'Some requests will be rejected. Who chooses which?',
      'Put 2 servers behind one balancer, and let them shed load by priority.',
    ],
    reference: {
      lookers: { params: { to: 'lb' } },
      buyers: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db', sheds: true } },
    },
    lesson:
      'In an overload some requests are rejected. Load shedding by priority chooses which, and wastes no capacity.',
    next: 'Who decides what is important, and can a client lie about it?',
  },
  {
    ...idAndTitle('limping'),
    brief: 'One server becomes twenty times slower, and still passes every health check.',
    task: 'Build a shop that keeps requests away from a slow server.',
    given: { clients: { part: 'clients', params: { ratePerSec: 100 } }, db: { part: 'database' } },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [
      {
        title: 'One server of each service is slow from 5 s on',
        inputs: ['5s slow @service 20'],
        jitterMs: 1000,
      },
    ],
    targets: [
      { says: '98 % succeed', of: 'answered', atLeast: 98, between: [7, 20] },
      { says: '95 % of responses within 400 ms', of: 'p95', atMost: 400, between: [7, 20] },
    ],
    budget: 400,
    untilSec: 20,
    hints: [
      'Does the balancer know how many requests each server has in flight?',
      'Take 4 servers, and set the strategy of the balancer to least connections.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api', strategy: 'leastConnections' } },
      api: { part: 'service', count: 4, params: { data: 'db' } },
    },
    lesson:
      'Health checks miss a server that is only slow. A balancer that looks at the real requests does not.',
    next: 'What if the faulty server fails fast instead?',
  },
  {
    ...idAndTitle('flaky'),
    brief: 'A partner fails one call in twenty. When it is down, you must not flood it with calls.',
    task: 'Build a service that calls the partner and hides its rare failures.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 60 } },
      partner: { part: 'partner', params: { failureRatio: 0.05 } },
    },
    offers: WITH_DATABASES,
    rules: [],
    trials: [
      {
        title: 'All calls to the partner fail from 15 s on, and most visitors leave',
        // Under the full load, a server that its own retries overload would send few calls.
        inputs: ['15s set partner.failureRatio 1', '15s spike clients 0.25'],
      },
    ],
    targets: [
      { says: '99 % succeed before the outage', of: 'answered', atLeast: 99, between: [3, 15] },
      {
        says: 'Responses come from the partner',
        of: 'count',
        metric: 'partner.requests.completed',
        over: 'requests.completed',
        beforeAnswer: true,
        between: [3, 15],
        atLeast: 95,
      },
      {
        says: 'At most 150 calls for 100 requests in the outage',
        of: 'count',
        metric: 'partner.requests.arrived',
        over: 'clients.requests.arrived',
        between: [20, 35],
        atMost: 150,
      },
    ],
    budget: 190,
    untilSec: 35,
    hints: [
      'A retry hides a rare failure. What does it do to a partner that is down?',
      'Give 3 servers retries with a short backoff, and a retry budget of 0.2.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 3,
        params: { calls: 'partner', retry: true, retryBaseMs: 20, retryBudget: true, retryBudgetRatio: 0.2 },
      },
    },
    lesson:
      'Retries hide rare failures, and multiply the load in an outage. A budget allows the first and stops the second.',
    next: 'Three layers make three attempts each. How many calls reach the last one?',
  },
  {
    ...idAndTitle('failover'),
    brief: 'An order that was confirmed must never be lost, and the shop must be back within five seconds.',
    task: 'Put a service in front of db, and choose when the primary acknowledges a write.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 40, writeRatio: 0.5, keys: 200 } },
      db: {
        part: 'replica-router',
        params: { replicas: 'copy', readsFrom: 'any', timeoutMs: 300 },
        free: ['readsFrom', 'timeoutMs'],
      },
      copy: {
        part: 'replica',
        count: 3,
        // The replicas lag, so that a crash of the primary finds writes that only it has.
        params: { witness: 'witness', shipEveryMs: 200 },
        free: ['waitsFor', 'waitsForCount', 'fallsBackMs'],
      },
      witness: { part: 'witness', params: { replicas: 'copy' } },
    },
    offers: COMMON,
    rules: ['stored', 'served'],
    trials: [
      { title: 'The primary is down from 7 to 13 s', inputs: ['7s..13s crash copy1'], jitterMs: 1000 },
      { title: 'A replica dies at 8 s', inputs: ['8s crash copy3'], jitterMs: 1000 },
    ],
    targets: [
      { says: 'No acknowledged write is lost', of: 'count', metric: 'lostWrites', atMost: 0 },
      { says: '90 % succeed afterwards', of: 'answered', atLeast: 90, between: [13, 20] },
    ],
    budget: 700,
    untilSec: 20,
    hints: [
      'Who has the write when the buyer hears "done"?',
      'What if the one you wait for is the one that died?',
      'Take 4 servers, and let the primary wait for one replica.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      copy: { params: { waitsFor: 'some' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 4, params: { data: 'db' } },
    },
    lesson: 'Waiting for no replica loses writes. Waiting for all blocks when one dies. Wait for some.',
    next: 'What does the buyer pay for this on every ordinary day?',
  },
  {
    ...idAndTitle('writes'),
    brief: 'Sensors send 200 writes/s, and one database handles 130. The low keys are the hot ones.',
    task: 'Build a service and a store that keep up.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 200, writeRatio: 0.95, keys: 4000, keySkew: 0.8 } },
    },
    offers: WITH_DATABASES,
    rules: ['stored', 'served'],
    trials: [{ title: 'An ordinary day', inputs: [] }],
    targets: [
      { says: '99 % succeed', of: 'answered', atLeast: 99 },
      { says: '95 % of responses within 400 ms', of: 'p95', atMost: 400 },
    ],
    budget: 770,
    untilSec: 15,
    hints: [
      'Does a cache help a write? Does a replica?',
      'Which keys lie together?',
      'Take 6 servers, and a Sharded database with 3 shards by hash.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 6, params: { data: 'db' } },
      db: { part: 'shard-router', params: { shards: 'shard' } },
      shard: { part: 'shard', count: 3, params: { planner: 'planner' } },
      planner: { part: 'shard-planner', params: { shards: 'shard' } },
    },
    lesson: 'Caches and replicas help reads. Only shards help writes, and only when the hot keys are spread.',
    next: 'How do you add a fourth shard while it runs?',
  },
  {
    ...idAndTitle('votes'),
    brief:
      'For five seconds eight times as many votes come. They may be counted later, but none may be lost, even if a machine restarts.',
    task: 'Accept each vote at once, and get all of them into db.',
    given: {
      clients: { part: 'clients', params: { ratePerSec: 40, writeRatio: 1 } },
      db: { part: 'database' },
    },
    offers: COMMON,
    rules: ['served'],
    trials: [
      {
        title: 'Eight times the votes from 5 to 10 s. Then queues, workers and db restart',
        inputs: [
          '5s..10s spike clients 8',
          '11s..12s crash @queue',
          '11s..12s crash @topic',
          '13s..14s crash @worker',
          '20s..21s crash db',
          '26s spike clients 0',
        ],
        jitterMs: 1000,
      },
    ],
    targets: [
      { says: '99 % accepted at the peak', of: 'answered', atLeast: 99, between: [5, 11] },
      {
        says: 'Every accepted vote is stored',
        of: 'count',
        metric: 'db.writes',
        over: 'requests.completed',
        between: [0, 55],
        atLeast: 100,
      },
    ],
    budget: 470,
    // The votes that a crashed worker held come back after the queue's visibility timeout of 30 s.
    untilSec: 55,
    hints: [
      'Must a vote be counted before the voter gets a response?',
      'Where are the votes while they wait?',
      'Link 5 servers to a Queue on disk, the queue to a Worker, and the worker to db.',
    ],
    reference: {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 5, params: { events: 'votes' } },
      votes: { part: 'queue' },
      counter: { part: 'worker', params: { takesFrom: 'votes', data: 'db' } },
    },
    lesson: 'A queue turns a peak into a delay. It is durable only when it is on disk.',
    next: 'A vote comes twice. Is it counted twice?',
  },
];
