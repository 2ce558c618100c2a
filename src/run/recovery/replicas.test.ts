import { beforeAll, describe, expect, it } from 'vitest';
import type { ParamValues } from '../../kernel/shared/params';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { inputsOf } from '../../labs/testing/runs';
import { runPlan, type Ask, type Nodes } from '../../nodes/testing/plan';
import { loadAllParts } from '../../scenario/model/parts';
import { laggingReplicas } from './replicas';

/** Four replicas, `s1` to `s4`, of which `s1` gets the writes. */
interface Cluster {
  kind: string;
  params?: ParamValues;
  /** Settings of `s1` alone. */
  first?: ParamValues;
  others?: Nodes;
  write?: (serial: number) => Partial<Ask>;
}

function command(serial: number): Partial<Ask> {
  return {
    body: { session: 'a', serial, operation: { $shared: true, kind: 'write', key: 0, value: serial } },
  };
}

function signedRequest(id: number): Partial<Ask> {
  const signed = { $shared: true, id, client: 'caller', session: `user ${id}`, amount: 1 };
  return { type: 'request', body: { type: 'request', signed } };
}

function produce(serial: number): Partial<Ask> {
  const records = {
    $shared: true,
    producer: 'caller',
    era: -1,
    sequence: 0,
    keys: [0],
    numbers: [serial],
    madeAtUs: [0],
  };
  return { type: 'produce', body: { partition: 0, acks: 'leader', records } };
}

const RAFT: Cluster = {
  kind: 'raft-server',
  params: { electionTimeoutMinMs: 800, electionTimeoutMaxMs: 1600 },
  first: { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 200 },
  write: command,
};
const QUORUM: Cluster = { kind: 'quorum-node', params: { replicas: 4 } };
const STANDBY = { standby: true, copies: 's' };
const REGION = { shipEveryMs: 2000, requestMs: 1 };

/** Each write is one item of replicated data, so a replica that is cut off during three writes lacks three. */
const CLUSTERS: readonly (Cluster & { lacks: string })[] = [
  { ...RAFT, lacks: '3 log entries' },
  { kind: 'zab-server', write: command, lacks: '3 transactions' },
  {
    kind: 'paxos-server',
    params: { patienceMs: 30_000 },
    first: { patienceMs: 400 },
    write: command,
    lacks: '3 log entries',
  },
  { kind: 'pbft-replica', write: signedRequest, lacks: '3 committed requests' },
  { kind: 'replica', params: { shipEveryMs: 2000 }, lacks: '3 writes' },
  { kind: 'region', params: REGION, lacks: '3 writes' },
  { kind: 'region', params: { ...REGION, writesAt: 'nearest' }, lacks: '3 writes' },
  { ...QUORUM, lacks: '3 writes' },
  {
    kind: 'peer-replica',
    params: { pullEveryMs: 2000 },
    write: (value) => ({ body: { value, needs: {} } }),
    lacks: '3 writes',
  },
  {
    kind: 'log-broker',
    params: { controller: 'controller', requestTimeoutMs: 1000 },
    others: { controller: { kind: 'log-controller', params: { brokers: 's', partitions: 1 } } },
    write: produce,
    lacks: '3 records',
  },
  { kind: 'queue', params: STANDBY, lacks: '3 updates' },
  { kind: 'broker', params: STANDBY, lacks: '3 updates' },
  {
    kind: 'cache',
    params: STANDBY,
    write: (value) => ({ type: 'set', body: { value, version: value } }),
    lacks: '3 updates',
  },
];

function start(
  { kind, params, first, others, write }: Cluster,
  writesAtMs: readonly number[],
  faults: readonly string[] = [],
  latencyMs = 20,
): Simulation {
  const replica = { kind, group: 's', params: { group: 's', ...params } };
  const s1 = { ...replica, params: { ...replica.params, ...first } };
  const asks = writesAtMs.map((atMs, i): Ask => ({
    atMs,
    type: 'write',
    key: i,
    body: { value: i + 1 },
    ...write?.(i + 1),
  }));
  const nodes = { s1, s2: replica, s3: replica, s4: replica, ...others };
  return runPlan(nodes, asks, { untilMs: 0, inputs: inputsOf(faults), latencyMs }).sim;
}

