import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { wordsOf } from '../../../labs/keywords';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { typosBetween } from '../../../patterns/reading/typos';
import { searchLabs } from './search';
import { isStopWord, termOf, wordsIn } from './terms';

const found = (text: string): string[] => searchLabs(text).map(({ lab }) => lab.id);

/** What somebody types, by the lab that must come first. */
const FIRST: Readonly<Record<string, readonly string[]>> = {
  'load-balancing': [
    'nginx',
    'HAProxy',
    'loadbalancer',
    'load bal',
    'round-robin',
    'one of our servers gets all the traffic',
  ],
  retries: [
    'retry storm',
    'exponential backoff',
    'we fixed the bug but the service is still down',
    'retrying',
  ],
  'cache-stampede': [
    'thundering herd',
    'thundring herd',
    'the database spikes whenever the cache expires',
    'stampeed',
  ],
  idempotency: [
    'my customers were charged twice',
    'charged twice',
    'double charges',
    'a customer got billed two times',
    'chraged twice',
    'users pay more than once',
    'stripe',
    'idempotant',
    'duplicate payments',
  ],
  replication: ['postgres', 'PostgreSQL', 'postgress', 'we lost data after the failover', 'replica lagging'],
  cap: ['CAP', 'split brain', 'split-brain', 'network partition'],
  raft: ['etcd', 'our cluster has no leader', 'raft'],
  'partitioned-log': [
    'kafka',
    'Apache Kafka',
    'kafak',
    'kaf',
    'consumer lag',
    'kafka consumers keep rebalancing',
  ],
  'circuit-breaker': ['hystrix', 'a third-party API is down', 'circut breaker', 'half-open'],
  'cascading-failure': [
    'connection pool exhausted',
    'one slow service took the whole site down',
    'bulkheads',
  ],
  'rate-limiting': ['429', 'HTTP 429 Too Many Requests', 'ratelimit', 'noisy neighbor', 'throttling'],
  backpressure: [
    'out of memory',
    'OOM',
    'back pressure',
    'the queue grows and grows until we run out of memory',
  ],
  'tail-latency': ['p99', 'a few requests are really slow', 'hedging'],
  'health-checks': [
    'kubernetes',
    'k8s',
    'kubernets',
    'my pods keep restarting',
    'CrashLoopBackOff',
    'healthcheck',
  ],
  scaling: ['users get logged out', 'autoscaler', 'scale out'],
  'service-discovery': ['eureka', 'connection refused', 'consul'],
  'service-mesh': ['istio', 'envoy', 'expired certificates', 'sidecars'],
  observability: ['prometheus', 'otel', 'open telemetry', 'too many alerts'],
  chat: ['whatsapp', 'websocket reconnects'],
  'cache-eviction': ['redis', 'LRU', 'our hit rate is low'],
  'cache-invalidation': ['stale', 'customers still see the old prices', 'outdated data in the cache'],
  'multi-level-cache': ['cdn', 'cloudflare'],
  'cache-patterns': ['write-through', 'cache aside'],
  'consistent-hashing': ['hash ring', 'virtual nodes'],
  sharding: ['vitess', 'hot shard', 'our table is too big'],
  'graphql-n-plus-one': ['N+1', 'hibernate', 'the ORM makes hundreds of queries'],
  'database-choice': ['sql vs nosql', 'mongo', 'which db should I use?'],
  cqrs: ['read model', 'I saved it but I can’t see it'],
  'social-feed': ['design twitter', 'newsfeed'],
  'consistency-models': ['eventual consistency', 'read your writes', 'my comment disappears when I reload'],
  'quorum-store': ['cassandra', 'casandra', 'dynamo', 'vector clock'],
  'distributed-lock': ['redlock', 'redis lock', 'GC pauses'],
  'leader-lease': ['we have two leaders', 'kubernetes leader election'],
  'two-phase-commit': ['2PC', 'XA transactions', 'locks are not released'],
  gossip: ['SWIM', 'healthy nodes are declared dead'],
  paxos: ['multi paxos'],
  zab: ['zookeeper', 'zoo keeper', 'zookeper'],
  pbft: ['byzantine', 'blockchain'],
  'job-scheduler': ['cron', 'the nightly job didn’t run', 'airflow'],
  'multi-region': ['disaster recovery', 'us-east-1 is down', 'data center outage'],
  'work-queue': ['rabbitmq', 'rabbit mq', 'SQS', 'dead letter queue', 'messages are processed twice'],
  'sync-vs-async': ['202', 'tight coupling between services'],
  saga: ['temporal', 'roll back across microservices', 'compensating transactions'],
  outbox: ['debezium', 'dual writes', 'the event was never published'],
  'pub-sub': ['pubsub', 'MQTT', 'subscribers miss messages'],
  'event-sourcing': ['audit trail', 'event store'],
  'api-design': ['pagination', 'REST', 'breaking changes'],
  'api-gateway': ['kong', '401', 'api gateway'],
  'zero-trust': ['jwt', 'OAuth', 'somebody stole a token', 'authorization'],
  'web-attacks': ['SQL injection', 'XSS', 'we got hacked'],
  'live-voting': ['flink', 'votes counted twice'],
};

