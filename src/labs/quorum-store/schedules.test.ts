/**
 * Random settings and faults. While quorums overlap and reads repair first, one order of the operations explains all
 * answers to clients.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import { createStreams, nextBelow, streamOffset } from '../../kernel/random/random';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import { historyOf } from '../../nodes/quorum/invariants/support/quorum';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { inputsOf } from '../testing/runs';
import { lab } from './lab';

const SCHEDULES = isLong ? 1_000 : 30;
const END_SEC = 7;
const NODES = ['s1', 's2', 's3', 's4', 's5'];
const CLIENTS = ['c1', 'c2'];

type Pick = (n: number) => number;

function faultOf(pick: Pick): string {
  const one = NODES[pick(NODES.length)];
  const others = [...NODES, ...CLIENTS].filter((id) => id !== one);
  const other = others[pick(others.length)];
  const fromMs = pick(6_000);
  const toMs = fromMs + [50, 300, 1_500, 4_000][pick(4)];
  const faults = [
    `crash ${one}`,
    `isolate ${one}`,
    `pause ${one}`,
    `slow ${one} 20`,
    `latency ${one}<->${other} 300ms`,
    `loss ${one}<->${other} 50%`,
    `cut ${one}->${other}`,
    `partition s1,s2,c1 | s3,s4,s5,c2`,
  ];
  return `${fromMs}ms..${toMs}ms ${faults[pick(faults.length)]}`;
}

/** Settings under which the store promises such an order. */
function scheduleOf(seed: number): { knobs: KnobValues; inputs: string[] } {
  const streams = createStreams();
  const offset = streamOffset(streams, seed, 'schedule');
  const pick: Pick = (n) => nextBelow(streams.words, offset, n);
  const of = <T>(values: readonly T[]): T => values[pick(values.length)];
  // Disks range from instant ones to disks that are slower than the timeout of coordinators.
  const [writeTimeMs, replicaTimeoutMs] = of([
    [0, 200],
    [40, 100],
    [100, 200],
    [150, 200],
  ]);
  const knobs = {
    'nodes.writeTimeMs': writeTimeMs,
    'nodes.replicaTimeoutMs': replicaTimeoutMs,
    'nodes.suspectForMs': of([0, 300, 2_000]),
    'nodes.handoff': of(['hints', 'hints', 'hints', 'off']),
    'nodes.handoffEveryMs': of([100, 1_000]),
    'nodes.antiEntropyMs': of([0, 500]),
    'nodes.sendTo': of(['all', 'needed']),
    'nodes.readLevel': of(['quorum', 'all']),
    'nodes.writeLevel': of(['quorum', 'all']),
    'nodes.replicas': of([2, 3, 5]),
    'clients.sessions': of([2, 6]),
    'clients.thinkTimeMs': of([50, 100]),
    'clients.keys': of([1, 4, 50]),
    'clients.deleteRatio': seed % 2 === 0 ? 0 : 0.2,
  };
  return { knobs, inputs: Array.from({ length: pick(4) }, () => faultOf(pick)) };
}

/** Reads that returned several values at once. A store that keeps only the later write never does that. */
function toldSeveral(sim: Simulation): unknown[] {
  return sim.world.nodes.flatMap((node) => {
    const history = historyOf(node)?.history;
    const records = history?.items.slice(0, history.length) ?? [];
    return records.flatMap(({ result }) => (Array.isArray(result?.value) ? [result.value] : []));
  });
}

describe(`${SCHEDULES} random settings and faults`, { timeout: 600_000 }, () => {
  it('every promise holds, and no write is read as two', () => {
    let reads = 0;
    for (let seed = 1; seed <= SCHEDULES; seed++) {
      const { knobs, inputs } = scheduleOf(seed);
      const sim = new Simulation(buildModel(builtIn, lab.scenario, knobs, seed, lab.invariants));
      sim.setInputs(inputsOf(inputs));
      sim.advance(END_SEC * US_PER_S, 15_000);
      const says = `seed ${seed}: ${JSON.stringify(knobs)} ${inputs.join('; ')}`;
      expect(toldSeveral(sim), says).toEqual([]);
      expect(
        invariantStatuses(sim).filter(({ brokenAtUs }) => brokenAtUs >= 0),
        says,
      ).toEqual([]);
      reads += sim.world.nodes.reduce((sum, node) => sum + (historyOf(node)?.history.length ?? 0), 0);
    }
    expect(reads).toBeGreaterThan(50 * SCHEDULES);
  });
});

describe('disks that take half as long as coordinators wait', () => {
  it.each<{ seed: number; untilSec: number; knobs: KnobValues }>([
    {
      seed: 5,
      untilSec: 30,
      knobs: { 'nodes.writeTimeMs': 100, 'nodes.replicaTimeoutMs': 200 },
    },
    {
      seed: 2,
      untilSec: 12,
      knobs: {
        'nodes.writeTimeMs': 40,
        'nodes.replicaTimeoutMs': 200,
        'clients.sessions': 12,
        'clients.thinkTimeMs': 50,
        'clients.keys': 50,
      },
    },
  ])('one order explains all answers: seed $seed', ({ seed, untilSec, knobs }) => {
    const sim = new Simulation(buildModel(builtIn, lab.scenario, knobs, seed, lab.invariants));
    sim.advance(untilSec * US_PER_S);
    expect(toldSeveral(sim)).toEqual([]);
    expect(invariantStatuses(sim).map(({ brokenAtUs }) => brokenAtUs)).toEqual([-1, -1, -1]);
  });
});
