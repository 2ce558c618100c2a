/** Small partitioned logs for tests: all nodes have the defaults of their kinds, and links have no delay. */
import type { Input } from '../../../kernel/shared/input';
import type { ParamValue } from '../../../kernel/shared/params';
import { Simulation } from '../../../kernel/simulation';
import { US_PER_S } from '../../../kernel/shared/time';
import { nodeOf } from '../../../kernel/world';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario, ScenarioNode } from '../../../scenario/system/types';
import type { BrokerState } from '../log-broker/index';
import type { LogConsumerState } from '../log-consumer/index';

type Params = Readonly<Record<string, ParamValue>>;

type Cluster = {
  consumers: number;
  partitions: number;
  /** Differences from the defaults, by kind or id of a node. */
  params?: Readonly<Record<string, Params>>;
  inputs?: readonly Input[];
};

const BROKERS = ['b1', 'b2', 'b3'];

export function clusterScenario({ consumers: count, partitions, params = {} }: Cluster): Scenario {
  const consumers = Array.from({ length: count }, (_, i) => `c${i + 1}`);
  const node = (id: string, kind: string, own: Params, group?: string): ScenarioNode => ({
    id,
    kind,
    at: [0, 0],
    ...(group === undefined ? {} : { group }),
    params: { ...own, ...params[kind], ...params[id] },
  });
  const reads = { brokers: 'brokers', coordinator: 'group', resetTo: 'earliest' };
  const between = (from: readonly string[], to: readonly string[]) =>
    from.flatMap((a) => to.map((b) => ({ between: [a, b] as const })));
  return {
    version: 2,
    title: '',
    seed: 1,
    pace: 1,
    nodes: [
      node('producers', 'log-producer', { brokers: 'brokers', lingerMs: 0 }),
      node('controller', 'log-controller', { brokers: 'brokers', partitions }),
      ...BROKERS.map((id) => node(id, 'log-broker', { controller: 'controller', storeTimeMs: 0 }, 'brokers')),
      node('group', 'group-coordinator', {
        controller: 'controller',
        consumers: 'consumers',
        joinWaitMs: 100,
      }),
      ...consumers.map((id) => node(id, 'log-consumer', { ...reads, results: 'results' }, 'consumers')),
      node('results', 'results', { writeTimeMs: 0 }),
    ],
    links: [
      ...between(['producers', 'controller'], BROKERS),
      ...between(['b1'], ['b2', 'b3']),
      ...between(['b2'], ['b3']),
      ...between(BROKERS, consumers),
      ...between(['group'], [...consumers, 'controller']),
      ...between(consumers, ['results']),
    ],
  };
}

export function runCluster(cluster: Cluster, untilSec: number): Simulation {
  const sim = new Simulation(buildModel(builtIn, clusterScenario(cluster)), {
    without: ['hash', 'invariants'],
  });
  sim.setInputs(cluster.inputs ?? []);
  sim.advance(untilSec * US_PER_S);
  return sim;
}

export function brokerIn(sim: Simulation, id: string): BrokerState {
  return nodeOf(sim.world, id)?.state as BrokerState;
}

export function consumerIn(sim: Simulation, id: string): LogConsumerState {
  return nodeOf(sim.world, id)?.state as LogConsumerState;
}
