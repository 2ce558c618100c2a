/** By kind: the defaults of engine revision 3 that revision 4 has changed, and what new parameters replace. */
import type { ParamValues } from '../../../kernel/shared/params';

const REPLICA = {
  applyTimeMs: 5,
  dropsCancelled: false,
  flushMs: 0,
  hidesWaiting: false,
  outlivesWitness: false,
  shipEntries: 200,
};
const GATEWAY = { dropsCancelled: false, limitFields: 'draft06', skipsDead: false };

export const DEFAULTS_OF_ENGINE_3: ReadonlyMap<string, Readonly<ParamValues>> = new Map(
  Object.entries<Readonly<ParamValues>>({
    'account-ledger': { keyTimeMs: 0 },
    'aggregate-service': { separateSnapshots: false },
    'api-gateway': GATEWAY,
    autoscaler: { rule: 'backlog' },
    balancer: { dropsCancelled: false },
    cache: { skipsDead: false },
    'cache-level': { dropsCancelled: false, skipsDead: false, spread: 'first' },
    database: { dropsCancelled: false },
    'edge-filter': { dropsCancelled: false },
    gateway: GATEWAY,
    'hash-router': { dropsCancelled: false, operationMs: 0 },
    'peer-replica': { pullsOnDemand: false },
    'post-store': { queryMs: 0 },
    queue: { returnsAtOnce: false },
    'quorum-node': { writeTimeMs: 2, zoneAware: false },
    region: REPLICA,
    replica: REPLICA,
    'replica-router': { dropsCancelled: false, skipsDead: false },
    'saga-broker': { failureEvents: false },
    'saga-participant': { broker: '' },
    service: { cacheTimeoutMs: 0, sharesTopics: false, skipsDead: false },
    'session-clients': { mirrors: true },
    shard: { dropsCancelled: false },
    'shard-planner': { lookupTimeMs: 0, scheme: 'range' },
    'shard-router': { directory: '', dropsCancelled: false },
    stage: { relaysRejections: false },
    'store-shard': { pageTimeMs: 0 },
    'traffic-source': { skipsDead: false, triesOthers: false },
  }),
);
