/** Own systems beside RabbitMQ, Redis Sentinel and a shop: Faultline's side of their table in `docs/reference/accuracy.md`. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { makeReport } from '../report/shared/report';
import { inThreadRunner, planOf, resultOf } from '../report/testing/breaking';
import type { KnobValues } from '../scenario/model/build';
import { part, runSystem, systemOf, team } from './testing/own-system';

const EVEN = { arrivals: 'even', keys: 1000 };

function shown(name: string, value: number): number {
  if (isLong) console.info(`${name}: ${value}`);
  return value;
}

/** The samples of the real programs are small, so a figure may be 15 % off. */
function expectNear(name: string, value: number, real: number): void {
  expect(Math.abs(shown(name, value) / real - 1), name).toBeLessThan(0.15);
}

describe('RabbitMQ', () => {
  const system = systemOf(
    part('clients', 'traffic-source', { ...EVEN, to: 'api', ratePerSec: 10, writeRatio: 1 }),
    part('api', 'service', { workers: 16, serviceTimeMs: 1, events: 'jobs' }),
    part('jobs', 'queue', { returnsAtOnce: true }),
    team('worker', 2, 'service', { takesFrom: 'jobs', serviceTimeMs: 100, serviceShape: 'constant' }),
  );

  it('piles up as many messages under four times the load', () => {
    const { mean, quantile, count } = runSystem(system, 40, ['5s..15s spike clients 4']);
    expectNear('backlog', mean('jobs.waiting', 15, 15.1), 214);
    expectNear('longest', quantile('jobs.timeToDoneMs', 1), 11_500);
    expect(count('jobs.redeliveries')).toBe(0);
  });

  it('leaves its message to a paused worker, and takes it from a killed one', () => {
    const paused = runSystem(system, 40, ['5100ms..15100ms pause worker1']);
    expectNear('paused', paused.quantile('jobs.timeToDoneMs', 1), 10_000);
    expect(paused.count('jobs.redeliveries')).toBe(0);
    expect(runSystem(system, 40, ['5100ms kill worker1']).count('jobs.redeliveries')).toBe(1);
  });
});

describe('Redis Sentinel', () => {
  function failed(victim: string, leaseMs: number): number {
    const system = systemOf(
      part('clients', 'traffic-source', { ...EVEN, to: 'db', ratePerSec: 40, writeRatio: 0.5 }),
      part('db', 'replica-router', { replicas: 'redis', readsFrom: 'primary', timeoutMs: 1000 }),
      team('redis', 2, 'replica', { witness: 'witness', serviceTimeMs: 1, applyTimeMs: 0 }),
      part('witness', 'failover-witness', { replicas: 'redis', leaseMs }),
    );
    const { count } = runSystem(system, 20, [`5s kill ${victim}`]);
    return count('requests.failed') + count('requests.rejected') + count('requests.timedOut');
  }

  it('loses no call with the replica', () => {
    expect(failed('redis2', 2000)).toBe(0);
  });

  it('loses as many calls with the primary, when the lease is 1 s above down-after-milliseconds', () => {
    expectNear('lease of 3 s', failed('redis1', 3000), 121.5);
    expect(shown('lease of 2 s', failed('redis1', 2000))).toBeLessThan(0.85 * 121.5);
  });
});

describe('a shop behind HAProxy', { timeout: 300_000 }, () => {
  const probes = { probeIntervalMs: 2000, probeIntervalFrom: 'end', probeTimeoutMs: 2000 };
  const api = { workers: 8, queueCapacity: 50, serviceTimeMs: 50, data: 'db', downstreamTimeout: false };
  const shop = (clients: KnobValues) =>
    systemOf(
      part('clients', 'traffic-source', { to: 'lb', timeoutMs: 2000, ...clients }),
      part('lb', 'balancer', { servers: 'api', serverTimeoutMs: 50_000, ...probes }),
      team('api', 3, 'service', api),
      part('db', 'database', { workers: 4, queueCapacity: 96, serviceTimeMs: 100 }),
    );

  it('has the tipping load and the harms of its report', async () => {
    const plan = planOf(shop({ ratePerSec: 24 }));
    const { load, failures } = resultOf(await makeReport(plan, inThreadRunner(plan)));
    expect(load?.full).toEqual(['db']);
    for (const perSec of load?.perSec ?? []) expectNear('tips', perSec, 39);
    for (const [name, fault, least, most] of [
      ['db', 'slow', 0.97, 0.995],
      ['api', 'kill', 0.042, 0.065],
      ['api', 'crash', 0.101, 0.133],
    ] as const) {
      const [low, high] = failures.find((one) => one.part === name && one.fault === fault)?.harmed ?? [
        NaN,
        NaN,
      ];
      const middle = (shown(fault, low) + shown(fault, high)) / 2;
      expect(middle, fault).toBeGreaterThan(least);
      expect(middle, fault).toBeLessThan(most);
    }
  });

  it('stays down after a stall, when its clients retry three times', () => {
    const eager = shop({ ratePerSec: 32, retry: true, retryAttempts: 4 });
    for (const seed of [1, 2, 3, 4, 5, 6])
      expect(
        shown(
          'answered',
          runSystem({ ...eager, seed }, 60, ['10s..13s pause db']).rate('requests.completed', 50),
        ),
      ).toBeLessThan(0.1 * 32);
  });
});
