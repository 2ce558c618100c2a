/** What a balancer's card shows of its strategy: the rule, and for each server the data that the rule reads. */
import { mix32, type Message } from '../../../kernel/index';
import type { BoundedRing, PlainRing } from '../../../patterns/balancing/bounded-ring';
import { expectedLatencyMs, type PeakEwma } from '../../../patterns/balancing/peak-ewma';
import { capacityOf } from '../../../patterns/consistent-hashing/capacity';
import { nextVirtualNode } from '../../../patterns/consistent-hashing/ring';
import { getsRequests } from '../../../patterns/health/index';
import { clientFields } from '../../toolkit/client-fields';
import type { Choice, Criterion, HashRing } from '../../display/details/choice';
import type { Seen } from '../../display/details/contract';
import { heldUs, PRESENT_SEC, sentOf } from '../../display/details/sent';
import { knownLoad, type BalancerContext } from './fleet';
import type { BalancerNodeState } from './state';
import { strategyChangedAtUs } from './strategy-change';

export type Balancer = Seen<BalancerNodeState, BalancerContext['params']>;

type Server = { id: string; weight: number; load: number };
type Rule = Choice & { criterionOf: (server: Server) => Criterion };

const SAMPLED_TURNS = 10;
const CLIENTS_PER_SERVER = 3;
const HASH_RANGE = 2 ** 32;

const clientOf = (message: Message): number => clientFields(message).client ?? 0;

/** The recent requests that the present strategy has assigned, oldest first. */
function picksOf(seen: Balancer): Message[] {
  const oldestUs = seen.isFreePlay ? seen.nowUs - PRESENT_SEC * seen.secondUs : -Infinity;
  const sinceUs = Math.max(oldestUs, strategyChangedAtUs(seen.world, seen.node.id));
  return sentOf(seen)
    .map(({ message }) => message)
    .filter(({ from, role, sentAtUs }) => from === seen.node.id && role === 'request' && sentAtUs > sinceUs);
}

/** Consecutive picks. The sample is renewed only now and then, so that it can be read. */
function sampleOf(seen: Balancer, count: number): Message[] {
  const [picks, untilUs] = [picksOf(seen), seen.nowUs - (seen.nowUs % heldUs(seen, 2))];
  const end = Math.max(count, picks.findLastIndex(({ sentAtUs }) => sentAtUs <= untilUs) + 1);
  return picks.slice(end - count, end);
}

function turnsOf(sample: readonly Message[], id: string): number[] {
  return sample.flatMap(({ to }, turn) => (to === id ? turn : []));
}

function inTurn(seen: Balancer, servers: readonly Server[], isWeighted: boolean): Rule {
  const picks = sampleOf(seen, SAMPLED_TURNS + servers.length);
  // Starting at the first server keeps the pattern in place from one sample to the next.
  const first = picks.slice(0, servers.length).findIndex(({ to }) => to === servers[0].id);
  const sample = picks.slice(Math.max(0, first)).slice(0, SAMPLED_TURNS);
  return {
    symbol: 'cycle',
    caption: isWeighted
      ? ['Each cycle has one turn per unit of weight', 'More weight, more turns']
      : ['Consecutive requests go to each server in turn', 'Each server in turn'],
    criterionOf: ({ id, weight }) => ({
      is: 'turns',
      turns: turnsOf(sample, id),
      ...(isWeighted && { weight }),
    }),
  };
}

function atRandom(seen: Balancer): Rule {
  const sample = sampleOf(seen, SAMPLED_TURNS);
  return {
    symbol: 'die',
    caption: ['Consecutive requests: a new draw for each', 'A new draw for each request'],
    criterionOf: ({ id }) => ({ is: 'turns', turns: turnsOf(sample, id) }),
  };
}

function byLoad({ params }: Balancer, servers: readonly Server[]): Rule {
  const fewest = Math.min(...servers.map(({ load }) => load));
  return {
    symbol: 'min',
    caption:
      params.loadSource === 'probes'
        ? ['Next: the fewest at the last health check', 'Next: the fewest reported']
        : ['Next: the server with the fewest in flight', 'Next: the fewest in flight'],
    criterionOf: ({ load }) => ({ is: 'load', load, isBest: load === fewest }),
  };
}

/** Marks the pair of the last pick, and the one of them that would win now. */
function ofTwo({ state }: Balancer, servers: readonly Server[]): Rule {
  const { drawn, ids } = state.balancer.pool;
  const pair = drawn.flatMap((place) => servers.find(({ id }) => id === ids[place]) ?? []);
  const best = pair.find(({ load }) => pair.every((other) => load <= other.load));
  return {
    symbol: 'dice',
    caption: ['Two random servers: the one with fewer in flight wins', 'The less busy of two drawn'],
    criterionOf: (server) => ({
      is: 'load',
      load: server.load,
      isDrawn: pair.includes(server),
      isBest: server === best,
    }),
  };
}

