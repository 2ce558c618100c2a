// @quick
/** A part of an own system works, or a sentence names it and what it lacks. */
import { beforeAll, describe, expect, it } from 'vitest';
import { part, runSystem, systemOf, team } from '../../../labs/testing/own-system';
import { openSystem, systemIds } from '../../../labs/testing/recovery';
import { inputsOf } from '../../../labs/testing/runs';
import { nodeKinds } from '../../../nodes/index';
import { buildModel, type KnobValues } from '../build';
import { lacksOf } from './lacks';
import { NEEDS } from './needs';
import { builtIn, loadAllParts } from '../parts';
import type { Scenario, ScenarioNode } from '../../system/types';

beforeAll(loadAllParts);

const clients = (to: string, more: KnobValues = {}) =>
  part('clients', 'traffic-source', { to, ratePerSec: 40, ...more });
const api = (params: KnobValues = {}) => part('api', 'service', { workers: 16, serviceTimeMs: 5, ...params });
const apis = (params: KnobValues = {}) =>
  team('api', 2, 'service', { workers: 16, serviceTimeMs: 5, ...params });
const lacksIn = (scenario: Scenario): string[] => lacksOf(buildModel(builtIn, scenario));

describe('parts that work without more words', () => {
  function run(...nodes: (ScenarioNode | ScenarioNode[])[]) {
    expect(lacksIn(systemOf(...nodes))).toEqual([]);
    return runSystem(systemOf(...nodes), 20);
  }

  it('one rate limiter counts alone', () => {
    const limiter = part('limiter', 'gateway', { to: 'api', limiterLimit: 10 });
    const passed = run(clients('limiter', { clients: 1 }), limiter, api()).rate('limiter.letIn', 5);
    expect(passed).toBeCloseTo(10, 0);
  });

  it('an SLO counts the errors of a whole group', () => {
    const store = part('metrics', 'metrics-store', { targets: 'api', sloOf: 'api' });
    const [first, second] = apis({ measures: true });
    const view = run(
      clients('api'),
      first,
      { ...second, params: { ...second.params, failureRatio: 1 } },
      store,
    );
    expect(view.mean('metrics.burnRate', 19) / 500).toBeCloseTo(1, 0);
    expect(view.count('metrics.burnAlerts')).toBe(1);
  });

  it.each(['queue', 'broker'])('a worker in a mesh gets the messages of a %s', (kind) => {
    const view = run(
      clients('api', { writeRatio: 1 }),
      part('control', 'control-plane', { services: 'api worker' }),
      api({ controlPlane: 'control', isEdge: true, events: 'jobs' }),
      part('jobs', kind),
      part('worker', 'service', { serviceTimeMs: 5, takesFrom: 'jobs', controlPlane: 'control' }),
    );
    expect(view.count('worker.requests.failed')).toBe(0);
    expect(view.rate('worker.requests.completed')).toBeGreaterThan(36);
  });

  it('cache levels hear of writes through a broker', () => {
    const view = run(
      clients('cdn', { keys: 20, writeRatio: 0.3 }),
      team('cdn', 2, 'cache-level', { next: 'db', tells: 'news', onNews: 'invalidate' }),
      part('news', 'broker'),
      part('db', 'database', { workers: 8, serviceTimeMs: 5, writeTimeMs: 5 }),
    );
    expect(view.count('staleReads')).toBe(0);
    expect(view.count('cdn1.hits')).toBeGreaterThan(50);
    expect(view.count('news.published')).toBeGreaterThan(200);
  });

  it('a client chooses a route of an API gateway', () => {
    const other = part('other', 'traffic-source', { to: 'gw', route: 'db' });
    const gateway = part('gw', 'api-gateway', { routes: 'api db' });
    const view = run(clients('gw'), other, gateway, api(), part('db', 'database'));
    expect(view.count('db.requests.completed')).toBeGreaterThan(50);
  });

  it('replicas and quorum nodes belong to their own group', () => {
    const writers = (to: string) => clients(to, { writeRatio: 0.5 });
    const router = part('router', 'replica-router', { replicas: 'pg' });
    expect(run(writers('router'), router, team('pg', 3, 'replica')).count('errorsPerSec')).toBe(0);
    expect(run(writers('kv'), team('kv', 3, 'quorum-node')).count('errorsPerSec')).toBe(0);
  });
});

