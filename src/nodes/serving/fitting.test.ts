/** General kinds fit together, whichever stands in front of which. */
import { describe, expect, it } from 'vitest';
import { runSketch, type Part } from '../testing/sketch';

const clients = (to: string, more = {}): Part => [
  'traffic-source',
  { to, writeRatio: 0.3, keys: 50, timeoutMs: 1000, ...more },
];
const database: Part = ['database', { workers: 8, serviceTimeMs: 5, writeTimeMs: 5 }];
const service = (more = {}): Part => ['service', { workers: 16, serviceTimeMs: 5, ...more }];

/** Each is asked under the name `it`. */
const STORES: Record<string, Record<string, Part>> = {
  'a database': { it: database },
  'a cache with a database': { it: ['cache', { database: 'db' }], db: database },
  'a cache alone': { it: ['cache', { capacity: 100 }] },
  'a cache level': { it: ['cache-level', { next: 'db' }], db: database },
  'an application': {
    it: ['application', { cache: 'c', database: 'db' }],
    c: ['cache', { database: 'db' }],
    db: database,
  },
  'a quorum store': { it: ['quorum-node', { group: 'it' }, 3] },
  'a hash router': { it: ['hash-router', { nodes: 'db' }], db: ['database', database[1], 3] },
  'a service with data': { it: service({ data: 'c db' }), c: ['cache'], db: database },
  'a database with replicas': {
    it: ['replica-router', { replicas: 'db' }],
    db: ['replica', { group: 'db', witness: 'w', workers: 8, serviceTimeMs: 5 }, 3],
    w: ['failover-witness', { replicas: 'db' }],
  },
  'a sharded database': {
    it: ['shard-router', { shards: 'db' }],
    db: ['shard', { planner: 'p', workers: 8, serviceTimeMs: 5 }, 3],
    p: ['shard-planner', { shards: 'db' }],
  },
};
const OTHERS: Record<string, Record<string, Part>> = {
  'a balancer': { it: ['balancer', { servers: 'api' }], api: service() },
  'a gateway before a group': {
    it: ['gateway', { to: 'api', limiter: false }],
    api: ['service', service()[1], 2],
  },
  'a cache level before a service': { it: ['cache-level', { next: 'api' }], api: service() },
  'a queue': { it: ['queue'], w: service({ takesFrom: 'it' }) },
  'a topic': { it: ['broker'] },
};

describe.each(Object.entries({ ...STORES, ...OTHERS }))('%s', (_, parts) => {
  it.each<[string, Part]>([
    ['a balancer', ['balancer', { servers: 'it' }]],
    ['a gateway', ['gateway', { to: 'it', limiter: false }]],
    ['a service', service({ downstream: 'it' })],
    ['a service, as its data', service({ data: 'it' })],
  ])('answers every request behind %s', (_front, front) => {
    expect(runSketch({ clients: clients('front'), front, ...parts }, 8).answered()).toBe(1);
  });
});

it.each(Object.entries(STORES))('%s answers with value and version', (name, parts) => {
  const run = runSketch({ clients: clients('it'), ...parts }, 10);
  expect(run.count('reads') + run.count('writesAcknowledged')).toBe(run.count('requests.completed'));
  // Replicas lag by design.
  if (!name.includes('replicas')) expect(run.count('staleReads')).toBe(0);
});

it('clients see the stale reads of a quorum store that has some', () => {
  const kv: Part = ['quorum-node', { group: 'kv', readLevel: 'one', writeLevel: 'one' }, 3];
  const run = runSketch({ clients: clients('kv'), kv }, 10, ['2s partition kv1 | kv2,kv3']);
  expect(run.count('staleReads')).toBeGreaterThan(10);
});

it('a balancer avoids a balancer that has no server left', () => {
  const parts = {
    clients: clients('lb'),
    lb: ['balancer', { servers: 'inner' }],
    inner: ['balancer', { servers: 'a' }, 2],
    a: service(),
    b: service(),
  } satisfies Record<string, Part>;
  const run = runSketch(parts, 30, ['1s set inner2.servers b', '5s crash a']);
  expect(run.answered(20)).toBe(1);
  expect(run.count('inner1.requests.arrived', 20)).toBe(0);
});

