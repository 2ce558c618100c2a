/** Settings and actions of kinds that only outages use: poison in a service, a purge, and provisioning. */
import { expect, it } from 'vitest';
import type { KnobValues } from '../../scenario/model/build';
import { part, runSystem, systemOf, team } from '../testing/own-system';

const worker = (poisonDoes: string) =>
  systemOf(
    part('job', 'traffic-source', { to: 'jobs', ratePerSec: 2, arrivals: 'even', writeRatio: 1 }),
    part('jobs', 'queue', { visibilityTimeoutMs: 4000, maxAttempts: 100 }),
    part('app', 'service', { takesFrom: 'jobs', poisonDoes, workers: 8, serviceShape: 'constant' }),
  );

it('a poison message crashes a service at each delivery, until a purge gives it up', () => {
  const upAt = (does: string, ...more: string[]): boolean[] =>
    [2, 4.5, 6].map(
      (sec) => runSystem(worker(does), sec, ['0.9s do jobs poison', ...more]).session.sim.node('app').up,
    );
  expect(upAt('refused')).toEqual([true, true, true]);
  expect(upAt('crashes')).toEqual([false, true, false]);
  expect(upAt('crashes', '2.2s do jobs purge')).toEqual([false, true, true]);
});

it('[WQ14] a purge deletes the messages that wait and those in flight, and no later one', () => {
  const run = runSystem(worker('refused'), 10.3, ['1.2s..4s crash app', '3.2s do jobs purge']);
  // Those of 1.5, 2, 2.5 and 3 s.
  expect(run.count('jobs.accepted') - run.count('jobs.done')).toBe(4);
});

/** Each server has 10 requests a second, which hold half of its workers and a tenth of its core. */
const scaled = (server: KnobValues, scaler: KnobValues) =>
  systemOf(
    part('clients', 'traffic-source', { to: 'api', ratePerSec: 20, arrivals: 'even' }),
    team('api', 4, 'service', { workers: 10, cores: 1, serviceTimeMs: 10, downstream: 'slow', ...server }, 2),
    part('slow', 'service', { workers: 100, serviceTimeMs: 490, serviceShape: 'constant' }),
    part('setup', 'service', { workers: 4, failureRatio: 1 }),
    part('scaler', 'autoscaler', { rule: 'utilisation', group: 'api', ...scaler }),
  );

it.each([
  [0, 0.5],
  [0.9, 0.1],
])('with workersCountFrom %f an autoscaler sees a utilisation of %f', (workersCountFrom, seen) => {
  const run = runSystem(scaled({ workersCountFrom }, { min: 2, extra: 0 }), 20);
  expect(run.mean('scaler.utilisation', 10)).toBeCloseTo(seen, 1);
});

it('nodes whose provisioning fails keep their places until they are cleared', () => {
  const system = scaled({}, { target: 0.1, provisioner: 'setup' });
  const servers = (...inputs: string[]): number => runSystem(system, 20, inputs).mean('scaler.consumers', 19);
  expect(servers('10s set setup.failureRatio 0')).toBe(2);
  expect(servers('10s do scaler clear')).toBe(2);
  expect(servers('10s set setup.failureRatio 0', '10s do scaler clear')).toBe(4);
});

it('an autoscaler changes nothing during its warm-up', () => {
  const run = runSystem(scaled({}, { target: 0.1, warmUpMs: 8000 }), 10);
  expect([run.count('scaler.changes', 0, 7), run.count('scaler.changes')]).toEqual([0, 2]);
});
