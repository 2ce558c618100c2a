/** Tests the invariants about the pools and the admission of services: they hold, or break at the expected time. */
import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../../kernel/invariants/invariant';
import type { ParamValues } from '../../../kernel/shared/params';
import { Simulation } from '../../../kernel/simulation';
import { SEC } from '../../../kernel/testing/tiny';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { parseInput } from '../../../scenario/text/read-input';

const source = { to: 'front', arrivals: 'even', timeoutMs: 0 };
const steady = { serviceShape: 'constant' };

/**
 * 20 requests per second with low priority and 10 with high priority, to a front that calls a back with 100 ms per
 * call.
 */
const scenario: Scenario = {
  version: 2,
  title: 'Pools',
  seed: 1,
  pace: 1,
  nodes: [
    {
      id: 'many',
      kind: 'traffic-source',
      at: [0, 0],
      params: { ...source, ratePerSec: 20, priority: 'low' },
    },
    {
      id: 'few',
      kind: 'traffic-source',
      at: [0, 0],
      params: { ...source, ratePerSec: 10, priority: 'high' },
    },
    {
      id: 'front',
      kind: 'service',
      at: [0, 0],
      params: {
        ...steady,
        workers: 10,
        queueCapacity: 5,
        serviceTimeMs: 1,
        downstream: 'back',
        requestMb: 1,
      },
    },
    { id: 'back', kind: 'service', at: [0, 0], params: { ...steady, workers: 100, serviceTimeMs: 100 } },
  ],
  links: [{ between: ['many', 'front'] }, { between: ['few', 'front'] }, { between: ['front', 'back'] }],
};

/** The result of an invariant after ten seconds. In five of them the back is ten times slower. */
function run(invariant: string, params: ParamValues = {}) {
  const knobs = Object.fromEntries(Object.entries(params).map(([name, value]) => [`front.${name}`, value]));
  const sim = new Simulation(buildModel(builtIn, scenario, knobs, 1, [invariant]));
  const input = parseInput('2s..7s slow back 10', 'i1');
  if (!input.ok) throw new Error(input.problem);
  sim.setInputs([input.value]);
  sim.advance(10 * SEC);
  return invariantStatuses(sim)[0];
}

describe('no more calls than permits', () => {
  const walled = { bulkhead: true, bulkheadPermits: 5 };

  it('holds for a bulkhead that is obeyed, and is never put to the test without one', () => {
    expect(run('bulkhead-permits', walled)).toMatchObject({
      brokenAtUs: -1,
      says: 'At most 5 calls were in flight behind one bulkhead.',
    });
    expect(run('bulkhead-permits').says).toBe('At most 0 calls were in flight behind one bulkhead.');
  });

  it('breaks with the sixth call', () => {
    const { brokenAtUs, says } = run('bulkhead-permits', { ...walled, bulkheadGoesInAnyway: true });
    expect(brokenAtUs).toBeGreaterThan(2 * SEC);
    expect(says).toBe('front had 6 calls in flight to back, and has 5 permits for it.');
  });
});

describe('what is taken comes back', () => {
  it.each<ParamValues>([
    {},
    { connections: 6, connectionWaitMs: 200 },
    { bulkhead: true, bulkheadPermits: 4, bulkheadWaitMs: 300 },
    { downstreamTimeoutMs: 300, retry: true, breaker: true, fallback: true },
    { sheds: true, adaptive: true, patienceMs: 100 },
  ])('holds whatever defends the pools: %j', (params) => {
    const { brokenAtUs, says } = run('pools-conserved', params);
    expect(brokenAtUs).toBe(-1);
    expect(Number(/^Checked the pools (\d+) times: nothing leaked\.$/.exec(says)?.[1])).toBeGreaterThan(500);
  });

  it('breaks with the first connection that leaks', () => {
    const leaky = { connections: 8, connectionsLeak: true, downstreamTimeoutMs: 300 };
    const { brokenAtUs, says } = run('pools-conserved', leaky);
    // The first call that is too slow is sent when the back becomes slow.
    expect(brokenAtUs).toBeGreaterThan(2.2 * SEC);
    expect(brokenAtUs).toBeLessThan(2.4 * SEC);
    expect(says).toMatch(/^front: (\d+) connections are taken, and \d+ in use\.$/);
  });
});

describe('the least important go first', () => {
  it('holds where they make way, and says nothing of services without priorities', () => {
    const { brokenAtUs, says } = run('least-important-first', { sheds: true });
    expect(brokenAtUs).toBe(-1);
    expect(Number(/^(\d+) were shed/.exec(says)?.[1])).toBeGreaterThan(50);
    expect(run('least-important-first').says).toBe('0 were shed, none before a request of lower priority.');
  });

  it('breaks with the first who is refused while a lesser one waits', () => {
    const { brokenAtUs, says } = run('least-important-first', { sheds: true, shedsBlindly: true });
    expect(brokenAtUs).toBeGreaterThan(2 * SEC);
    expect(says).toBe('front rejected a request of high priority while one of low priority waited.');
  });
});