/** The search ignores filler words, so it cannot find a draft called `my-lab` by its name. */
const namedLabs = labEntries.filter(
  ({ id }) => releasedLabIds.includes(id) || !wordsIn(id).every(isStopWord),
);

describe('the first lab', () => {
  const ranked = [...new Set([...releasedLabIds, ...Object.keys(FIRST)])];

  it.each(ranked)('is %s for its products and symptoms', (id) => {
    const texts = FIRST[id] ?? [];
    expect(texts.length).toBeGreaterThan(0);
    const firstFor = (text: string): string => found(text).filter((one) => ranked.includes(one))[0];
    expect(texts.map((text) => `${text}: ${firstFor(text)}`)).toEqual(texts.map((text) => `${text}: ${id}`));
  });

  it('is each lab for its own name, id and question', () => {
    const wrong = namedLabs.flatMap(({ id, title, question }) =>
      [id, title, question].filter((text) => found(text)[0] !== id),
    );
    expect(wrong).toEqual([]);
  });

  it('stays with two swapped letters in the name', () => {
    const swapped = (title: string): string => title.replace(/\b(\w{2})(\w)(\w)(?=\w)/, '$1$3$2');
    expect(namedLabs.filter(({ id, title }) => found(swapped(title))[0] !== id).map(({ id }) => id)).toEqual(
      [],
    );
  });
});

it('every word of a lab finds that lab', () => {
  const lost = labEntries.flatMap(({ id }) => {
    const { keywords, products, symptoms } = wordsOf(id);
    return [...keywords, ...products, ...symptoms]
      .filter((text) => !found(text).includes(id))
      .map((text) => `${id}: ${text}`);
  });
  expect(lost).toEqual([]);
});

it.each([
  ['redis', ['cache-stampede', 'distributed-lock', 'pub-sub', 'rate-limiting']],
  ['split brain', ['leader-lease', 'raft', 'replication']],
  ['thundering herd', ['retries', 'chat']],
  ['stale', ['consistency-models', 'quorum-store', 'replication']],
])('“%s” finds further labs', (text, labs) => {
  expect(found(text)).toEqual(expect.arrayContaining(labs));
});

it('a sentence finds few labs, and names the symptom that it met', () => {
  const hits = searchLabs('My customers were charged twice!');
  expect(hits.length).toBeLessThanOrEqual(3);
  expect(hits[0]?.by).toMatch(/charged twice/);
});

it.each(['', '  ', '?!', 'xyzzy', 'no such thing', 'banana', '日本語', 'constructor', '418'])(
  '“%s” finds nothing',
  (text) => {
    expect(found(text)).toEqual([]);
  },
);

it('takes any text, however long', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) =>
      searchLabs(text).every(({ score }) => score > 0 && score < Infinity),
    ),
    { seed: 1, numRuns: 40 },
  );
  expect(found(`kafka ${'x'.repeat(100_000)}`)[0]).toBe('partitioned-log');
});

it.each([
  ['charge', 'charged', 'charges', 'charging'],
  ['retry', 'retries', 'retried', 'retrying'],
  ['cache', 'caches', 'caching', 'cached'],
  ['drop', 'dropped', 'dropping'],
  ['authorisation', 'authorization'],
])('%s and its forms are one term', (...forms) => {
  expect(new Set(forms.map(termOf)).size).toBe(1);
});

it('counts typos', () => {
  const typos = ['kafka', 'kafak', 'kafa', 'kaffka', 'kavka', 'kfak'].map((word) =>
    typosBetween('kafka', word),
  );
  expect(typos).toEqual([0, 1, 1, 1, 1, 2]);
});
