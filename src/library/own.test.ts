// @quick
import { describe, expect, it } from 'vitest';
import { encodedMomentIn } from '../app/features/share/link';
import { readLink } from '../app/features/share/read-link';
import { labEntries, loadLab } from '../labs/index';
import { hasMetric } from '../run/metrics/metrics-of';
import { applyKnobs, buildModel } from '../scenario/model/build';
import { ownLab } from '../scenario/lab/own-lab';
import { wholeCatalogue } from './at-hand';
import { linkTo, run, type ScenarioNode } from './main';

type Params = ScenarioNode['params'];
const node = (id: string, kind: string, params: Params = {}, count?: number): ScenarioNode => ({
  id,
  kind,
  params,
  count,
});
const clients = (to: string, more: Params = {}) =>
  node('clients', 'traffic-source', { to, ratePerSec: 30, writeRatio: 0.3, ...more });
const api = (more: Params = {}, id = 'api') =>
  node(id, 'service', { workers: 16, serviceTimeMs: 5, ...more });
const slow = { serviceTimeMs: 300, serviceShape: 'constant' };

describe('requests that fail without a fault are explained', () => {
  it.each<[string, ...ScenarioNode[]]>([
    [
      'writes are rejected: pg has no primary.',
      clients('api'),
      api({ data: 'db' }),
      node('db', 'replica-router', { replicas: 'pg' }),
      node('pg', 'replica', { witness: 'w' }, 3),
      node('w', 'failover-witness'),
    ],
    ['members of pg that are not its primary', clients('pg'), node('pg', 'replica', {}, 3)],
    [
      'are rejected: api is overloaded, and its queue is full.',
      clients('api'),
      api({ workers: 1, serviceTimeMs: 80, queueCapacity: 2 }),
    ],
    [
      'queue is full. Its workers wait for bank.',
      clients('api'),
      api({ workers: 2, queueCapacity: 1, calls: 'bank' }),
      api(slow, 'bank'),
    ],
    [
      'api is overloaded, and its queue is too long',
      clients('api'),
      api({ workers: 1, serviceTimeMs: 80, queueCapacity: 9000 }),
    ],
    [
      'db is overloaded',
      clients('api'),
      api({ data: 'db', workers: 500 }),
      node('db', 'database', { workers: 1, serviceTimeMs: 100 }),
    ],
    [
      'All requests time out: api works 300 ms on each, which the timeout of clients (100 ms) does not allow.',
      clients('api', { timeoutMs: 100 }),
      api(slow),
    ],
    [
      'bank works 300 ms on each, which the timeout of api (50 ms)',
      clients('api'),
      api({ callsOnWrite: 'bank', downstreamTimeoutMs: 50 }),
      api(slow, 'bank'),
    ],
    ['the link to api is too slow', clients('api', { timeoutMs: 30 }), api()],
    ['lb.servers is empty', clients('lb'), node('lb', 'balancer')],
    ['clients.to is empty', clients('')],
    [
      'over the rate limit of gw, 5 in 1 s',
      clients('gw'),
      node('gw', 'gateway', { to: 'api', limiterLimit: 5, limitPer: 'everyone' }),
      api(),
    ],
    [
      'api and auth call each other in a cycle',
      clients('api'),
      api({ calls: 'auth' }),
      api({ calls: 'api' }, 'auth'),
    ],
    [
      'a and b call each other in a cycle',
      clients('a'),
      node('a', 'balancer', { servers: 'b' }),
      node('b', 'gateway', { to: 'a', limiter: false }),
    ],
    [
      'log is of kind raft-server, which does not understand them',
      clients('api'),
      api({ data: 'log' }),
      node('log', 'raft-server', {}, 3),
    ],
    [
      'of kind topic, which does not understand',
      clients('api'),
      api({ events: 'news' }),
      node('news', 'topic'),
    ],
    ['jobs is full', clients('api'), api({ events: 'jobs' }), node('jobs', 'queue', { capacity: 5 })],
    [
      'api responds with errors, as its failureRatio says',
      clients('api'),
      api({ failureRatio: 0.2, data: 'db' }),
      node('db', 'database'),
    ],
    [
      'circuit breaker of api is open',
      clients('api'),
      api({ calls: 'bank', breaker: true }),
      api({ failureRatio: 1 }, 'bank'),
    ],
    ['api is not running', clients('api'), { ...api(), present: false }],
  ])('%s', (words, ...nodes) => {
    for (const seed of [1, 2]) expect(run({ nodes }, { seed, until: '20s' }).failing).toContain(words);
  });

  it('a link that loses messages', () => {
    const links = [{ between: ['clients', 'api'], lossRatio: 0.1 }];
    expect(run({ nodes: [clients('api'), api()], links }).failing).toContain(
      'link between api and clients loses',
    );
  });

  it('but not those that a fault has made fail', () => {
    const options = { inputs: ['10s crash api'] };
    expect(run({ nodes: [clients('api'), api()] }, options)).not.toHaveProperty('failing');
    expect(run({ nodes: [clients(''), api()] }, options).failing).toMatch(
      /^Before the first input, all requests/,
    );
  });
});

it('the link to a run of a scenario holds the scenario', async () => {
  const scenario = { nodes: [clients('api'), api()] };
  const result = run(scenario, { until: '2s' });
  const link = linkTo(result);
  expect(linkTo({ ...result }, { scenario })).toBe(link);
  const read = await readLink('build', encodedMomentIn(new URL(link).hash, 'build') ?? '');
  if (!read.ok || !read.value.scenario) throw new Error('The link holds no scenario.');
  expect(run(read.value.scenario, { until: '2s' }).traceHash).toBe(read.value.hash);
});

it.each(labEntries)('a copy of $id has its hash, knobs and invariants', async ({ id }) => {
  const lab = await loadLab(id);
  if (!lab) throw new Error('There is no such lab.');
  const copy = { ...applyKnobs(wholeCatalogue, lab.scenario, {}), copyOf: id };
  const { traceHash, invariants } = run(id, { until: '1s' });
  expect(run(copy, { until: '1s' })).toMatchObject({ traceHash, invariants });
  expect(ownLab(copy, lab).knobs).toEqual(lab.knobs);
  // The knobs and charts that the same nodes get without their lab exist, too.
  const [{ knobs, charts }, model] = [ownLab(copy), buildModel(wholeCatalogue, copy)];
  const metrics = charts.flatMap(({ series }) => series.flatMap(({ metric }) => metric));
  expect(metrics.filter((name) => !hasMetric(model, name))).toEqual([]);
  for (const [name, param] of knobs.map(({ target }) => target.split('.')))
    expect(model.nodes[model.groups.get(name)?.[0] ?? -1].kind.params).toHaveProperty(param);
});
