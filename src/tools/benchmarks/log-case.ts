/** A partitioned log under load: 50,000 records per second in twelve topic partitions, while a view is open. */
import { nodeOf } from '../../kernel/world';
import type { ResultsState } from '../../nodes/partitioned-log/results/state';
import type { TopicPartitions } from '../../nodes/partitioned-log/view';
import { arrivedCount } from '../../patterns/partitioned-log/index';
import { snapshotNode } from '../../run/cards/summaries';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { check } from './measure';

const RECORDS_PER_SEC = 50_000;
const PARTITIONS = 12;
const FROM_US = 1_000_000;
const UNTIL_US = 4_000_000;
/** The interval at which the view asks for data. */
const LOOK_US = 200_000;

const brokers = ['b1', 'b2', 'b3'];
const consumers = ['c1', 'c2', 'c3', 'c4'];

const scenario: Scenario = {
  version: 2,
  title: 'A log under load',
  seed: 7,
  pace: 1,
  nodes: [
    {
      id: 'producers',
      kind: 'log-producer',
      at: [0, 0],
      params: { brokers: 'brokers', ratePerSec: RECORDS_PER_SEC, keys: 10_000, keySkew: 0, lingerMs: 10 },
    },
    {
      id: 'controller',
      kind: 'log-controller',
      at: [0, 0],
      params: { brokers: 'brokers', partitions: PARTITIONS },
    },
    ...brokers.map((id) => ({
      id,
      kind: 'log-broker',
      group: 'brokers',
      at: [0, 0] as const,
      params: { controller: 'controller', minInSync: 2, retentionSec: 10 },
    })),
    {
      id: 'group',
      kind: 'group-coordinator',
      at: [0, 0],
      params: { controller: 'controller', consumers: 'consumers', joinWaitMs: 100 },
    },
    ...consumers.map((id) => ({
      id,
      kind: 'log-consumer',
      group: 'consumers',
      at: [0, 0] as const,
      params: {
        brokers: 'brokers',
        coordinator: 'group',
        results: 'results',
        serviceTimeMs: 0.02,
        atOnce: 500,
        resetTo: 'earliest',
      },
    })),
    { id: 'results', kind: 'results', at: [0, 0] },
  ],
  links: [
    ...brokers.flatMap((id, i) => [
      { between: ['producers', id] as const, latencyMs: 1 },
      { between: ['controller', id] as const, latencyMs: 1 },
      ...brokers.slice(i + 1).map((other) => ({ between: [id, other] as const, latencyMs: 1 })),
      ...consumers.map((consumer) => ({ between: [id, consumer] as const, latencyMs: 1 })),
    ]),
    { between: ['controller', 'group'], latencyMs: 1 },
    ...consumers.flatMap((id) => [
      { between: [id, 'group'] as const, latencyMs: 1 },
      { between: [id, 'results'] as const, latencyMs: 1 },
    ]),
  ],
};

/** Simulated seconds per real second, with charts, trace and checkpoints as in the playground. */
export function partitionedLog(): number {
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log: createLog([]) };
  const session = new Session(builtIn, spec, { clockMs: () => performance.now() });
  session.advance(FROM_US);
  const done = (): number => {
    const { durable } = nodeOf(session.sim.world, 'results')?.state as ResultsState;
    return [...durable.producers.values()].reduce((sum, { arrivals }) => sum + arrivedCount(arrivals), 0);
  };
  const before = done();
  const started = performance.now();
  for (let us = FROM_US; us < UNTIL_US; us += LOOK_US) {
    session.advance(us + LOOK_US);
    for (const node of session.sim.world.nodes) {
      snapshotNode<TopicPartitions>(session.sim, node, { name: 'topic-partitions', ask: null });
    }
  }
  const tookMs = performance.now() - started;
  const handled = ((done() - before) * 1e6) / (UNTIL_US - FROM_US);
  check(handled > 0.95 * RECORDS_PER_SEC, 'The consumers have not kept up.');
  return (UNTIL_US - FROM_US) / 1000 / tookMs;
}
