/** The components that the builder offers. Prices are round numbers for teaching, in € a month for each instance. */
import type { ParamValues } from '../../kernel/shared/params';
import type { ScenarioNode } from '../system/types';
import { standsFor } from './stands-for';

export const PART_FAMILIES = ['Traffic', 'Services', 'Data', 'Messages'] as const;

export interface Part {
  id: string;
  title: string;
  help: string;
  /** Left out for what only comes with another part. */
  family?: (typeof PART_FAMILIES)[number];
  kind: string;
  price: number;
  /** Its sizes, times and load. All behaviour is the default of its kind, so a written file runs alike. */
  params: Readonly<ParamValues>;
  /** The parameters that a challenge leaves free. `retry*` stands for all that begin so. */
  free: readonly string[];
  /** The parameters that its card offers first. */
  main: readonly string[];
  /** What a new one is called, and how many members it has. */
  name: string;
  count?: number;
  /** What one member is called, and several. */
  unit?: readonly [one: string, many: string];
  /** A part with a higher rank stands further from the clients. */
  rank: number;
  /** Set for a component that can be a managed service: how a new one starts. */
  hosting?: 'managed' | 'self-hosted';
  /** It is meant to take messages, and no requests. */
  isFed?: true;
  /** A part of three kinds. Router and helper name the members in `members`; these name the helper in `back`. */
  trio?: { router: string; helper: string; members: string; back: string };
}

const list = (words: string): string[] => words.split(' ');

/** A database with replicas or shards has one switch for each of these, which also sets it for its router. */
export const OF_WHOLE_CARD = ['dropsLate', 'dropsCancelled'];

const SOURCE = {
  family: 'Traffic',
  kind: 'traffic-source',
  price: 0,
  free: [],
  rank: 0,
  unit: ['source', 'sources'],
  main: list('ratePerSec writeRatio keys timeoutMs triesOthers retry operation'),
} as const;
const SERVICE = {
  family: 'Services',
  kind: 'service',
  free: list(
    'queueCapacity discipline patienceMs dropsLate sheds adaptive downstreamTimeoutMs cacheTimeoutMs fallback optional retry* breaker* bulkhead* deadline*',
  ),
  main: list('workers serviceTimeMs queueCapacity downstreamTimeoutMs cores retry breaker fallback sheds'),
} as const;
const STORE = {
  family: 'Data',
  kind: 'database',
  rank: 5,
  free: [],
  main: list('workers serviceTimeMs writeTimeMs queueCapacity'),
} as const;
const INNER = { price: 0, params: {}, rank: 5 } as const;

