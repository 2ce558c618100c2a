/** The path of a request through balancer, service, cache and database, at the size of a real system. */
import { US_PER_S } from '../../kernel/shared/time';
import { RequestTracker } from '../../report/runs/request-tracker';
import { SimulationFactory } from '../../report/runs/simulation-factory';
import { builtIn } from '../../scenario/model/parts';
import { readScenario } from '../../scenario/written/read';
import { check, rateOf, sized } from './measure';
import { processorMs } from './processor';

const WARM_UP_US = 2 * US_PER_S;
const SEGMENT_US = 2 * US_PER_S;

const CLIENTS = { ratePerSec: 10_000, keys: 1_000_000, writeRatio: 0.05, timeoutMs: 2000 };
const SERVICE = { workers: 200, cores: 4, serviceTimeMs: 8, queueCapacity: 200 };
const CACHE = { capacity: 500_000, ttlMs: 300_000, startsWarm: true };
const REPLICA = { workers: 32, serviceTimeMs: 4, shipEveryMs: 200 };

const nodes = [
  { id: 'users', kind: 'traffic-source', params: { ...CLIENTS, to: 'lb' } },
  { id: 'lb', kind: 'balancer', count: 3, params: { servers: 'api' } },
  { id: 'api', kind: 'service', count: 40, params: { ...SERVICE, data: 'redis pg' } },
  { id: 'redis', kind: 'cache', count: 3, params: CACHE },
  { id: 'pg', kind: 'replica-router', params: { replicas: 'pg-r' } },
  { id: 'pg-r', kind: 'replica', count: 3, params: { ...REPLICA, witness: 'pg-w' } },
  { id: 'pg-w', kind: 'failover-witness', params: { replicas: 'pg-r' } },
];

function runToEnd<T>(slices: Iterator<unknown, T>): T {
  let slice = slices.next();
  while (!slice.done) slice = slices.next();
  return slice.value;
}

/** Simulated requests per second of processor time, in a run as the report makes it: from a snapshot, and tracked. */
export function requestPath(): number {
  const read = readScenario(builtIn, { title: 'API', nodes });
  if (!read.ok) throw new Error(read.problem);
  const plan = { scenario: read.value, knobs: {}, seed: 1, invariants: [], inputs: [] };
  const sim = runToEnd(new SimulationFactory(builtIn, plan).startBefore(sized(WARM_UP_US), false));
  const tracker = new RequestTracker(sim, Infinity);
  const { requests } = tracker;
  const millions = rateOf(() => {
    const before = requests.length;
    runToEnd(tracker.runTo(sim.world.nowUs + Math.max(sized(SEGMENT_US), US_PER_S / 10)));
    return requests.length - before;
  }, processorMs);
  const ended = requests.filter(({ endedUs }) => endedUs < Infinity);
  check(ended.length > 0 && ended.every(({ isGood }) => isGood), 'The system is not healthy.');
  return millions * 1e6;
}
