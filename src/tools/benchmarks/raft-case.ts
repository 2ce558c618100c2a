/**
 * The cost of a search: short runs of a Raft cluster with a start, a leader, its crash and a new leader. A run has
 * 198 events on average.
 */
import type { Input } from '../../kernel/shared/input';
import { Simulation, type SimulationOptions } from '../../kernel/simulation';
import { clearRecorder, createRecorder } from '../../kernel/trace/trace';
import { lab } from '../../labs/raft/lab';
import type { Durable } from '../../patterns/raft/index';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { rateOf, sized } from './measure';

const SERVERS = ['s1', 's2', 's3', 's4', 's5'];
const RUNS = 4_000;
const CRASH_AFTER_US = 1_000_000;

const cluster: Scenario = {
  version: 2,
  title: 'Raft',
  seed: 1,
  pace: 1,
  nodes: SERVERS.map((id) => ({
    id,
    kind: 'raft-server',
    group: 'servers',
    at: [0, 0],
    params: {
      group: 'servers',
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 300,
      heartbeatIntervalMs: 50,
    },
  })),
  links: SERVERS.flatMap((id, index) =>
    SERVERS.slice(index + 1).map((other) => ({ between: [id, other] as const, latencyMs: 5 })),
  ),
};

/** Runs on until a server leads a term after `term`. @returns its id and term */
function untilLeader(sim: Simulation, term: number): { id: string; term: number } {
  for (;;) {
    for (const { id, up, mode, state } of sim.world.nodes) {
      if (!up || mode !== 'leader') continue;
      const { durable } = state as { durable: Durable };
      if (durable.currentTerm > term) return { id, term: durable.currentTerm };
    }
    if (sim.advance(Infinity, Infinity, true) === 0) throw new Error('A cluster has come to a halt.');
  }
}

/** Runs some thousand clusters, each with its own seed. */
function runClusters(options: SimulationOptions, first: number): void {
  const model = buildModel(builtIn, cluster, {}, 1, lab.invariants);
  for (let seed = first; seed < first + sized(RUNS); seed++) {
    if (options.recorder) clearRecorder(options.recorder);
    const sim = new Simulation(model, { ...options, seed });
    const before = untilLeader(sim, 0);
    const crash: Input = {
      id: 'crash',
      atUs: sim.world.nowUs + CRASH_AFTER_US,
      untilUs: null,
      action: 'crash',
      target: before.id,
      args: [],
      muted: false,
    };
    sim.setInputs([crash]);
    untilLeader(sim, before.term);
    if (sim.activity.invariantsBroken > 0) throw new Error('A promise was broken.');
  }
}

/** Runs per second, with or without metric windows and trace. */
function runsPerSecond(options: SimulationOptions): number {
  let first = 1;
  const millions = rateOf(() => {
    runClusters(options, first);
    first += RUNS;
    return sized(RUNS);
  });
  return millions * 1e6;
}

/** With the trace hash and every invariant of the lab, which is the most that a search needs. */
export function raftSearch(): number {
  return runsPerSecond({ without: ['windows'] });
}

/** With metric windows and the trace as well. */
export function raftWhole(): number {
  return runsPerSecond({ recorder: createRecorder() });
}
