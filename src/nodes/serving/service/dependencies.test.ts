/** Tests a service that calls several others: routes, connections, fallbacks, and the resources of each request. */
import { describe, expect, it } from 'vitest';
import type { ParamValues } from '../../../kernel/shared/params';
import { findNonPlainData } from '../../../kernel/plain';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at, mesh, MS, nodeIn, plannedKind, tinyRun, type PlannedAction } from '../../../kernel/testing/tiny';
import type { Input } from '../../../kernel/shared/input';
import { defaultParams } from '../../../kernel/shared/params';
import { nodeKinds, policyKinds } from '../../index';
import type { ServiceState } from './state';

type Ask = {
  atMs: number;
  type?: string;
  route?: string;
};

type Told = {
  status: string;
  atMs: number;
  answer: unknown;
};

/** A front that calls one of two nodes. One takes 100 ms, the other never answers. */
function run(
  asks: readonly Ask[],
  params: ParamValues = {},
  inputs: readonly Input[] = [],
  untilMs = 10_000,
) {
  const told: Told[] = [];
  const plan = asks.map(({ atMs, type = 'read', route }, ask): PlannedAction<object> => [
    atMs,
    (ctx) => {
      ctx.call('front', type, route === undefined ? {} : { route }, { data: ask });
    },
  ]);
  const caller = plannedKind<object>(plan, {
    boot: () => ({}),
    onOutcome: (ctx, _state, { data, status, answer }) => {
      told[Number(data)] = { status, atMs: ctx.nowUs / MS, answer };
    },
  });
  const kind = nodeKinds.get('service');
  if (!kind) throw new Error('There is no service.');
  const service = (own: ParamValues) => ({
    kind,
    params: {
      ...defaultParams(kind.params),
      workers: 50,
      serviceTimeMs: 0,
      serviceShape: 'constant',
      ...own,
    },
  });
  const front = { downstream: 'backs', optional: 'slow', downstreamTimeoutMs: 1000, ...params };
  const { sim, refusals } = tinyRun(
    {
      nodes: {
        caller,
        front: { ...service(front), memoryLimitBytes: kind.memoryLimitBytes?.(service(front).params) },
        quick: { ...service({ serviceTimeMs: 100 }), group: 'backs' },
        slow: { ...service({ hangRatio: 1, hangMs: 100_000 }), group: 'backs' },
      },
      links: mesh(['caller', 'front', 'quick', 'slow'], { latencyMs: 0 }),
      policies: [...policyKinds.values()],
    },
    inputs,
    untilMs,
  );
  expect(refusals).toEqual([]);
  expect(conservationProblems(sim)).toEqual([]);
  expect(findNonPlainData(sim.world)).toEqual([]);
  const node = nodeIn(sim, 'front');
  return { told, node, state: node.state as ServiceState };
}

const ends = (told: readonly Told[]): string[] => told.map(({ status, atMs }) => `${status} ${atMs}`);

describe('a service with several dependencies', () => {
  it('calls the one that the route of a request names, or its type; a route to neither it answers itself', () => {
    const { told } = run([
      { atMs: 0, route: 'quick' },
      { atMs: 0, route: 'slow' },
      { atMs: 0, type: 'quick' },
      { atMs: 0, route: 'elsewhere' },
    ]);
    expect(ends(told)).toEqual(['completed 100', 'timedOut 1000', 'completed 100', 'completed 0']);
  });

  it('keeps policies for each: one breaker opens, and the other stays closed', () => {
    const breaker = { breaker: true, breakerTripRule: 'consecutive', breakerFailuresInARow: 1 };
    const { told, node } = run(
      [
        { atMs: 0, route: 'slow' },
        { atMs: 1001, route: 'slow' },
        { atMs: 1001, route: 'quick' },
      ],
      breaker,
    );
    expect(ends(told)).toEqual(['timedOut 1000', 'rejected 1001', 'completed 1101']);
    expect([...node.policies.keys()]).toEqual(['quick', 'slow']);
  });
});

describe('connections', () => {
  const asks = [
    { atMs: 0, route: 'quick' },
    { atMs: 10, route: 'quick' },
    { atMs: 20, route: 'quick' },
  ];

  it('are taken for a call and given to who waits longest', () => {
    const { told, state } = run(asks, { connections: 1, connectionWaitMs: 250 });
    expect(ends(told)).toEqual(['completed 100', 'completed 200', 'completed 300']);
    expect(state.connections).toEqual({ size: 1, taken: 0, line: [] });
  });

  it('are not waited for longer than told', () => {
    const { told } = run(asks, { connections: 1, connectionWaitMs: 150 });
    expect(ends(told)).toEqual(['completed 100', 'completed 200', 'rejected 170']);
  });

  it('come back from calls that time out, unless they leak', () => {
    const more = [
      { atMs: 0, route: 'slow' },
      { atMs: 1500, route: 'quick' },
    ];
    const pool = { connections: 1, connectionWaitMs: 0 };
    expect(ends(run(more, pool).told)).toEqual(['timedOut 1000', 'completed 1600']);
    const leaky = run(more, { ...pool, connectionsLeak: true });
    expect(ends(leaky.told)).toEqual(['timedOut 1000', 'rejected 1500']);
    expect(leaky.state.connections.taken).toBe(1);
  });

  it('more of them serve at once those who wait', () => {
    const { told } = run(asks, { connections: 1 }, [at(50, 'set', 'front.connections', 3)]);
    expect(ends(told)).toEqual(['completed 100', 'completed 150', 'completed 150']);
  });
});

