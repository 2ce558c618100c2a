/** Designs that look right and are not, by challenge. */
import type { Sketch } from '../shared/types';

const ASKS_LATER = {
  'a queue answers, and a worker asks the partner later': {
    clients: { params: { to: 'jobs' } },
    jobs: { part: 'queue' },
    worker: { part: 'worker', params: { takesFrom: 'jobs', calls: 'partner', breaker: true } },
  },
};

export const TEMPTING: Readonly<Record<string, Readonly<Record<string, Sketch>>>> = {
  hundred: {
    'one server': { clients: { params: { to: 'api' } }, api: { part: 'service', params: { data: 'db' } } },
    'one server with a long queue': {
      clients: { params: { to: 'api' } },
      api: { part: 'service', params: { queueCapacity: 5000, data: 'db' } },
    },
    'a balancer and one server': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', params: { data: 'db' } },
    },
  },
  sale: {
    'more servers alone': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 7, params: { data: 'db' } },
    },
    'a cache alone': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'cache db' } },
      cache: { part: 'cache' },
    },
  },
  'one-down': {
    'one database': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', count: 2, params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db', downstreamTimeoutMs: 150 } },
      db: { part: 'database' },
    },
    'one balancer': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db', downstreamTimeoutMs: 150 } },
      db: { part: 'key-value', count: 3 },
    },
    'a second of patience with a dead node, again and again': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', count: 2, params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db', skipsDead: false } },
      db: { part: 'key-value', count: 3 },
    },
  },
  'slow-friend': {
    ...ASKS_LATER,
    'a second of patience': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { calls: 'partner' } },
    },
    'a fallback, and no breaker': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 3,
        params: { calls: 'partner', downstreamTimeoutMs: 200, fallback: true },
      },
    },
    'a breaker, and no fallback': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 3,
        params: { calls: 'partner', downstreamTimeoutMs: 200, breaker: true },
      },
    },
  },
  storm: {
    'a queue that takes everything': {},
    'a queue of two hundred': { api: { params: { queueCapacity: 200 } } },
  },
  greedy: {
    'more servers': {
      guests: { params: { to: 'lb' } },
      robot: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db' } },
    },
    'one limit for everyone': {
      guests: { params: { to: 'door' } },
      robot: { params: { to: 'door' } },
      door: { part: 'limiter', params: { limiterLimit: 120, to: 'lb', limitPer: 'everyone' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db' } },
    },
  },
  mails: {
    'the buyer waits': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 4, params: { data: 'db', callsOnWrite: 'post' } },
    },
    'a queue, and nobody works on it': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db', events: 'orders' } },
      orders: { part: 'queue' },
    },
  },
  hot: {
    'no cache': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 7, params: { data: 'db' } },
    },
  },
  tide: {
    'always two, which drop what has waited': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db', patienceMs: 400 } },
    },
    'always three': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db' } },
    },
    'always two': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db' } },
    },
  },
  fresh: {
    'two CDN nodes that know nothing of each other': {
      clients: { params: { to: 'cdn' } },
      cdn: { part: 'cdn', count: 2, params: { next: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { data: 'db' } },
    },
    'no copy at all': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 5, params: { data: 'db' } },
    },
  },
  keep: { 'one is enough': {}, 'write to all, read from one': { db: { params: { writeLevel: 'all' } } } },
  region: {
    'just enough for a good day': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', count: 2, params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db', downstreamTimeoutMs: 50 } },
      db: { part: 'key-value', count: 3, params: { replicaTimeoutMs: 40 } },
    },
    'many servers, one database': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', count: 2, params: { servers: 'api' } },
      api: { part: 'service', count: 8, params: { data: 'db' } },
      db: { part: 'database' },
    },
  },
  'cold-cache': {
    'one cache, more servers': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 9, params: { data: 'cache db' } },
      cache: { part: 'cache' },
    },
    'one cache and a breaker': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 9,
        params: { data: 'cache db', downstreamTimeoutMs: 120, breaker: true },
      },
      cache: { part: 'cache' },
    },
    'three caches, and every call to the dead one waits a second': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 6,
        params: { data: 'cache db', skipsDead: false, cacheTimeoutMs: 1000 },
      },
      cache: { part: 'cache', count: 3 },
    },
  },
  'sick-bank': {
    'four servers for all': {
      lookers: { params: { to: 'lb' } },
      buyers: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 4,
        params: { data: 'db', callsOnWrite: 'bank', downstreamTimeoutMs: 2000 },
      },
    },
    'a short timeout': {
      lookers: { params: { to: 'lb' } },
      buyers: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: {
        part: 'service',
        count: 4,
        params: { data: 'db', callsOnWrite: 'bank', downstreamTimeoutMs: 300 },
      },
    },
  },
  'buyers-first': {
    'first come, first served': {
      lookers: { params: { to: 'lb' } },
      buyers: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { data: 'db' } },
    },
    'a long queue': {
      lookers: { params: { to: 'lb' } },
      buyers: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 2, params: { queueCapacity: 2000, data: 'db' } },
    },
    'a server for each': {
      lookers: { params: { to: 'api' } },
      buyers: { params: { to: 'till' } },
      api: { part: 'service', params: { data: 'db' } },
      till: { part: 'service', params: { data: 'db' } },
    },
  },
  limping: {
    'five servers in turn': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 5, params: { data: 'db' } },
    },
    'stricter health checks': {
      clients: { params: { to: 'lb' } },
      lb: {
        part: 'balancer',
        params: { servers: 'api', probeIntervalMs: 200, probeTimeoutMs: 100, unhealthyThreshold: 1 },
      },
      api: { part: 'service', count: 5, params: { data: 'db' } },
    },
  },
  flaky: {
    ...ASKS_LATER,
    'one server that its retries overload': {
      clients: { params: { to: 'api' } },
      api: { part: 'service', params: { calls: 'partner', retry: true, retryBaseMs: 80 } },
    },
    'no second attempt': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { calls: 'partner' } },
    },
    'three attempts': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 3, params: { calls: 'partner', retry: true, retryBaseMs: 20 } },
    },
    'three attempts with longer pauses': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 4, params: { calls: 'partner', retry: true, retryBaseMs: 80 } },
    },
  },
  failover: {
    'wait for nobody': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 4, params: { data: 'db' } },
    },
    'wait for all': {
      clients: { params: { to: 'lb' } },
      copy: { params: { waitsFor: 'all' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 4, params: { data: 'db' } },
    },
  },
  writes: {
    'a cache': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 8, params: { data: 'cache db' } },
      cache: { part: 'cache' },
      db: { part: 'database' },
    },
    'shards by range': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 6, params: { data: 'db' } },
      db: { part: 'shard-router', params: { shards: 'shard' } },
      shard: { part: 'shard', count: 3, params: { planner: 'planner' } },
      planner: { part: 'shard-planner', params: { scheme: 'range', shards: 'shard' } },
    },
    'three copies': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 6, params: { data: 'db' } },
      db: { part: 'replica-router', params: { replicas: 'copy', readsFrom: 'any', timeoutMs: 300 } },
      copy: { part: 'replica', count: 3, params: { witness: 'witness' } },
      witness: { part: 'witness', params: { replicas: 'copy' } },
    },
  },
  votes: {
    'straight to the database': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 7, params: { data: 'db' } },
    },
    'a queue that hands each vote out only once': {
      clients: { params: { to: 'api' } },
      api: { part: 'service', count: 5, params: { events: 'votes' } },
      votes: { part: 'queue', params: { delivery: 'atMostOnce' } },
      counter: { part: 'worker', params: { takesFrom: 'votes', data: 'db' } },
    },
    'a queue in memory': {
      clients: { params: { to: 'lb' } },
      lb: { part: 'balancer', params: { servers: 'api' } },
      api: { part: 'service', count: 5, params: { events: 'votes' } },
      votes: { part: 'queue', params: { memoryOnly: true } },
      counter: { part: 'worker', params: { takesFrom: 'votes', data: 'db' } },
    },
  },
};