function lagAt(sim: Simulation, seconds: number): string[] {
  sim.advance(seconds * US_PER_S);
  return laggingReplicas(sim).map(({ id, lacks }) => `${id}: ${lacks}`);
}

/** The times of writes at 25 a second, from 2 s to 8 s. */
const STEADY = Array.from({ length: 150 }, (_, i) => 2000 + 40 * i);
const CUT_OFF = '5s..11s partition s2 | s1,s3,s4';

function expectNoLag(sim: Simulation): void {
  for (let us = 0; us < 11 * US_PER_S; us += 70 * US_PER_MS)
    expect(lagAt(sim, us / US_PER_S), `at ${us} µs`).toEqual([]);
}

beforeAll(loadAllParts);

describe.each(CLUSTERS)('a $kind', (cluster) => {
  it('does not lag while writes are in flight or wait for their batch', () => {
    expectNoLag(start(cluster, STEADY));
  });

  it('lacks the writes that it has missed, until it has caught up', () => {
    const sim = start(cluster, [2000, 6000, 6200, 6400, 12_000], [CUT_OFF]);
    expect(lagAt(sim, 10.5)).toEqual([`s2: ${cluster.lacks}`]);
    expect(lagAt(sim, 19)).toEqual([]);
  });
});

describe('lagging replicas', () => {
  it('are listed worst first, and only while they run', () => {
    // s3 misses the writes at 2 s and 4 s, s2 only the second.
    const sim = start({ kind: 'replica' }, [2000, 4000], ['1s cut s1->s3', '1s crash s4', '3s cut s1->s2']);
    expect(lagAt(sim, 6)).toEqual(['s3: 2 writes', 's2: 1 write']);
  });

  it('include one that has received a write, but is too slow to apply it', () => {
    // Applying takes 100 × 100 ms, so the write at 1 s is visible at about 11 s.
    const sim = start(
      { kind: 'replica', params: { applyTimeMs: 100, applyShape: 'constant' } },
      [1000],
      ['0s slow s2 100'],
    );
    expect(lagAt(sim, 10)).toEqual(['s2: 1 write']);
    expect(lagAt(sim, 12)).toEqual([]);
  });

  it('do not include those behind links that are slow by design', () => {
    expectNoLag(start({ kind: 'replica' }, STEADY, [], 2000));
  });

  it('include a Raft follower from the moment at which it restarts without its disk', () => {
    // The leader's no-op and two writes.
    const sim = start(
      { ...RAFT, params: { ...RAFT.params, losesDisk: true } },
      [1000, 2000],
      ['3s..4s crash s2'],
    );
    expect(lagAt(sim, 4)).toEqual(['s2: 3 log entries']);
  });

  it('include a deposed Raft leader, although its log is the longest', () => {
    // Its two writes are never committed, and it lacks the no-op of the new leader.
    const sim = start(RAFT, [2000, 2100], ['1s partition s1 | s2,s3,s4']);
    expect(lagAt(sim, 9)).toEqual(['s1: 1 log entry']);
  });

  it('do not include a Raft server that is no longer a member', () => {
    expectNoLag(start(RAFT, STEADY, ['1s do s2 removeMember']));
  });

  it.each<ParamValues>([{ replicas: 2 }, { replicas: 4, sendTo: 'needed' }])(
    'do not include a quorum node that is not meant to get a write: %o',
    (params) => {
      expectNoLag(start({ ...QUORUM, params }, STEADY));
    },
  );

  it('include a quorum node that misses the writes of one hot key', () => {
    const sim = start({ ...QUORUM, write: () => ({ key: 0 }) }, STEADY, [CUT_OFF]);
    expect(lagAt(sim, 7.5)).toEqual(['s2: 1 write']);
  });

  it('include a quorum node that nothing repairs', () => {
    const sim = start({ ...QUORUM, params: { replicas: 4, handoff: 'off' } }, [6000], [CUT_OFF]);
    expect(lagAt(sim, 60)).toEqual(['s2: 1 write']);
  });
});
