/**
 * Tests the number of requests in flight at a balancer. Requests count until they end, whatever happens to their
 * servers.
 */
import { describe, expect, it } from 'vitest';
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { part, runSystem, systemOf, team } from '../../../labs/testing/own-system';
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
  title: 'In flight',
  seed: 3,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'lb', ratePerSec: 60, timeoutMs: 0 } },
    {
      id: 'lb',
      kind: 'balancer',
      at: [1, 0],
      params: { servers: 'servers', strategy: 'leastConnections', serverTimeoutMs: 3000 },
    },
    ...servers.map((id) => ({
      id,
      kind: 'service',
      group: 'servers',
      at: [2, 0] as const,
      params: { workers: 2, serviceTimeMs: 60, queueCapacity: 1000 },
    })),
  ],
  links: [
    { between: ['clients', 'lb'], latencyMs: 20 },
    ...servers.map((id) => ({ between: ['lb', id] as const, latencyMs: 30 })),
  ],
};

function sessionOf(inputs: readonly string[], knobs: KnobValues = {}): Session {
  const log = createLog(inputsOf(inputs));
  return new Session(builtIn, { scenario, knobs, seed: 3, invariants: [], log }, { clockMs: () => 0 });
}

/** Open requests to a server, according to the kernel's own records. */
function callsTo(session: Session, id: string): number {
  const calls = nodeOf(session.sim.world, 'lb')?.calls ?? [];
  return calls.filter((call) => call.id > 0 && !call.control && call.to === id).length;
}

/** Faults of a server, with and without a return while requests to it are still open. */
const FATES = [
  ['crashes for good', ['5s crash s2']],
  ['crashes, and is back soon', ['5s..7s crash s2']],
  ['stands still, and goes on', ['5s..7s pause s2']],
  ['cannot answer for a while', ['5s..7s cut s2->lb']],
  ['leaves', ['5s leave s2']],
  ['leaves, and comes again', ['5s leave s2', '5100ms join s2', '7s leave s2', '9s join s2']],
  ['is drained', ['5s do s2 drain', '8s do s2 undrain']],
] as const;

describe('requests in flight', () => {
  it.each(FATES)('are those that the kernel has on record, when a server %s', (_fate, inputs) => {
    const session = sessionOf(inputs);
    let most = 0;
    for (let ms = 0; ms <= 14_000; ms += 20) {
      session.advance(ms * US_PER_MS);
      const { fleet } = nodeOf(session.sim.world, 'lb')?.state as BalancerNodeState;
      for (const [i, { id }] of fleet.candidates.entries()) {
        expect(fleet.servers[i].inFlight, `${id} at ${ms} ms`).toBe(callsTo(session, id));
        expect(fleet.servers[i].load).toHaveLength(fleet.servers[i].inFlight);
      }
      const all = servers.reduce((sum, id) => sum + callsTo(session, id), 0);
      expect(fleet.inFlight).toBe(all);
      most = Math.max(most, all);
    }
    expect(most).toBeGreaterThan(10);
  });

  it.each(FATES)('GT INV-1: keep Little’s law, when a server %s', (_fate, inputs) => {
    const session = sessionOf([...inputs, '15s set clients.ratePerSec 0']);
    session.advance(20 * US_PER_S);
    const view = runViewOf(session);
    const ended = ['completed', 'timedOut'].map((end) => view.count(`lb.requests.${end}`));
    const requests = view.count('lb.requests.arrived');
    expect(ended[0] + ended[1]).toBe(requests);
    expect(view.mean('lb.inFlight') * 20_000).toBeCloseTo(requests * view.mean('lb.responseTimeMs'), 3);
  });

  it('that nothing will ever end go on counting, and are no load for a server that is back', () => {
    const session = sessionOf(['5s..7s crash s2'], { 'lb.serverTimeoutMs': 0 });
    session.advance(20 * US_PER_S);
    const { fleet } = nodeOf(session.sim.world, 'lb')?.state as BalancerNodeState;
    const [, s2] = fleet.servers;
    expect(s2.inFlight).toBe(callsTo(session, 's2'));
    expect(s2.inFlight - s2.load.length).toBeGreaterThan(3);
    const view = runViewOf(session);
    expect(view.count('s2.requests.arrived', 10, 20)).toBeGreaterThan(150);
  });
});

describe.each([true, false])('requests that are lost without a timeout, health checks %s', (probes) => {
  const lossy = (balancer: KnobValues) =>
    systemOf(
      part('clients', 'traffic-source', { to: 'lb', ratePerSec: 80 }),
      part('lb', 'balancer', { servers: 'api', probes, ...balancer }),
      team('api', 2, 'service', { workers: 8, serviceTimeMs: 20 }),
    );

  it('give their places back within five seconds', () => {
    const run = runSystem(lossy({ atOnce: 4 }), 20, ['5s..6s cut lb->api1', '5s..6s cut lb->api2']);
    expect(run.count('errorsPerSec', 11)).toBe(0);
    expect(run.rate('requests.completed', 11)).toBeGreaterThan(70);
  });

  it.each(['leastConnections', 'powerOfTwo', 'peakEwma'])(
    'keep nobody from their server under %s',
    (strategy) => {
      const run = runSystem(lossy({ strategy }), 30, ['5s..6s cut api2<->lb']);
      expect(run.count('api2.requests.arrived', 11) / run.count('lb.requests.arrived', 11)).toBeGreaterThan(
        0.4,
      );
    },
  );

  it('do not keep a circuit breaker half-open', () => {
    const faults = ['1s..3s set api2.failureRatio 1', '4s..12s loss lb->api2 0.5', '12s..13s cut lb->api2'];
    const run = runSystem(lossy({ breaker: true, unhealthyThreshold: 10 }), 40, faults);
    expect(run.count('api2.requests.arrived', 25) / run.count('lb.requests.arrived', 25)).toBeGreaterThan(
      0.4,
    );
  });

  it('are told from slow ones, which keep their places', () => {
    const knobs = { 'api.serviceTimeMs': 8000, 'api.serviceShape': 'constant' };
    const run = runSystem(lossy({ atOnce: 1 }), 20, [], knobs);
    expect(run.count('api1.requests.arrived')).toBe(3);
  });
});
