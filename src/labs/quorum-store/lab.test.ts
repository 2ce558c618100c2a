/** Results that this lab must show in addition to its experiments. The tests of every lab check the experiments. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { QuorumNodeState } from '../../nodes/quorum/quorum-node/index';
import { versionsIn } from '../../patterns/quorum/index';
import type { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('quorum-store');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 120_000 };

const CLIENTS = ['c1', 'c2'];
const NODES = ['s1', 's2', 's3', 's4', 's5'];

function staleReads(session: Session): number {
  const view = runViewOf(session);
  return CLIENTS.reduce((sum, id) => sum + view.count(`${id}.staleReads`), 0);
}

describe('R + W > N, strict, clocks that agree, disks kept', BUSY, () => {
  const faults = [
    [],
    ['3s..8s crash s1', '9s..14s crash s3'],
    ['3s..8s partition s1,s2,c1 | s3,s4,s5,c2'],
    ['3s..14s loss s1<->s3 30%', '3s..14s loss s3<->s5 30%'],
    ['3s..9s pause s5', '4s..12s slow s3 20'],
  ];

  const levels = [
    { read: 'quorum', write: 'quorum', seed: 1 },
    { read: 'one', write: 'all', seed: 2 },
    { read: 'all', write: 'one', seed: 3 },
  ];

  it.each(faults.flatMap((inputs) => levels.map((level) => ({ inputs, ...level }))))(
    'no read is older than the newest write acknowledged before it: $inputs, R $read, W $write',
    ({ inputs, read, write, seed }) => {
      const knobs = { 'clients.keys': 1, 'nodes.readLevel': read, 'nodes.writeLevel': write };
      const session = runFor(lab, 16, { knobs, inputs, seed });
      expect(staleReads(session)).toBe(0);
      expect(runViewOf(session).held('no-stale-quorum-read')).toBe(true);
      expect(runViewOf(session).held('acknowledged-writes-kept')).toBe(true);
    },
  );

  it.each([1, 2, 3])('and the history is linearizable with repair before the reply: seed %i', (seed) => {
    for (const inputs of faults) {
      const knobs = { 'clients.keys': 1, 'clients.thinkTimeMs': 30 };
      const session = runFor(lab, 16, { knobs, inputs, seed });
      expect(runViewOf(session).held('linearizable'), inputs.join(', ')).toBe(true);
    }
  });
});

describe('what cannot be is refused', () => {
  it.each([
    [
      'nodes.readCount',
      'readLevel',
      'Read quorum (R) (4) must be at most Replication factor (N) (3): a read cannot',
    ],
    [
      'nodes.writeCount',
      'writeLevel',
      'Write quorum (W) (4) must be at most Replication factor (N) (3): a write cannot',
    ],
  ])('%s above N', (target, level, sentence) => {
    const knobs = { [`nodes.${level}`]: 'count', [target]: 4 };
    expect(() => buildModel(builtIn, lab.scenario, knobs)).toThrow(sentence);
    const session = runFor(lab, 2, {
      knobs: { [`nodes.${level}`]: 'count' },
      inputs: [`1s set ${target} 4`],
    });
    expect(session.refusals.take().map((one) => one.sentence)).toEqual([expect.stringContaining(sentence)]);
    // This number has no effect while a consistency level is set.
    expect(() => buildModel(builtIn, lab.scenario, { [target]: 4 })).not.toThrow();
  });
});

describe('a partition', BUSY, () => {
  it('splits the answers by side, and each side is answered by its own nodes', () => {
    const session = sharedRun(lab, experimentOf(lab, 'split'), true);
    const view = runViewOf(session);
    for (const client of CLIENTS) expect(view.count(`${client}.answered`, 7, 12)).toBeGreaterThan(10);
    const strict = runViewOf(sharedRun(lab, experimentOf(lab, 'split')));
    expect(strict.count('c1.answered', 7, 12)).toBe(0);
    expect(strict.count('c2.answered', 7, 12)).toBeGreaterThan(10);
  });
});

describe('handing over', BUSY, () => {
  /** The number of keys for which a node lacks data that all other replicas have. */
  function lacking(session: Session, id: string): number {
    const { world } = session.sim;
    const storeOf = (node: string) => (nodeOf(world, node)?.state as QuorumNodeState).durable.store;
    const newest = new Map<number, number>();
    for (const node of NODES)
      for (const [key, versions] of storeOf(node))
        newest.set(key, Math.max(newest.get(key) ?? 0, versions[0].stampUs));
    return [...newest].filter(([key, stampUs]) => {
      const having = NODES.filter((node) => versionsIn(storeOf(node), key).at(0)?.stampUs === stampUs);
      return !having.includes(id) && having.length < 3;
    }).length;
  }

  it.each(['handoff', 'anti-entropy'])('%s: s3 lacks nothing in the end, and something without', (id) => {
    expect(lacking(sharedRun(lab, experimentOf(lab, id)), 's3')).toBe(0);
    expect(lacking(sharedRun(lab, experimentOf(lab, id), true), 's3')).toBeGreaterThan(2);
  });
});

describe('figures of the story', BUSY, () => {
  it.each([
    ['new-then-old', 'linearizable', 'the new value and a later one the old'],
    ['skewed-clock', 'acknowledged-writes-kept', '500 ms ahead'],
    ['deleted-value-returns', 'no-stale-quorum-read', 'a deleted value back'],
    ['first-acknowledgement', 'acknowledged-writes-kept', 'The first acknowledgement counts'],
    ['clocks-only', 'acknowledged-writes-kept', 'Version vectors without dots'],
  ])('say when the invariant of %s breaks', (id, invariantId, words) => {
    const { model, sim, spec } = sharedRun(lab, experimentOf(lab, id));
    const index = model.invariants.findIndex((invariant) => invariant.id === invariantId);
    const brokenSec = sim.world.invariants[index].brokenAtUs / US_PER_S;
    expect(spec.seed).toBe(7);
    expect(story).toMatch(new RegExp(`${words}\\][^]{0,200}seed 7 [^]{0,90} ${brokenSec.toFixed(1)} s`));
  });
});
