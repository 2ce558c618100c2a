/** A file that names only kinds, references and sizes behaves like the system that it describes. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { made } from './testing/draw';
import { runSystem } from '../labs/testing/own-system';
import { builtIn } from '../scenario/model/parts';
import { readScenario } from '../scenario/written/read';

type Run = ReturnType<typeof runSystem>;

const run = (nodes: readonly object[], seconds: number, ...inputs: string[]): Run =>
  runSystem(made(readScenario(builtIn, { nodes })), seconds, inputs);

const errorsOf = ({ count }: Run, fromSec = 0): number =>
  ['failed', 'rejected', 'timedOut'].reduce((sum, end) => sum + count(`requests.${end}`, fromSec), 0);

const clients = (to: string, load: object = {}) => ({
  id: 'clients',
  kind: 'traffic-source',
  params: { to, ratePerSec: 60, keys: 200, ...load },
});
const FAST = { workers: 64, serviceTimeMs: 5 };
const api = { id: 'api', kind: 'service', count: 3, params: FAST };

it.each(['witness', 'cache'])('the first file of the manual fails no request without its %s', (id) => {
  const [, json] = readFileSync('docs/reference/system-files.md', 'utf8').split(/```(?:json)?/);
  const shop = run((JSON.parse(json) as { nodes: object[] }).nodes, 30, `10s crash ${id}`);
  expect(shop.count('requests.completed')).toBeGreaterThan(1700);
  expect(errorsOf(shop)).toBe(0);
});

it('clients fail over to the other members of a group', () => {
  expect(errorsOf(run([clients('api'), api], 15, '5s crash api1'))).toBe(0);
});

it('a service stops calling a dead member', () => {
  const web = { id: 'web', kind: 'service', params: { ...FAST, calls: 'api' } };
  expect(errorsOf(run([clients('web'), web, api], 15, '5s crash api1'), 8)).toBe(0);
});

it('a key-value store in three zones survives the loss of one', () => {
  const store = { id: 'db', kind: 'quorum-node', count: 6, zone: ['a', 'b', 'c'] };
  expect(
    errorsOf(run([clients('db', { writeRatio: 0.1 }), store], 15, '5s crash db1', '5s crash db4'), 8),
  ).toBe(0);
});

it('a CDN uses all servers behind it', () => {
  const cdn = { id: 'cdn', kind: 'cache-level', params: { next: 'api' } };
  const { count } = run([clients('cdn', { keys: 100_000 }), cdn, api], 5);
  const arrived = [1, 2, 3].map((i) => count(`api${i}.requests.arrived`));
  expect(Math.min(...arrived)).toBeGreaterThan(0.9 * Math.max(...arrived));
});

it('a large warm cache has all its entries', () => {
  const { count } = run(
    [
      clients('api', { keys: 200_000, keySkew: 0 }),
      { ...api, params: { ...FAST, data: 'cache db' } },
      { id: 'cache', kind: 'cache', params: { capacity: 200_000, startsWarm: true, ttlMs: 0 } },
      { id: 'db', kind: 'database' },
    ],
    3,
  );
  expect(count('requests.completed')).toBeGreaterThan(100);
  expect(count('db.requests.arrived')).toBe(0);
});

it('replicas keep up with 300 writes a second, so one takes over within seconds', () => {
  const nodes = [
    clients('db', { ratePerSec: 300, writeRatio: 1 }),
    { id: 'db', kind: 'replica-router', params: { replicas: 'pg' } },
    { id: 'pg', kind: 'replica', count: 3, params: { witness: 'witness' } },
    { id: 'witness', kind: 'failover-witness', params: { replicas: 'pg' } },
  ];
  expect(errorsOf(run(nodes, 18, '10s crash pg1'), 14)).toBe(0);
});

it('shards take any key, and share the keys evenly', () => {
  const sharded = run(
    [
      clients('db', { keys: 1e6, keySkew: 0 }),
      { id: 'db', kind: 'shard-router', params: { shards: 'shard' } },
      { id: 'shard', kind: 'shard', count: 2, params: { planner: 'planner' } },
      { id: 'planner', kind: 'shard-planner', params: { shards: 'shard' } },
    ],
    5,
  );
  expect(errorsOf(sharded)).toBe(0);
  for (const id of ['shard1', 'shard2']) expect(sharded.count(`${id}.requests.arrived`)).toBeGreaterThan(100);
});