export const PALETTE: readonly Part[] = [
  {
    ...SOURCE,
    id: 'clients',
    title: 'Clients',
    name: 'clients',
    help: 'Your users. They send reads and writes.',
    params: { ratePerSec: 60, keys: 2000, writeRatio: 0.05 },
  },
  {
    id: 'balancer',
    title: 'Load balancer',
    name: 'lb',
    help: 'Spreads requests over the healthy servers of one group.',
    family: 'Traffic',
    kind: 'balancer',
    hosting: 'managed',
    price: 25,
    rank: 3,
    params: {},
    free: list('strategy serverTimeoutMs redispatch probe* unhealthyThreshold ejection'),
    main: list('strategy serverTimeoutMs redispatch probes ejection canary canaryRatio'),
  },
  {
    id: 'cdn',
    title: 'CDN',
    name: 'cdn',
    help: 'Serves reads from its cache, close to the users.',
    family: 'Traffic',
    kind: 'cache-level',
    hosting: 'managed',
    price: 20,
    rank: 1,
    params: { capacity: 1000, ttlMs: 60000 },
    free: list('ttlMs onWrite'),
    main: list('capacity ttlMs onWrite startsWarm'),
  },
  {
    id: 'limiter',
    title: 'Rate limiter',
    name: 'limiter',
    help: 'Rejects requests above a limit.',
    family: 'Traffic',
    kind: 'gateway',
    hosting: 'self-hosted',
    price: 10,
    rank: 2,
    params: { scope: 'alone', limiterLimit: 20 },
    free: list('limiter* limitPer'),
    main: list('limiterLimit limiterWindowMs limitPer limiterAlgorithm'),
  },
  {
    id: 'api-gateway',
    title: 'API gateway',
    name: 'gateway',
    help: 'One entry point, with a timeout, rate limits and retries.',
    family: 'Traffic',
    kind: 'api-gateway',
    hosting: 'managed',
    price: 30,
    rank: 2,
    params: {},
    free: list('timeoutMs address* retry* breaker*'),
    main: list('timeoutMs addressLimit retry breaker'),
  },
  {
    ...SOURCE,
    id: 'job',
    title: 'Scheduled job',
    name: 'job',
    help: 'Sends writes at fixed intervals.',
    params: { ratePerSec: 1, arrivals: 'even', clients: 1, keys: 2000, writeRatio: 1 },
  },
  {
    ...SERVICE,
    id: 'service',
    title: 'Service',
    name: 'api',
    help: 'Processes each request, and calls its dependencies.',
    price: 40,
    rank: 4,
    params: { workers: 4, serviceTimeMs: 30, queueCapacity: 40 },
  },
  {
    ...SERVICE,
    id: 'worker',
    title: 'Worker',
    name: 'worker',
    help: 'Consumes messages from a queue or a topic.',
    price: 30,
    rank: 6,
    isFed: true,
    params: { workers: 8, serviceTimeMs: 5 },
    free: [...SERVICE.free, 'sharesTopics'],
    main: [...SERVICE.main, 'sharesTopics'],
  },
  {
    ...SERVICE,
    id: 'partner',
    title: 'External service',
    name: 'partner',
    help: 'A third-party service, such as a bank.',
    price: 0,
    rank: 5,
    params: { workers: 64, serviceTimeMs: 20, queueCapacity: 100 },
    free: [],
    main: list('workers serviceTimeMs queueCapacity failureRatio'),
  },
  {
    ...SERVICE,
    id: 'push',
    title: 'Notification worker',
    name: 'push',
    help: 'Consumes the messages of a topic, many at a time.',
    price: 30,
    rank: 6,
    isFed: true,
    params: { workers: 64, serviceTimeMs: 2, queueCapacity: 1000 },
  },
  {
    id: 'autoscaler',
    title: 'Autoscaler',
    name: 'scaler',
    help: 'Adds servers to a busy group, and removes idle ones.',
    family: 'Services',
    kind: 'autoscaler',
    price: 0,
    rank: 0,
    params: { bootMs: 1000 },
    free: list('min extra target averageMs lookEveryMs coolDownMs'),
    main: list('min extra target bootMs lookEveryMs averageMs coolDownMs'),
  },
  {
    ...STORE,
    id: 'database',
    title: 'Database',
    name: 'db',
    help: 'Stores the data on one server.',
    price: 165,
    params: { workers: 4, serviceTimeMs: 20, writeTimeMs: 30, queueCapacity: 100 },
    free: list('queueCapacity dropsLate spareTimeMs'),
    main: [...STORE.main, 'dropsLate'],
  },
  {
    id: 'cache',
    title: 'Cache',
    name: 'cache',
    help: 'Keeps recent values in memory. Link a service to both cache and database, or put the cache between them.',
    family: 'Data',
    kind: 'cache',
    price: 50,
    rank: 5,
    params: { capacity: 1000, ttlMs: 60000 },
    free: list('ttl* policy standby'),
    main: list('capacity ttlMs policy startsWarm standby'),
  },
  {
    ...STORE,
    id: 'replica',
    title: 'Database with replicas',
    name: 'db',
    help: 'One replica is the primary. If it dies, another is promoted.',
    kind: 'replica',
    price: 165,
    count: 3,
    unit: ['replica', 'replicas'],
    params: { workers: 4, serviceTimeMs: 30 },
    free: list('waitsFor waitsForCount fallsBackMs dropsLate spareTimeMs'),
    main: list('workers serviceTimeMs waitsFor waitsForCount dropsLate'),
    trio: { router: 'replica-router', helper: 'witness', members: 'replicas', back: 'witness' },
  },
  {
    ...INNER,
    id: 'replica-router',
    title: 'Read/write proxy',
    name: 'router',
    help: 'Sends writes to the primary.',
    kind: 'replica-router',
    free: list('readsFrom ownWrites timeoutMs dropsLate'),
    main: list('readsFrom timeoutMs'),
  },
  {
    ...INNER,
    id: 'witness',
    title: 'Witness',
    name: 'witness',
    help: 'Detects a failed primary, and promotes a replica.',
    kind: 'failover-witness',
    free: list('leaseMs failover'),
    main: ['leaseMs'],
  },
  {
    ...STORE,
    id: 'shard',
    title: 'Sharded database',
    name: 'db',
    help: 'Splits the keys over several servers. While one is down, its keys are unavailable.',
    kind: 'shard',
    price: 165,
    count: 3,
    unit: ['shard', 'shards'],
    params: { workers: 4, serviceTimeMs: 30, queueCapacity: 100 },
    free: list('dropsLate spareTimeMs'),
    main: [...STORE.main.filter((param) => param !== 'writeTimeMs'), 'dropsLate'],
    trio: { router: 'shard-router', helper: 'shard-planner', members: 'shards', back: 'planner' },
  },
  {
    ...INNER,
    id: 'shard-router',
    title: 'Shard router',
    name: 'router',
    help: 'Finds the shard of a key.',
    kind: 'shard-router',
    free: ['dropsLate'],
    main: ['shardTimeoutMs'],
  },
  {
    ...INNER,
    id: 'shard-planner',
    title: 'Shard planner',
    name: 'planner',
    help: 'Moves keys between shards.',
    kind: 'shard-planner',
    free: list('scheme splitsAbove'),
    main: ['scheme'],
  },
  {
    ...STORE,
    id: 'key-value',
    title: 'Key-value store',
    name: 'store',
    help: 'Replicates each key to three servers, with quorum reads and writes.',
    kind: 'quorum-node',
    price: 60,
    count: 3,
    params: {},
    free: list('readLevel writeLevel replicaTimeoutMs handoff'),
    main: list('replicas readLevel writeLevel writeTimeMs replicaTimeoutMs zoneAware'),
  },
  {
    ...STORE,
    id: 'object-store',
    title: 'Object store',
    name: 'files',
    hosting: 'managed',
    help: 'Stores files: high latency, but high concurrency.',
    price: 20,
    params: { workers: 200, serviceTimeMs: 40, writeTimeMs: 40 },
    main: list('workers serviceTimeMs writeTimeMs answerKb'),
  },
  {
    ...STORE,
    id: 'search',
    title: 'Search index',
    name: 'search',
    help: 'A store with quick reads and slow writes.',
    price: 90,
    params: { workers: 8, serviceTimeMs: 15, writeTimeMs: 80, queueCapacity: 200 },
  },
  {
    id: 'queue',
    title: 'Queue',
    name: 'jobs',
    help: 'Keeps each message until one worker has processed it.',
    family: 'Messages',
    kind: 'queue',
    hosting: 'self-hosted',
    price: 25,
    rank: 5,
    params: {},
    free: list('delivery visibilityTimeoutMs maxAttempts backoffMs memoryOnly standby'),
    main: list('delivery visibilityTimeoutMs maxAttempts memoryOnly standby'),
  },
  {
    id: 'topic',
    title: 'Topic',
    name: 'news',
    help: 'Delivers each message to every subscriber or consumer group.',
    family: 'Messages',
    kind: 'broker',
    hosting: 'self-hosted',
    price: 35,
    rank: 5,
    params: {},
    free: list('buffer overflow'),
    main: list('partitions window standby answerMs'),
  },
];

/** The components that can be managed services. */
export const MANAGEABLE = PALETTE.filter(({ hosting }) => hosting);

export const partById = (id: string | undefined): Part | undefined => PALETTE.find((part) => part.id === id);

/** The entry that a node names, or else the first of its kind. The kinds of a lab's protocol have none. */
export function partOf({ part, kind, params }: ScenarioNode): Part | undefined {
  const named = partById(part ?? (params?.takesFrom ? 'worker' : undefined));
  return named?.kind === kind ? named : PALETTE.find((one) => one.kind === kind);
}

/** What one member of a part is called, and several. */
export const unitOf = (part: Part | undefined): readonly [one: string, many: string] =>
  part ? (part.unit ?? ['server', 'servers']) : ['node', 'nodes'];

/** A router, witness or planner. It stands for a driver or a managed service, and not for a machine of the user. */
export const isHelper = (node: ScenarioNode): boolean => standsFor(node) !== undefined;

/** Tells whether a list such as `free` has a parameter. */
export function isListed(names: readonly string[], param: string): boolean {
  return names.some((name) => (name.endsWith('*') ? param.startsWith(name.slice(0, -1)) : name === param));
}
