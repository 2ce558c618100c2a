/**
 * The labs beside real programs: the lab's side of "Compared with real programs" in `docs/reference/accuracy.md`. A lab's
 * median must lie in the range that the program gave, unless a test says otherwise. With `FAULTLINE_LONG=1` there are 200
 * seeds, and the figures are printed.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import type { Message } from '../kernel/network/message';
import { nodeOf } from '../kernel/world';
import type { ReplicaAnswer } from '../nodes/replication/messages';
import type { ReplicaState } from '../nodes/replication/replica/state';
import { drawKeyList } from '../nodes/caching/key-lists/key-list';
import { KeyRace } from '../nodes/caching/key-lists/key-race';
import { runViewOf } from '../run/metrics/view';
import type { KnobValues } from '../scenario/model/build';
import { lab as gossip } from './gossip/lab';
import { lab as balancing } from './load-balancing/lab';
import { lesson as balancingLesson } from './load-balancing/lesson';
import { failsFast } from './load-balancing/situations';
import { lab as raft } from './raft/lab';
import { lab as limiting } from './rate-limiting/lab';
import { lab as replication } from './replication/lab';
import { presetOf, runsOf, type Measured } from './testing/measuring';
import { runFor } from './testing/runs';
import { entriesOf, traced } from './testing/traces';
import { lab as zab } from './zab/lab';

const SEEDS = isLong ? 200 : 15;
const PATIENT = { timeout: isLong ? 600_000 : 60_000 };
/** The programs ran on one machine. */
const NEAR = { 'links.latencyMs': 0.2 };
const FAILED = ['requests.failed', 'requests.timedOut', 'requests.rejected'];

function medianOf(name: string, values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const [least, p10, median, p90, most] = [0, 0.1, 0.5, 0.9, 1].map(
    (share) => sorted[Math.round(share * (sorted.length - 1))],
  );
  if (isLong) console.info(`${name}: ${median} (${[least, p10, p90, most].join(', ')})`);
  return median;
}

function expectWithin(name: string, values: readonly number[], least: number, most: number): void {
  const median = medianOf(name, values);
  expect(median, name).toBeGreaterThanOrEqual(least);
  expect(median, name).toBeLessThanOrEqual(most);
}

function expectMeanWithin(name: string, values: readonly number[], [least, most]: readonly number[]): void {
  const mean = values.reduce((sum, value) => sum + value) / values.length;
  if (isLong) console.info(`${name}: mean ${mean} (${Math.min(...values)}, ${Math.max(...values)})`);
  expect(mean, name).toBeGreaterThanOrEqual(least);
  expect(mean, name).toBeLessThanOrEqual(most);
}

// The 10th and 90th percentiles of etcd 3.4.16, from `src/tools/scripts/measure-etcd.mjs`.
describe('etcd', PATIENT, () => {
  it.each([
    [3, 0.95, 1.66],
    [5, 0.93, 1.3],
  ])('%i members are without a leader as long after a kill', (members, p10, p90) => {
    const knobs = { ...NEAR, ...presetOf(raft, 'etcd'), 'servers.present': members };
    const secs = Array.from(runsOf(raft, knobs, SEEDS, 5, 1), (run) =>
      run
        .give(`0s kill ${run.inMode('leader')[0]}`)
        .goTo(0)
        .until(() => run.inMode('leader').length > 0),
    );
    expectWithin(`etcd ${members}`, secs, p10, p90);
  });
});