const registry = part('registry', 'registry');
const control = (services: string) => part('control', 'control-plane', { services });
const scaler = (params: KnobValues) => part('scaler', 'autoscaler', { group: 'api', ...params });
const metrics = (params: KnobValues) => part('metrics', 'metrics-store', { targets: 'api', ...params });
const db = part('db', 'database');

it.each<[string, (ScenarioNode | ScenarioNode[])[]]>([
  ['clients cannot work while clients.to is empty', [clients('')]],
  ['db gets no requests', [clients('api'), api(), db]],
  ['Nothing consumes the messages of jobs', [clients('api'), api({ events: 'jobs' }), part('jobs', 'queue')]],
  [
    'traces is not used: no component names it in exportsTo',
    [clients('api'), api(), part('traces', 'collector')],
  ],
  ['api.exportsTo names db, of kind database', [clients('api'), api({ data: 'db', exportsTo: 'db' }), db]],
  ['the kind topic serves no requests', [clients('api'), api({ events: 'news' }), part('news', 'topic')]],
  ['Put a replica-router in front', [clients('pg'), team('pg', 3, 'replica')]],
  [
    'gw.store names counts, a group',
    [
      clients('gw'),
      part('gw', 'gateway', { to: 'api', store: 'counts' }),
      api(),
      team('counts', 2, 'counter-store'),
    ],
  ],
  ['Each member of gw counts alone', [clients('gw'), team('gw', 2, 'gateway', { to: 'api' }), api()]],
  ['api.optional names db, which has no effect', [clients('api'), api({ optional: 'db' }), db]],
  [
    'pg1.witness does not name witness',
    [team('pg', 2, 'replica'), part('witness', 'failover-witness', { replicas: 'pg' })],
  ],
  ['only when api1.measures is true', [clients('api'), apis(), metrics({})]],
  [
    'metrics.sloOf names db',
    [clients('api'), api({ measures: true, data: 'db' }), db, metrics({ sloOf: 'db' })],
  ],
  ['api.fetchMs has no effect while api.looksUpAt is empty', [clients('api'), apis({ fetchMs: 100 })]],
  ['api.retry has no effect: api calls no other component', [clients('api'), api({ retry: true })]],
  [
    'scaler.balancer has no effect while scaler.rule is backlog',
    [apis(), part('lb', 'balancer'), scaler({ rule: 'backlog', balancer: 'lb' })],
  ],
  ['scaler cannot scale', [clients('api'), api(), scaler({ rule: 'utilisation' })]],
  [
    'scaler measures jobs, but api gets no work from there',
    [apis(), part('jobs', 'queue'), scaler({ queue: 'jobs' })],
  ],
  [
    'lb cannot find api1 at registry',
    [part('lb', 'balancer', { servers: 'api', looksUpAt: 'registry' }), apis(), registry],
  ],
  ['api rejects the calls of clients', [clients('api'), api({ controlPlane: 'control' }), control('api')]],
  ['control.services does not name api', [api({ controlPlane: 'control' }), control('')]],
  [
    'its sidecar uses the policies of control',
    [api({ controlPlane: 'control', retry: true, data: 'db' }), db, control('api')],
  ],
  ['cdn.onNews has no effect', [part('cdn', 'cache-level', { next: 'db', onNews: 'invalidate' }), db]],
  ['kv.replicas is 3, but kv has only 2', [clients('kv'), team('kv', 2, 'quorum-node')]],
  [
    'posts.hotFollows is 5000, but it counts only up to posts.users',
    [part('posts', 'post-store', { users: 1000, hotFollows: 5000 })],
  ],
  ['api2 gets no requests', [clients('api1'), apis()]],
  [
    'api.events has no effect: no client writes',
    [clients('api'), api({ events: 'jobs' }), part('jobs', 'queue')],
  ],
  [
    'api.weight has no effect',
    [clients('lb'), part('lb', 'balancer', { servers: 'api' }), apis({ weight: 3 })],
  ],
  ['api.measures has no effect', [clients('api'), api({ measures: true })]],
  [
    'lb knows no load',
    [part('lb', 'balancer', { servers: 'api', loadSource: 'probes', probes: false }), apis()],
  ],
  ['gw sends nothing to db', [clients('gw'), part('gw', 'api-gateway', { routes: 'api db' }), api(), db]],
  ['api.protocol has no effect while', [clients('api'), api({ protocol: 'grpc', data: 'db' }), db]],
  [
    'planner.lookupTimeMs has no effect while router.directory does not name planner',
    [
      part('router', 'shard-router', { shards: 'db', directory: '' }),
      team('db', 2, 'shard', { planner: 'planner' }),
      part('planner', 'shard-planner', { shards: 'db', scheme: 'directory', lookupTimeMs: 5 }),
    ],
  ],
  [
    'router.directory has no effect while planner.scheme is hash',
    [
      part('router', 'shard-router', { shards: 'db', directory: 'planner' }),
      team('db', 2, 'shard', { planner: 'planner' }),
      part('planner', 'shard-planner', { shards: 'db' }),
    ],
  ],
  ['clients.route has no effect', [clients('api', { route: 'db' }), api({ data: 'db' }), db]],
])('says: %s', (words, nodes) => {
  const lacks = lacksIn(systemOf(...nodes));
  expect(
    lacks.filter((lack) => lack.includes(words)),
    lacks.join('\n'),
  ).toHaveLength(1);
});

