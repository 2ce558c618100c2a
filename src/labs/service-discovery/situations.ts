import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { SituationFigure } from '../../scenario/lab/situations';
import type { KnobValues } from '../../scenario/model/build';
import { lasting, outageNumber } from '../numbers';

/** Callers learn of an eviction within half a second, so that the lease alone decides how stale a list is. */
export const FRESH_LISTS: KnobValues = {
  'registry.sweepMs': 0,
  'registry.cacheMs': 0,
  'callers.fetchMs': 500,
};

const evictionInterval: SituationNumber = {
  id: 'eviction-interval',
  name: 'eviction interval',
  unit: 'ms',
  from: 0,
  to: 60_000,
  setting: 'registry.sweepMs',
};

const traffic: SituationNumber = {
  id: 'traffic',
  name: 'traffic',
  unit: 'perSec',
  from: 1,
  to: 200,
  setting: 'users.ratePerSec',
};

/** The longest time from a change in the registry until the last request with the old list has timed out. */
function staleSec({ setting }: ConfiguredSystem): number {
  const timers = ['registry.sweepMs', 'registry.cacheMs', 'callers.fetchMs', 'balancer.serverTimeoutMs'];
  return timers.reduce((sum, timer) => sum + setting(timer), 0) / 1000 + 1;
}

/** An instance that the registry has forgotten registers again after its next heartbeat. */
function relistedSec(system: ConfiguredSystem): number {
  return system.highest('instances.heartbeatMs') / 1000 + staleSec(system);
}

/** Heartbeats leave at whole and half seconds. A gap that began with one would lose one more than is usual. */
const GAP_START_MS = 200;

const failedRequests: SituationFigure = {
  name: 'failed requests',
  better: 'lower',
  metric: 'errorsPerSec',
  stat: 'count',
};

export const EUREKA_LEASE = {
  title: 'Netflix Eureka: getLeaseExpirationDurationInSeconds',
  url: 'https://github.com/Netflix/eureka/blob/v2.0.6/eureka-client/src/main/java/com/netflix/appinfo/EurekaInstanceConfig.java',
};

const SERVER_SIDE_DISCOVERY = {
  title: 'Chris Richardson: Server-side service discovery',
  url: 'https://microservices.io/patterns/server-side-discovery.html',
};

const THROUGH_BALANCER = ['long-leases', 'short-leases', 'server-side'];

export const situations: readonly SituationTemplate[] = [
  {
    id: 'lost-heartbeats',
    title: 'Heartbeats are lost',
    caption: 'For {gap}; all instances stay healthy; {traffic}',
    numbers: [
      { id: 'gap', name: 'gap in the heartbeats', unit: 'ms', from: 1000, to: 120_000, default: 4000 },
      evictionInterval,
      traffic,
    ],
    knobs: FRESH_LISTS,
    run: ({ gap }, system) => ({
      inputs: system
        .present('instances')
        .map((id) => `${GAP_START_MS}ms..${GAP_START_MS + gap}ms cut ${id}->registry`),
      toSec: (GAP_START_MS + gap) / 1000 + relistedSec(system),
    }),
    figure: failedRequests,
    expected: {
      ordering: [['long-leases'], ['client-side', 'server-side'], ['short-leases']],
      why: 'A lease must outlast the gap plus up to two heartbeat intervals. Long: 12 s, with one every 3 s. The 1.3 s and 3 s ones expire.',
      source: EUREKA_LEASE,
    },
  },
  {
    id: 'instance-crashes',
    title: 'An instance crashes',
    caption: 'One of {instances} dies; eviction up to {eviction-interval} after its lease',
    numbers: [
      evictionInterval,
      { id: 'instances', name: 'instances', unit: 'count', from: 2, to: 4, setting: 'instances.present' },
      traffic,
    ],
    knobs: FRESH_LISTS,
    run: (_, system) => ({
      victims: system.present('instances'),
      inputs: ['0s crash $victim'],
      toSec:
        ((1 + system.setting('registry.countsTwice')) * system.highest('registry.leaseMs')) / 1000 +
        staleSec(system),
    }),
    figure: failedRequests,
    expected: {
      ordering: [['short-leases'], ['client-side', 'server-side'], ['long-leases']],
      why: 'A dead instance gets requests until it is evicted, whoever looks it up. The leases last 12 s, 1.3 s and 3 s.',
      source: EUREKA_LEASE,
    },
  },
  {
    id: 'healthy',
    title: 'Healthy',
    caption: '{distance} round trip to the balancer; mean service time {service-time}',
    numbers: [
      {
        id: 'distance',
        name: 'round trip to the balancer',
        unit: 'ms',
        from: 0.02,
        to: 100,
        setting: 'links.app-balancer',
        scale: () => 0.5,
        reach: 'column',
      },
      {
        id: 'service-time',
        name: 'service time',
        unit: 'ms',
        from: 0.1,
        to: 200,
        setting: 'instances.serviceTimeMs',
        reach: 'column',
      },
    ],
    distances: 'real',
    knobs: FRESH_LISTS,
    assumes: 'The balancer needs no time of its own.',
    run: () => ({ inputs: [], toSec: 5 }),
    // The latencies tie on a real network.
    figure: {
      name: 'hops per call',
      better: 'lower',
      metric: '{balancer,s1,s2,s3,s4}.requests.arrived',
      per: 'app.requests.arrived',
      stat: 'count',
    },
    beside: { name: 'p50', none: 'most requests fail', better: 'lower', signal: 'p50Ms' },
    expected: {
      ordering: [['client-side'], THROUGH_BALANCER],
      why: 'A balancer is one more hop that carries every call. Within a region that adds only half a millisecond to the latency.',
      source: SERVER_SIDE_DISCOVERY,
    },
  },
  {
    id: 'balancer-fails',
    title: 'The balancer fails',
    caption: 'It has no replica, and is down for {outage}; {traffic}',
    numbers: [outageNumber(8000), traffic],
    knobs: FRESH_LISTS,
    run: ({ outage }, system) => ({
      inputs: [lasting(outage, 'crash balancer')],
      toSec: outage / 1000 + staleSec(system),
    }),
    figure: failedRequests,
    expected: {
      ordering: [['client-side'], THROUGH_BALANCER],
      why: 'Every server-side call passes through the balancer, so it must be replicated. A client-side caller needs none.',
      source: SERVER_SIDE_DISCOVERY,
    },
  },
  {
    id: 'app-restarts',
    title: 'Cold start, no registry',
    caption: 'The caller restarts in {restart}; the registry is down for {outage}',
    numbers: [
      outageNumber(8000),
      { id: 'restart', name: 'restart', unit: 'ms', from: 100, to: 60_000, default: 500 },
      traffic,
    ],
    knobs: FRESH_LISTS,
    given: ['registry.warmUpMs'],
    assumes: 'The balancer stays up, and keeps its list.',
    run: ({ outage, restart }, system) => ({
      inputs: [lasting(outage, 'crash registry'), lasting(restart, 'crash app')],
      toSec: Math.max(outage + system.setting('registry.warmUpMs'), restart) / 1000 + relistedSec(system),
    }),
    figure: failedRequests,
    expected: {
      ordering: [THROUGH_BALANCER, ['client-side']],
      why: 'A running caller gets by on its cached list, but a restart loses it. Behind a balancer that stays up, it needs none.',
      source: {
        title: 'Chris Richardson: Client-side service discovery',
        url: 'https://microservices.io/patterns/client-side-discovery.html',
      },
    },
  },
];