describe('a group', () => {
  it('shares the calls of a service, and another member answers for a silent one', () => {
    const api = service({ downstream: 'db', downstreamTimeoutMs: 100 });
    const run = runSketch({ clients: clients('api'), api, db: ['database', database[1], 2] }, 20, [
      '10s crash db1',
    ]);
    for (const id of ['db1', 'db2']) expect(run.rate(`${id}.requests.arrived`, 0, 10)).toBeGreaterThan(15);
    expect(run.answered()).toBe(1);
  });

  it.each([
    [false, 0.4, 0.6],
    [true, 1, 1],
  ])('of two balancers loses one while clients try others: %s', (triesOthers, least, most) => {
    const parts = {
      clients: clients('lb', { triesOthers, skipsDead: triesOthers }),
      lb: ['balancer', { servers: 'api' }, 2],
      api: service(),
    } satisfies Record<string, Part>;
    const share = runSketch(parts, 20, ['2s crash lb1']).answered(5);
    expect(share).toBeGreaterThanOrEqual(least);
    expect(share).toBeLessThanOrEqual(most);
  });

  const scaler = (more: object): Part => [
    'autoscaler',
    {
      rule: 'utilisation',
      group: 'g',
      min: 2,
      extra: 6,
      bootMs: 1000,
      coolDownMs: 3000,
      averageMs: 2000,
      ...more,
    },
  ];
  const slow = { workers: 1, serviceTimeMs: 25, writeTimeMs: 25 };
  it.each<[string, Record<string, Part>]>([
    [
      'services behind a balancer',
      {
        clients: clients('lb'),
        lb: ['balancer', { servers: 'g' }],
        g: ['service', { serviceTimeMs: 25 }, 8, 2],
        s: scaler({ balancer: 'lb' }),
      },
    ],
    [
      'databases behind a balancer',
      {
        clients: clients('lb'),
        lb: ['balancer', { servers: 'g' }],
        g: ['database', slow, 8, 2],
        s: scaler({ balancer: 'lb' }),
      },
    ],
    [
      'services without a balancer',
      { clients: clients('g'), g: ['service', { serviceTimeMs: 25 }, 8, 2], s: scaler({}) },
    ],
    [
      'gateways',
      {
        clients: clients('lb', { ratePerSec: 10 }),
        lb: ['balancer', { servers: 'g' }],
        g: ['gateway', { to: 'api', limiter: false }, 8, 2],
        api: service({ serviceTimeMs: 100, workers: 100 }),
        s: scaler({ balancer: 'lb' }),
      },
    ],
    [
      'workers',
      {
        clients: clients('q'),
        q: ['queue'],
        g: ['service', { serviceTimeMs: 25, takesFrom: 'q' }, 8, 2],
        s: scaler({ rule: 'backlog', queue: 'q' }),
      },
    ],
  ])('of %s grows with the traffic, and shrinks again', (_, parts) => {
    const run = runSketch(parts, 120, ['20s spike clients 4x 40s']);
    expect(run.mean('s.consumers', 40, 60)).toBeGreaterThan(4);
    expect(run.mean('s.consumers', 110, 120)).toBeLessThan(3);
  });
});

describe('a reference', () => {
  it.each<[string, string, Part]>([
    ['clients', 'to', service()],
    ['it', 'downstream', service({ downstream: 'a' })],
    ['it', 'data', service({ data: 'a' })],
    ['it', 'servers', ['balancer', { servers: 'a' }]],
    ['it', 'to', ['gateway', { to: 'a', limiter: false }]],
    ['it', 'database', ['cache', { database: 'a', capacity: 1 }]],
    ['it', 'next', ['cache-level', { next: 'a', capacity: 1 }]],
  ])('%s.%s changes while the system runs, and gets its link', (node, param, part) => {
    const parts = { clients: clients(node === 'it' ? 'it' : 'a'), it: part, a: database, b: database };
    const input = `5s set ${node}.${param} b`;
    const run = runSketch(parts, 10, [input]);
    expect(run.count('a.requests.arrived', 5.5) + run.count('b.requests.arrived', 0, 5)).toBe(0);
    expect(run.rate('b.requests.arrived', 5.5)).toBeGreaterThan(25);
    expect(run.answered()).toBe(1);
    expect(runSketch(parts, 4, [input]).session.sim.hashHex()).toBe(
      runSketch(parts, 4).session.sim.hashHex(),
    );
  });

  it('to nothing that exists is refused', () => {
    expect(() => runSketch({ api: service({ data: 'db x' }), db: database })).toThrow('api.data names x,');
    expect(() => runSketch({ api: service() }, 2, ['1s set api.calls x'])).toThrow('api.calls names x,');
  });

  it('[K-C13] in a circle lets requests fail', () => {
    const parts = {
      clients: clients('a'),
      a: ['gateway', { to: 'b', limiter: false }],
      b: ['balancer', { servers: 'a' }],
    } satisfies Record<string, Part>;
    const run = runSketch(parts, 2);
    expect(run.answered()).toBe(0);
    expect(run.count('a.requests.arrived') / run.count('requests.arrived')).toBeLessThan(20);
  });
});