it('names a cache that is too far away to respond within a stated cache timeout', () => {
  const system = systemOf(
    clients('api'),
    api({ data: 'cache db', cacheTimeoutMs: 50 }),
    part('cache', 'cache'),
    db,
  );
  const at = (latencyMs: number): string[] =>
    lacksIn({ ...system, links: [{ between: ['api', 'cache'], latencyMs }] });
  expect(at(5)).toEqual([]);
  expect(at(30)).toEqual([expect.stringMatching(/^A round trip to cache takes 60 ms.*api\.cacheTimeoutMs/)]);
});

it('says nothing about what an input sets later', () => {
  const model = buildModel(
    builtIn,
    systemOf(clients('api'), api({ retryAttempts: 7, data: 'db' }), db, part('db2', 'database')),
  );
  expect(lacksOf(model)).toHaveLength(2);
  expect(lacksOf(model, inputsOf(['5s set api.retry true', '5s set api.data db2']))).toEqual([]);
});

it('knows every reference of the general kinds, and only parameters that exist', () => {
  for (const [name, needs] of Object.entries(NEEDS)) {
    const specs = nodeKinds.get(name)?.params ?? {};
    const refs = Object.keys(specs).filter((param) => specs[param].type === 'ref');
    expect(Object.keys(needs?.refs ?? {}).sort(), name).toEqual(refs.sort());
    for (const { tunes = [], among = [], always = [], kinds = [] } of Object.values(needs?.refs ?? {})) {
      const conditions = always === true ? [] : always.map(({ param }) => param);
      expect(Object.keys(specs), name).toEqual(expect.arrayContaining([...tunes, ...among, ...conditions]));
      if (kinds !== 'any') expect([...nodeKinds.keys()]).toEqual(expect.arrayContaining([...kinds]));
    }
  }
});

it('finds no lack in an example, and in the labs only what is meant', async () => {
  const found: string[] = [];
  for (const id of systemIds) {
    const lacks = lacksIn((await openSystem(id)).scenario);
    // A lab sets parameters that wait for a knob.
    const isWaiting = (lack: string): boolean =>
      !id.endsWith('.json') && lack.includes('has no effect while');
    found.push(...lacks.filter((lack) => !isWaiting(lack)).map((lack) => `${id}: ${lack}`));
  }
  expect(found).toEqual([
    'service-mesh: orders rejects the calls of legacy, which show no certificate. Set isEdge on orders.',
    // All services of this lab have the same settings.
    ...['auth', 'stock', 'pay'].map(
      (id) => `observability: ${id}.downstreamTimeoutMs has no effect: ${id} calls no other component.`,
    ),
  ]);
}, 60_000);