describe('gRPC', () => {
  const asks = [0, 10, 20].map((atMs) => ({ atMs, route: 'quick' }));
  const grpc = { protocol: 'grpc', connections: 1 };

  it('multiplexes calls whatever the pool size, up to the limit of streams', () => {
    expect(ends(run(asks, grpc).told)).toEqual(['completed 100', 'completed 110', 'completed 120']);
    expect(ends(run(asks, { ...grpc, maxStreams: 2 }).told)).toEqual([
      'completed 100',
      'completed 110',
      'completed 200',
    ]);
  });

  it('has streams for each dependency, and gets them back after a timeout', () => {
    const slow = [0, 1].map((atMs) => ({ atMs, route: 'slow' }));
    const { told } = run([...slow, ...asks.slice(1)], { ...grpc, maxStreams: 1 });
    expect(ends(told)).toEqual(['timedOut 1000', 'timedOut 2000', 'completed 110', 'completed 210']);
  });

  it('counts the calls in flight after a switch in either direction', () => {
    const on = run(asks, { connections: 1, maxStreams: 2 }, [at(50, 'set', 'front.protocol', 'grpc')]);
    expect(ends(on.told)).toEqual(['completed 100', 'completed 150', 'completed 200']);
    const off = run(asks, grpc, [at(15, 'set', 'front.protocol', 'rest')]);
    expect(ends(off.told)).toEqual(['completed 100', 'completed 110', 'completed 210']);
  });

  it.each([
    ['front', 'completed 120'],
    ['quick', 'completed 1100'],
  ])('frees the stream of a call that a crash of %s has lost', (id, end) => {
    const crash = [at(5, 'crash', id), at(15, 'restart', id)];
    expect(ends(run([asks[0], asks[2]], { ...grpc, maxStreams: 1 }, crash).told)[1]).toBe(end);
  });
});

describe('a fallback', () => {
  const both = [
    { atMs: 0, route: 'slow' },
    { atMs: 0, route: 'quick' },
  ];

  it.each([
    [{ feature: false }, 0, 'slow is switched off'],
    [{ fallback: true }, 1000, 'slow did not answer in time'],
    [{ fallback: true, connections: 1, connectionWaitMs: 0 }, 1000, 'slow did not answer in time'],
  ])('stands in for what it can do without, and says why: %j', (params, atMs, why) => {
    const { told } = run(both, params);
    expect(told[0]).toEqual({ status: 'degraded', atMs, answer: { fallback: why } });
    expect(told[1].status).toBe('connections' in params ? 'rejected' : 'completed');
  });

  it.each([
    [
      { breaker: true, breakerTripRule: 'consecutive', breakerFailuresInARow: 1 },
      'its circuit breaker is open',
    ],
    [{ bulkhead: true, bulkheadPermits: 1, downstreamTimeoutMs: 5000 }, 'its bulkhead is full'],
    [{ connections: 1, connectionWaitMs: 0, downstreamTimeoutMs: 5000 }, 'no connection was free'],
  ])('says what kept it from asking: %j', (params, why) => {
    const { told } = run([both[0], { atMs: 1100, route: 'slow' }], { fallback: true, ...params });
    expect(told[1]).toEqual({
      status: 'degraded',
      atMs: 1100,
      answer: { fallback: `slow was not asked: ${why}` },
    });
  });
});

describe('memory', () => {
  const four = [0, 1, 2, 3].map((atMs) => ({ atMs, route: 'slow' }));

  it('is held by a request while it is inside, waiting or served, and no longer', () => {
    const params = { requestMb: 10, memoryMb: 100, workers: 2 };
    expect(run(four, params, [], 500).node.memoryBytes).toBe(40e6);
    expect(run(four, params).node.memoryBytes).toBe(0);
  });

  it('that is used up kills the process, which comes back after its start time', () => {
    const params = { requestMb: 10, memoryMb: 30, startMs: 2000 };
    const dead = run(four, params, [], 500).node;
    expect([dead.up, dead.died]).toEqual([false, 'out of memory']);
    const { told, node } = run([...four, { atMs: 2004, route: 'quick' }], params);
    expect([node.up, node.memoryBytes, told[4].status]).toEqual([true, 0, 'completed']);
  });
});
