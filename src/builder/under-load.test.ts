/** Settings that decide what a full part does, as the builder sets them. */
import { describe, expect, it } from 'vitest';
import type { ParamValues } from '../kernel/shared/params';
import { part, runSystem, systemOf, team } from '../labs/testing/own-system';
import { buildModel } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../scenario/model/parts';
import { draw, tuned } from './testing/draw';

const of = (name: string, values: ParamValues): ParamValues =>
  Object.fromEntries(Object.entries(values).map(([param, value]) => [`${name}.${param}`, value]));

describe.each([
  ['service', 'api', 'api'],
  ['database', 'db', 'db'],
  ['replica*1', 'db', 'db-replicas'],
  ['shard*1', 'db', 'db-shards'],
])('a %s that does 50 requests a second', (step, name, servers) => {
  const system = (clients: ParamValues, own: ParamValues) =>
    tuned(draw(`clients ${step} clients>${name}`), {
      ...of('clients', { writeRatio: 0, arrivals: 'even', timeoutMs: 500, ...clients }),
      ...of(servers, {
        workers: 1,
        serviceTimeMs: 20,
        serviceShape: 'constant',
        queueCapacity: 1000,
        ...own,
      }),
    });
  const answered = (clients: ParamValues, own: ParamValues): number =>
    runSystem(system(clients, own), 15).rate('requests.completed', 5);

  it('does 20 when it slows down and holds 15 requests too many', () => {
    // One of 17 users is on the network when work begins: 20 ms × (1 + 0.1 × 15) is 50 ms.
    const users = { mode: 'closed', users: 17, thinkTimeMs: 0, timeoutMs: 2000 };
    expect(answered(users, { slowsDown: true, slowsAbove: 1, slowdownRatio: 0.1 })).toBeCloseTo(20, 0);
    expect(answered(users, { slowsDown: true, slowsAbove: 17 })).toBeCloseTo(50, 0);
  });

  it('answers none of 80 in time, and 50 when it drops late work or serves the newest first', () => {
    const clients = { ratePerSec: 80 };
    expect(answered(clients, {})).toBe(0);
    expect(answered(clients, { dropsLate: true, spareTimeMs: 50 })).toBeCloseTo(50, 0);
    if (step !== 'replica*1') expect(answered(clients, { discipline: 'lifo' })).toBeCloseTo(50, 0);
    // The router of replicas would ask again for reads that nobody waits for.
    expect(answered(clients, { discipline: 'lifo', dropsLate: true })).toBeCloseTo(50, 0);
  });

  it('holds only the requests of the last half second when callers cancel', () => {
    const cancelling = system({ ratePerSec: 80, timeoutCancels: true }, {});
    const waiting = runSystem(cancelling, 10).mean(`${name === servers ? name : 'db1'}.queueLength`, 5);
    expect(Math.abs(waiting - 80 * 0.5)).toBeLessThan(2);
    expect(lacksOf(buildModel(kinds, cancelling)).filter((lack) => /ancel/.test(lack))).toEqual([]);
  });
});

it.each(['db1', 'db2'])(
  'callers that cancel before the timeout of the router still get past a dead %s',
  (id) => {
    const hasty = tuned(
      draw('clients replica clients>db'),
      of('clients', { timeoutMs: 500, timeoutCancels: true }),
    );
    const { count } = runSystem(hasty, 30, [`2s crash ${id}`]);
    expect(count('requests.completed', 12) / count('db.requests.arrived', 12)).toBeGreaterThan(0.95);
  },
);

it('a file that drops late work only behind its router gets a warning', () => {
  const half = systemOf(
    part('users', 'traffic-source', { to: 'db' }),
    part('db', 'replica-router', { replicas: 'pg' }),
    team('pg', 2, 'replica', { dropsLate: true }),
  );
  expect(lacksOf(buildModel(kinds, half))).toContain(
    'db.dropsLate and pg.dropsLate work only together. Set both.',
  );
});

it('probes that wait in the queue take busy servers out, until none is left', () => {
  // Three servers do 60 a second. At 90 their queues grow by half a second of work in each second.
  const [before, now] = [false, true].map((probesWait) =>
    runSystem(
      systemOf(
        part('users', 'traffic-source', { to: 'lb', ratePerSec: 30, timeoutMs: 10_000 }),
        part('lb', 'balancer', { servers: 'web', unhealthyThreshold: 1 }),
        team('web', 3, 'service', { workers: 2, serviceTimeMs: 100, queueCapacity: 100, probesWait }),
      ),
      40,
      ['10s spike users 3'],
    ),
  );
  expect([before.mean('lb.healthyServers'), now.mean('lb.healthyServers', 0, 10)]).toEqual([3, 3]);
  const healthy = Array.from({ length: 100 }, (_, i) =>
    now.mean('lb.healthyServers', 10 + i / 5, 10.2 + i / 5),
  );
  expect(Math.min(...healthy)).toBe(0);
});
