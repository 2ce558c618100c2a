/**
 * A shard is split while it serves requests: 100,000 of its rows move to another shard, with 10,000 writes per
 * second.
 */
import { nodeOf } from '../../kernel/world';
import type { PlannerState } from '../../nodes/sharding/shard-planner/index';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { check } from './measure';

const WRITES_PER_SEC = 10_000;
const ROWS_MOVED = 100_000;
const SPLIT_US = 500_000;
/** A move that has not ended by then has failed. */
const LATEST_US = 60_000_000;

const shards = ['a', 'b'].map((id, i) => ({
  id,
  kind: 'shard',
  group: 'shards',
  present: i === 0,
  at: [0, 0] as const,
  params: { planner: 'planner', workers: 10, serviceTimeMs: 0.1, queueCapacity: 1000, copyTimeMs: 0.005 },
}));

const scenario: Scenario = {
  version: 2,
  title: 'A split under load',
  seed: 7,
  pace: 1,
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: {
        to: 'router',
        ratePerSec: WRITES_PER_SEC,
        writeRatio: 1,
        clients: 1,
        keys: 2 * ROWS_MOVED,
        keySkew: 0,
      },
    },
    { id: 'router', kind: 'shard-router', at: [0, 0], params: { shards: 'shards' } },
    {
      id: 'planner',
      kind: 'shard-planner',
      at: [0, 0],
      // The benchmark times the move of a range.
      params: { shards: 'shards', scheme: 'range', keys: 2 * ROWS_MOVED, batchRows: 500 },
    },
    ...shards,
  ],
  links: [
    { between: ['clients', 'router'], latencyMs: 5 },
    ...shards.map(({ id }) => ({ between: ['router', id] as const, latencyMs: 5 })),
    ...shards.map(({ id }) => ({ between: ['planner', id] as const, latencyMs: 5 })),
  ],
};

/** Simulated seconds per real second during the move, with charts, trace and checkpoints as in the playground. */
export function shardSplit(): number {
  const clip = { id: 'split', atUs: SPLIT_US, untilUs: null, muted: false };
  const log = createLog([{ ...clip, action: 'do', target: 'a', args: ['split'] }]);
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log };
  const session = new Session(builtIn, spec, { clockMs: () => performance.now() });
  session.advance(SPLIT_US);
  const planner = (): PlannerState['durable'] =>
    (nodeOf(session.sim.world, 'planner')?.state as PlannerState).durable;
  const started = performance.now();
  let untilUs = SPLIT_US;
  while (untilUs < LATEST_US && (planner().moves === 0 || planner().move !== null)) {
    untilUs += 100_000;
    session.advance(untilUs);
  }
  const tookMs = performance.now() - started;
  const { moves, map } = planner();
  const [, moved] = map.ranges;
  const hasMoved =
    moves === 1 && map.version === 2 && Math.abs(moved.to - moved.from - ROWS_MOVED) < ROWS_MOVED / 5;
  check(hasMoved, 'The rows have not moved.');
  return (untilUs - SPLIT_US) / 1000 / tookMs;
}