describe('HAProxy', PATIENT, () => {
  it.each([
    ['pause', [2.26, 2.77], [15, 28]],
    ['kill', [1.02, 1.52], [9, 16]],
  ])('after %s a server is out as soon, and as many requests are lost', (fault, out, lost) => {
    const knobs = { ...NEAR, 'lb.probeIntervalFrom': 'end' };
    const found = Array.from(runsOf(balancing, knobs, SEEDS, 3, 0.5), (run) => {
      const { activity: happenings } = run.give(`0s ${fault} s2`).sim;
      const before = happenings.stateChanges;
      return [run.until(() => happenings.stateChanges > before), run.goTo(6).count(...FAILED)];
    });
    expectWithin(
      `HAProxy ${fault}, out`,
      found.map(([sec]) => sec),
      out[0],
      out[1],
    );
    expectWithin(
      `HAProxy ${fault}, lost`,
      found.map(([, count]) => count),
      lost[0],
      lost[1],
    );
  });

  // HAProxy's figures for its policies are means, 8 s after a fault in the lesson's system.
  it.each([
    ['roundRobin', false, [57, 70], [68, 88]],
    ['leastConnections', false, [1, 7], [111, 133]],
    ['random', false, [55, 75], [75, 96]],
    // A miss: with two different servers, the queue stays below HAProxy's range. With its independent draws it is inside.
    ['powerOfTwo', false, [0, 8], [94, 116]],
    ['powerOfTwo', true, [8, 15], [94, 116]],
  ])('%s, independent draws %s: %j are queued, and %j fail', (strategy, isIndependent, queued, failed) => {
    const knobs = {
      ...balancingLesson.opening,
      // In the measurement, the queue grew beyond the lesson's bound, and requests waited longer than its timeouts.
      'clients.timeoutMs': 0,
      'lb.serverTimeoutMs': 0,
      'servers.queueCapacity': 1000,
      'lb.strategy': strategy,
      'lb.withReplacement': isIndependent,
    };
    const after = (inputs: string[]): Measured[] =>
      Array.from(runsOf(balancing, knobs, SEEDS, 6, 0), (run) => run.give(...inputs).goTo(8));
    const queues = after(['0s slow s3 10']).map((run) => run.gauge('s3.queueLength'));
    const failures = after(failsFast('s2')).map((run) => run.count(...FAILED));
    expectMeanWithin('queued', queues, queued);
    expectMeanWithin('failed', failures, failed);
  });
});

describe('Serf', PATIENT, () => {
  const knobs = {
    ...NEAR,
    ...presetOf(gossip, 'memberlist'),
    'members.present': 10,
    'clients.ratePerSec': 1,
  };

  it('[GS15] the first member declares a killed one dead as soon, and the last one follows as closely', () => {
    const found = Array.from(runsOf(gossip, knobs, SEEDS, 10, 10), (run) => {
      const first = run.give('0s kill m7').untilMore('turnedDead');
      return [first, run.until(() => run.count('turnedDead') === 9) - first];
    });
    expectWithin(
      'Serf, first',
      found.map(([sec]) => sec),
      5,
      8.2,
    );
    expectWithin(
      'Serf, first to last',
      found.map(([, sec]) => sec),
      0.04,
      0.31,
    );
  });

  it('a pause of 3 s is never death, and one of 9 s nearly always', () => {
    const shares = (isLong ? [3, 5, 6, 7, 9] : [3, 9]).map((sec) => {
      const runs = Array.from(runsOf(gossip, knobs, SEEDS, 10, 10), (run) =>
        run.give(`0s..${sec}s pause m7`).goTo(sec + 6),
      );
      const share = runs.filter((run) => run.count('turnedDead') > 0).length / SEEDS;
      return medianOf(`Serf, dead after a pause of ${sec} s`, [share]);
    });
    expect(shares[0]).toBe(0);
    expect(shares.at(-1)).toBeGreaterThan(0.9);
  });
});

describe('ZooKeeper', PATIENT, () => {
  const knobs = {
    ...NEAR,
    ...presetOf(zab, 'zookeeper'),
    'servers.present': 3,
    'c2.firstServer': 's2',
    'clients.writeRatio': 1,
    'clients.giveUpAfterMs': 0,
  };
  // Answers that are on their way at the fault do not count.
  const writesAgain = (fault: string): number[] =>
    Array.from(runsOf(zab, knobs, SEEDS, 4, 2), (run) =>
      run.give(`0s ${fault} s3`).goTo(0.05).untilMore('requests.completed'),
    );

  // After a kill the lab is faster than ZooKeeper ever was. It must lie between the wait and ZooKeeper's median.
  it('writes work again after the wait for a better vote: at once after a kill, and 10 s later after a pause', () => {
    expectWithin('ZooKeeper kill', writesAgain('kill'), 0.2, 0.55);
    expectWithin('ZooKeeper pause', writesAgain('pause'), 10.3, 13.4);
  });

  it('[ZAB14] an idle leader is missed as soon', () => {
    const secs = Array.from(runsOf(zab, { ...knobs, 'clients.sessions': 0 }, SEEDS, 4, 2), (run) =>
      run.give('0s pause s3').untilMore('s1.elections', 's2.elections'),
    );
    expectWithin('ZooKeeper idle', secs, 9.1, 9.7);
    expect(Math.min(...secs)).toBeGreaterThanOrEqual(9);
  });
});

