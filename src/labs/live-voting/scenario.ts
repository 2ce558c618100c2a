import type { Scenario, ScenarioLink, ScenarioNode } from '../../scenario/system/types';

export const VOTERS = 100_000;
const CHEATS = ['cheat1', 'cheat2'];
export const GATEWAYS = ['gateway1', 'gateway2'];
export const BROKERS = ['log1', 'log2'];
/** Each has the number of its partition. */
export const TALLIES = ['tally0', 'tally1', 'tally2'];

const voting = { to: 'gateways', triesOthers: true, writeRatio: 1, timeoutMs: 5000 };

const nodes: ScenarioNode[] = [
  {
    id: 'voters',
    kind: 'traffic-source',
    at: [0, 0],
    // The key of a request is its option. With this skew, A gets 60 %.
    params: { ...voting, ratePerSec: 10, arrivals: 'even', clients: VOTERS, keys: 4, keySkew: 1.5 },
  },
  ...GATEWAYS.map((id, i): ScenarioNode => ({
    id,
    kind: 'gateway',
    group: 'gateways',
    at: [0, 340 + i * 170],
    params: {
      to: 'intake',
      toTimeoutMs: 4500,
      stamps: true,
      scope: 'alone',
      limiterLimit: 1,
      limiterBurst: 3,
      limitFields: 'draft10',
      dropsCancelled: true,
    },
  })),
  {
    id: 'intake',
    kind: 'vote-intake',
    at: [360, 510],
    params: { brokers: 'log', lingerMs: 20, requestTimeoutMs: 1000, deliveryTimeoutMs: 3500 },
  },
  ...BROKERS.map((id, i): ScenarioNode => ({
    id,
    kind: 'log-broker',
    group: 'log',
    at: [360, i * 170],
    params: {
      controller: 'log-controller',
      replicaLagMs: 1500,
      storeTimeMs: 5,
      requestTimeoutMs: 1000,
      heartbeatMs: 250,
      segmentRecords: 100,
    },
  })),
  ...TALLIES.map((id, first): ScenarioNode => ({
    id,
    kind: 'vote-tally',
    group: 'tallies',
    at: [720, first * 170],
    params: {
      brokers: 'log',
      store: 'store',
      servers: TALLIES.length,
      first,
      votesPerSec: 100,
      snapshotMs: 5000,
    },
  })),
  { id: 'store', kind: 'tally-store', at: [1080, 170], params: { controller: 'log-controller' } },
  { id: 'display', kind: 'vote-display', at: [1080, 510], params: { store: 'store' } },
  {
    id: 'log-controller',
    kind: 'log-controller',
    at: [720, 510],
    params: { brokers: 'log', partitions: 3, copies: 2, sessionTimeoutMs: 1500, preferMs: 5000 },
  },
  ...CHEATS.map((id, i): ScenarioNode => ({
    id,
    kind: 'traffic-source',
    group: 'cheats',
    present: false,
    at: [0, 680 + i * 170],
    params: { ...voting, ratePerSec: 100, clients: 1000, firstClient: VOTERS, firstKey: 3 },
  })),
];

function linked(from: readonly string[], to: readonly string[], latencyMs: number): ScenarioLink[] {
  return from.flatMap((a) => to.map((b): ScenarioLink => ({ between: [a, b], latencyMs })));
}

const links = [
  ...linked(['voters', ...CHEATS], GATEWAYS, 100),
  ...linked(GATEWAYS, ['intake'], 40),
  ...linked(['intake'], BROKERS, 30),
  ...linked(['log1'], ['log2'], 10),
  ...linked(BROKERS, ['log-controller'], 20),
  // First each tally and the leader of its partition, then each tally and the other broker.
  ...[0, 1].flatMap((other) => TALLIES.flatMap((id, i) => linked([BROKERS[(i + other) % 2]], [id], 40))),
  ...linked(TALLIES, ['store'], 40).map((link) => ({ ...link, oneWay: true })),
  ...linked(['store'], ['log-controller'], 20),
  ...linked(['store'], ['display'], 40),
];

export const scenario: Scenario = { version: 2, title: 'Live voting', seed: 1, pace: 1, nodes, links };
