import { expect, it } from 'vitest';
import { during } from '../../../kernel/testing/tiny';
import { runPlan, type Ask, type Nodes } from '../../testing/plan';

const SERVERS = ['l1', 'l2', 'l3', 'l4', 'l5'];

/**
 * Another owner holds the three servers that respond first. A round trip takes 200 ms, and the retry interval is 50 to
 * 100 ms. So attempts start every 250 to 300 ms.
 */
it('[LE15] a client without a majority unlocks all servers, and only then waits', () => {
  const server = (i: number): Nodes[string] => ({
    kind: 'lock-service',
    group: 'locks',
    params: { serviceTimeMs: i < 3 ? 0 : 10, serviceShape: 'constant' },
  });
  const params = { locks: 'locks', storage: 'storage', thinkMs: 0, retryMs: 100 };
  const nodes: Nodes = {
    ...Object.fromEntries(SERVERS.map((id, i) => [id, server(i)])),
    storage: { kind: 'fenced-storage' },
    client: { kind: 'lock-client', params },
  };
  const body = { lock: 'counter', owner: 'other', ttlMs: 10_000 };
  const asks = SERVERS.slice(0, 3).map((to): Ask => ({ atMs: 0, type: 'acquire', to, body }));
  const run = runPlan(nodes, asks, { latencyMs: 100, untilMs: 1050 });
  expect({ attempts: run.count('l1.denied'), grants: run.count('l5.granted') }).toEqual({
    attempts: 4,
    grants: 4,
  });
});

it('resumes with the traffic, although it finished an update while there was none', () => {
  const nodes: Nodes = {
    locks: { kind: 'lock-service' },
    storage: { kind: 'fenced-storage' },
    client: {
      kind: 'lock-client',
      params: { locks: 'locks', storage: 'storage', thinkMs: 400, workMs: 500 },
    },
  };
  // The first update begins within 200 ms. The second begins at 2 s, and no third can end by 2.9 s.
  const inputs = [during(300, 2000, 'spike', 'client', 0)];
  expect(runPlan(nodes, [], { inputs, untilMs: 2900 }).count('storage.writes')).toBe(2);
});
