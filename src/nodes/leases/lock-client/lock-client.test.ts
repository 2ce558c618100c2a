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
  // The first update begins within 200 ms.
  const inputs = [during(300, 2000, 'spike', 'client', 0)];
  const writesBy = (untilMs: number): number =>
    runPlan(nodes, [], { inputs, untilMs }).count('storage.writes');
  expect(writesBy(2400)).toBe(1);
  expect(writesBy(6000)).toBeGreaterThan(1);
});

it('queues the further users of a spike, who time out like the first, and leave when it ends', () => {
  const params = { locks: 'locks', storage: 'storage', thinkMs: 0, workMs: 400, patienceMs: 1000 };
  const nodes: Nodes = {
    locks: { kind: 'lock-service' },
    storage: { kind: 'fenced-storage' },
    client: { kind: 'lock-client', params },
  };
  const pendingAt = (untilMs: number, factor: number): [pending: number, timedOut: number] => {
    const { count } = runPlan(nodes, [], { inputs: [during(100, 5000, 'spike', 'client', factor)], untilMs });
    const timedOut = count('client.requests.timedOut');
    return [count('client.requests.arrived') - count('client.requests.completed') - timedOut, timedOut];
  };
  // Each user waits for the 400 ms of each other one.
  expect(pendingAt(4000, 3)).toEqual([3, 0]);
  expect(pendingAt(4000, 6)[1]).toBeGreaterThan(0);
  expect(pendingAt(8000, 6)[0]).toBe(1);
});