describe('Redis', PATIENT, () => {
  const steady = { order: 'popularity', keys: 7050, skew: 0.9, every: 20_000, scanKeys: 1128 } as const;
  const streams = [
    ['steady', steady, 62, 3],
    ['scans', { ...steady, order: 'scans', every: 4230, skew: 1.1 }, 59, 3],
    ['shifting', { ...steady, order: 'shifting', skew: 1.1 }, 80, 3],
    // In a loop Redis's hits also depend on its clock of whole seconds: 31 % at a tenth of the rate.
    ['loop', { ...steady, order: 'loop', keys: 1269 }, 52, 5],
  ] as const;

  it.each(streams)('sampled LRU has about the hits of allkeys-lru: %s', (name, plan, real, points) => {
    const list = drawKeyList({ ...plan, count: 100_000, seed: 1 });
    const { rows } = new KeyRace(list, { capacity: 1128, ttlReads: 100 }).goOn(() => true);
    const percents = new Map(rows.map(({ id, hits }) => [id, hits / 1000]));
    if (isLong) console.info(`Redis, ${name}: ${JSON.stringify([...percents])}`);
    expect(Math.abs((percents.get('sampledLru') ?? 0) - real)).toBeLessThan(points);
  });
});

describe('PostgreSQL', PATIENT, () => {
  const knobs = presetOf(replication, 'postgresql');
  const diskOf = (run: Measured, id: string) => (nodeOf(run.sim.world, id)?.state as ReplicaState).durable;
  /** The writes that db1 has acknowledged and the next primary lacks. */
  const lost = (more: KnobValues, ...inputs: string[]): number[] =>
    Array.from(runsOf(replication, { ...knobs, ...more }, SEEDS, 4, 1), (run) => {
      run.give(...inputs, '3s crash db1').goTo(3.5);
      const kept = Math.max(...['db2', 'db3'].map((id) => diskOf(run, id).store.entries.length));
      return Math.max(0, diskOf(run, 'db1').acknowledged - kept);
    });

  it('a crash loses acknowledged writes only when the replicas are behind and nobody waits for them', () => {
    const cuts = ['0s..3.1s cut db1<->db2', '0s..3.1s cut db1<->db3'];
    expectWithin('PostgreSQL, log every 500 ms', lost({ 'dbs.shipEveryMs': 500 }), 1, 5);
    expect(Math.max(...lost({}))).toBe(0);
    expectWithin('PostgreSQL, cut off', lost({}, ...cuts), 21, 30);
    expect(Math.max(...lost({ 'dbs.waitsFor': 'some' }, ...cuts))).toBe(0);
  });

  it('[RP15] readers at the primary see no write that waits for a replica', () => {
    const seen = [true, false].map((hides) => {
      const waits = { 'dbs.waitsFor': 'all', 'apps.readsFrom': 'primary', 'dbs.hidesWaiting': hides };
      const sim = traced(replication, 16, { ...knobs, ...waits }, ['8s crash db3']);
      const { acknowledged } = (nodeOf(sim.world, 'db1')?.state as ReplicaState).durable;
      const reads = entriesOf(sim, 'send')
        .map(({ subject }) => subject as Message)
        .filter(
          ({ from, type, status, sentAtUs }) =>
            from === 'db1' && type === 'read' && status === 'completed' && sentAtUs > 8e6,
        );
      expect(reads.length).toBeGreaterThan(100);
      return medianOf(`PostgreSQL, of ${reads.length} reads`, [
        reads.filter(({ body }) => (body as unknown as ReplicaAnswer).index > acknowledged).length,
      ]);
    });
    expect(seen[0]).toBe(0);
    expect(seen[1]).toBeGreaterThan(50);
  });
});

describe('nginx', PATIENT, () => {
  it('[RL9] a client within its limit waits no longer than behind a token bucket', () => {
    const knobs = { ...presetOf(limiting, 'nginx'), 'bot.ratePerSec': 0 };
    const others: KnobValues[] = [
      { 'gateways.limiterAlgorithm': 'tokenBucket' },
      {},
      { 'gateways.limiterPassesAtOnce': false },
    ];
    const [tokens, atOnce, later] = others.map((more) =>
      runViewOf(runFor(limiting, 30, { knobs: { ...knobs, ...more } })).mean('responseTimeMs'),
    );
    expectWithin('nginx, wait', [atOnce - tokens], -20, 20);
    expectWithin('nginx, wait of the plain bucket', [later - tokens], 180, 220);
  });
});
