/** Tests the balancer's own queue, and servers that are about to be removed. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { inputsOf } from '../../../labs/testing/runs';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { runViewOf } from '../../../run/metrics/view';
import type { KnobValues } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import type { BalancerNodeState } from './state';

const servers = ['s1', 's2', 's3'];

const scenario: Scenario = {
  version: 2,
  title: 'One queue',
  seed: 3,
  pace: 1,
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: { to: 'lb', ratePerSec: 40, timeoutMs: 1000 },
    },
    { id: 'lb', kind: 'balancer', at: [1, 0], params: { servers: 'servers', atOnce: 1 } },
    {
      id: 'scaler',
      kind: 'autoscaler',
      at: [1, 1],
      params: { rule: 'utilisation', balancer: 'lb', group: 'servers' },
    },
    ...servers.map((id) => ({
      id,
      kind: 'session-server',
      group: 'servers',
      at: [2, 0] as const,
      params: { serviceTimeMs: 50 },
    })),
  ],
  links: [
    { between: ['clients', 'lb'] },
    { between: ['scaler', 'lb'] },
    ...servers.map((id) => ({ between: ['lb', id] as const })),
  ],
};

function run(seconds: number, knobs: KnobValues = {}, inputs: readonly string[] = []): Session {
  const log = createLog(inputsOf(inputs));
  const all = { 'scaler.on': false, ...knobs };
  const session = new Session(
    builtIn,
    { scenario, knobs: all, seed: 3, invariants: [], log },
    { clockMs: () => 0 },
  );
  session.advance(seconds * US_PER_S);
  return session;
}

describe('one queue for all servers', () => {
  it('servers never have more than they may have at once, and nobody is refused while there is room', () => {
    const view = runViewOf(run(20));
    for (const id of servers) expect(view.mean(`${id}.queueLength`)).toBe(0);
    expect(view.mean('lb.queueLength')).toBeGreaterThan(0);
    expect(view.count('requests.rejected')).toBe(0);
  });

  it('refuses whom it has no place for', () => {
    const knobs = { 'clients.ratePerSec': 120, 'lb.queueCapacity': 3 };
    const view = runViewOf(run(20, knobs));
    expect(view.count('requests.rejected')).toBeGreaterThan(500);
    expect(view.count('requests.timedOut')).toBe(0);
  });

  it('gives no server to those who have given up', () => {
    const view = runViewOf(run(20, { 'clients.ratePerSec': 120 }));
    expect(view.count('lb.requests.dropped')).toBeGreaterThan(500);
    expect(view.count('requests.timedOut')).toBeGreaterThan(500);
  });

  it('loses one request for each server that dies, and lets nobody wait when all are gone', () => {
    const one = runViewOf(run(10, {}, ['5s crash s1']));
    expect(one.count('errorsPerSec')).toBe(1);
    const all = run(20, {}, ['5s..12s crash s1', '5s..12s crash s2', '5s..12s crash s3']);
    expect(runViewOf(all).count('requests.rejected', 8, 12)).toBeGreaterThan(100);
    expect(runViewOf(all).count('errorsPerSec', 14, 20)).toBe(0);
  });

  it('whom the breaker of a free server has refused waits for another one', () => {
    const knobs = { 'lb.breaker': true, 'lb.probes': false, 'lb.serverTimeoutMs': 300 };
    const view = runViewOf(run(20, { ...knobs, 'clients.ratePerSec': 50 }, ['3s crash s2']));
    // Two servers with 20 requests per second each are left. They are busy, and the queue keeps moving.
    expect(view.count('requests.completed', 10, 20)).toBeGreaterThan(300);
    expect(view.count('s2.requests.arrived', 10, 20)).toBeLessThan(10);
  });

  it('a client that is tied to a server waits there', () => {
    const view = runViewOf(run(20, { 'lb.strategy': 'ipHash' }));
    expect(view.mean('lb.queueLength')).toBe(0);
    expect(servers.some((id) => view.mean(`${id}.queueLength`) > 0)).toBe(true);
  });
});

describe('a server that is to go', () => {
  const knobs = { 'scaler.on': true, 'clients.ratePerSec': 2, 'scaler.coolDownMs': 0 };

  it('gets nothing new, finishes what it has, and leaves', () => {
    const session = run(60, knobs);
    const view = runViewOf(session);
    expect(view.mean('scaler.consumers', 55, 60)).toBe(1);
    expect(view.count('errorsPerSec')).toBe(0);
    expect((nodeOf(session.sim.world, 'lb')?.state as BalancerNodeState).retiring.size).toBe(0);
  });

  it('gets requests again when nobody takes it out', () => {
    // The autoscaler dies after its request. The request stays valid for the time that it named.
    const slow = {
      ...knobs,
      'servers.serviceTimeMs': 2500,
      'clients.timeoutMs': 0,
      'clients.ratePerSec': 0.4,
    };
    const session = run(40, { ...slow, 'scaler.target': 1, 'scaler.retireTimeoutMs': 6000 }, [
      '4s crash scaler',
    ]);
    const { fleet, retiring } = nodeOf(session.sim.world, 'lb')?.state as BalancerNodeState;
    expect(retiring.size).toBe(0);
    expect(fleet.health.map(({ mode }) => mode)).toEqual(fleet.health.map(() => 'healthy'));
  });
});
