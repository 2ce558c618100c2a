import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../../kernel/invariants/invariant';
import { Simulation } from '../../../kernel/simulation';
import { SEC } from '../../../kernel/testing/tiny';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { ScenarioNode } from '../../../scenario/system/types';

/** Clients with one second per call, and a service that never answers in time. */
function run(deadlineRestarts: boolean): { brokenAtUs: number; says: string } {
  const clients = { to: 'api', ratePerSec: 10, timeoutMs: 400, retry: true, retryBackoff: 'immediate' };
  const nodes: ScenarioNode[] = [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: { ...clients, retryAttempts: 9, deadline: true, deadlineAfterMs: 1000, deadlineRestarts },
    },
    { id: 'api', kind: 'service', at: [0, 0], params: { hangRatio: 1, workers: 100 } },
  ];
  const links = [{ between: ['clients', 'api'] as const, latencyMs: 10 }];
  const scenario = { version: 2 as const, title: '', seed: 7, pace: 1, nodes, links };
  const sim = new Simulation(buildModel(builtIn, scenario, {}, 7, ['deadline-holds']));
  sim.advance(10 * SEC);
  return invariantStatuses(sim)[0];
}

describe('the deadline holds', () => {
  it('for every attempt of a call', () => {
    const { brokenAtUs, says } = run(false);
    expect(brokenAtUs).toBe(-1);
    expect(says).toMatch(/^\d{3} attempts were sent, all within the deadline of their call\.$/);
  });

  it('breaks with the first attempt that may outlast its call', () => {
    const { brokenAtUs, says } = run(true);
    expect(brokenAtUs).toBeGreaterThan(0.8 * SEC);
    // The third attempt begins at 800 ms and has 400 ms.
    expect(says).toBe('Attempt 3 of a call of clients may last 200 ms beyond its deadline.');
  });
});
