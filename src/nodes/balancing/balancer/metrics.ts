import type { MetricSpec } from '../../../kernel/contract';
import { lookupMetrics } from '../../serving/looking-up';

export const balancerMetrics = {
  ...lookupMetrics,
  healthyServers: {
    type: 'gauge',
    of: 'knowledge',
    unit: 'servers',
    help: 'servers that the balancer considers healthy',
    better: 'more',
  },
  inFlight: {
    type: 'gauge',
    of: 'memory',
    unit: 'requests',
    help: 'requests waiting for a server',
    better: 'less',
  },
  sentInPanic: {
    type: 'counter',
    unit: 'requests',
    help: 'requests sent to any server because too few servers were healthy',
    better: 'less',
  },
  queueLength: {
    type: 'gauge',
    of: 'memory',
    unit: 'requests',
    help: 'requests waiting at the balancer',
    better: 'less',
  },
  responseTimeMs: {
    type: 'histogram',
    unit: 'ms',
    help: 'time from the arrival of a request at the balancer to its answer',
    better: 'less',
  },
  stayedClients: {
    type: 'counter',
    unit: 'requests',
    help: 'requests that a sticky strategy sent to the last server of their client',
    better: 'more',
  },
  movedClients: {
    type: 'counter',
    unit: 'moves',
    help: 'times a client changed its server although its last server was healthy and the new one had not just returned',
    better: 'less',
  },
} as const satisfies Record<string, MetricSpec>;