function byLatency({ state, nowUs }: Balancer, servers: readonly Server[], memory: PeakEwma): Rule {
  const costOf = (id: string, load: number): number => {
    const place = state.balancer.pool.ids.indexOf(id);
    return place < 0 ? 0 : expectedLatencyMs(memory, place, load, nowUs);
  };
  const lowest = Math.min(...servers.map(({ id, load }) => costOf(id, load)));
  return {
    symbol: 'clock',
    caption: ['Next: the lowest latency × (in flight + 1)', 'Next: lowest latency × load'],
    criterionOf: ({ id, load }) => ({
      is: 'latency',
      latencyMs: costOf(id, 0) || null,
      requests: load + 1,
      isBest: state.balancer.pool.ids.includes(id) && costOf(id, load) === lowest,
    }),
  };
}

function byClient(seen: Balancer): Rule {
  const latest = new Map<number, { client: number; to: string; requests: number; from?: string }>();
  for (const message of picksOf(seen)) {
    const [client, { to }] = [clientOf(message), message];
    const before = latest.get(client);
    if (before?.to === to) before.requests++;
    else latest.set(client, { client, to, requests: 1, from: before?.to });
  }
  // The lowest numbers are the most active clients, so they keep their places.
  const clients = [...latest.values()].sort((a, b) => a.client - b.client);
  return {
    symbol: 'hash',
    caption: [
      'A sample of clients: each keeps its server',
      'Sample: same client, same server',
      'A sample of clients',
    ],
    criterionOf: ({ id }) => ({
      is: 'clients',
      clients: clients.filter(({ to }) => to === id).slice(0, CLIENTS_PER_SERVER),
    }),
  };
}

function ringOf(seen: Balancer, { ring }: PlainRing | BoundedRing): HashRing {
  const rows = ring.ids.map((id) => seen.named(seen.params.servers).findIndex((one) => one.id === id));
  const points = Array.from(ring.points, (at, i) => ({ at: at / HASH_RANGE, row: rows[ring.owners[i]] }));
  const pick = sampleOf(seen, 1).at(0);
  if (!pick || points.length === 0) return { points };
  const hash = mix32(clientOf(pick));
  const owner = ring.ids[ring.owners[nextVirtualNode(ring, hash)]];
  return { points, example: { client: clientOf(pick), at: hash / HASH_RANGE, owner, to: pick.to } };
}

function onPlainRing(seen: Balancer, memory: PlainRing): Rule {
  return {
    ring: ringOf(seen, memory),
    caption: ['The next server clockwise, whatever its load', 'Clockwise, whatever the load'],
    criterionOf: ({ load }) => ({ is: 'load', load }),
  };
}

function onBoundedRing(seen: Balancer, servers: readonly Server[], memory: BoundedRing): Rule {
  const requests = servers.reduce((sum, { load }) => sum + load, 1);
  const limit = capacityOf(memory.loadFactor, requests, servers.length);
  return {
    ring: ringOf(seen, memory),
    caption: [
      'Clockwise, skipping full servers. The bound follows the load',
      'Skips full servers. The bound follows the mean load',
      'Clockwise, skipping full servers',
    ],
    criterionOf: ({ load }) => ({ is: 'load', load, limit }),
  };
}

function ruleOf(seen: Balancer, servers: readonly Server[]): Rule {
  const { memory } = seen.state.balancer;
  switch (memory.strategy) {
    case 'roundRobin':
      return inTurn(seen, servers, false);
    case 'weightedInterleaved':
    case 'weightedSmooth':
      return inTurn(seen, servers, true);
    case 'random':
      return atRandom(seen);
    case 'leastConnections':
      return byLoad(seen, servers);
    case 'peakEwma':
      return byLatency(seen, servers, memory);
    case 'ipHash':
    case 'moduloHash':
      return byClient(seen);
    case 'consistentHash':
      return onPlainRing(seen, memory);
    case 'consistentHashBounded':
      return onBoundedRing(seen, servers, memory);
    case 'powerOfTwo':
      return ofTwo(seen, servers);
  }
}

/** Null without a server, and where a second group or routes take part in the choice. */
export function strategyDetail(seen: Balancer): { choice: Choice; criteria: Map<string, Criterion> } | null {
  const { fleet, routeBalancers } = seen.state;
  const servers = fleet.candidates.flatMap(({ id, weight }, i) =>
    getsRequests(fleet.health[i], fleet.panic)
      ? { id, weight, load: knownLoad(fleet.servers[i], seen.params) }
      : [],
  );
  const rule =
    servers.length > 0 && seen.params.canary === '' && routeBalancers.size === 0 && ruleOf(seen, servers);
  if (!rule) return null;
  const { criterionOf, ...choice } = rule;
  return { choice, criteria: new Map(servers.map((server) => [server.id, criterionOf(server)])) };
}
