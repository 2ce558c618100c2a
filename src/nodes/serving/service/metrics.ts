import type { MetricSpec } from '../../../kernel/contract';
import { lookupMetrics } from '../looking-up';
import { stationMetrics } from '../station';

export const serviceMetrics = {
  ...stationMetrics,
  ...lookupMetrics,
  responseTimeMs: {
    type: 'histogram',
    unit: 'ms',
    help: 'time that a request spends in this node',
    better: 'less',
  },
  downstreamTimeMs: {
    type: 'histogram',
    unit: 'ms',
    help: 'time of calls to dependencies, successful or failed',
    better: 'less',
  },
  servedLate: {
    type: 'counter',
    unit: 'requests',
    help: 'requests processed although their caller had given up',
    better: 'less',
  },
  droppedLate: {
    type: 'counter',
    unit: 'requests',
    help: 'requests not processed because they were too late',
    better: 'neither',
  },
  retries: {
    type: 'counter',
    unit: 'attempts',
    help: 'repeated attempts of calls to dependencies, counted when the call ends',
    better: 'less',
  },
  refusedByBreaker: {
    type: 'counter',
    unit: 'calls',
    help: 'calls refused by the circuit breaker',
    better: 'neither',
  },
  refusedTimeMs: {
    type: 'histogram',
    unit: 'ms',
    help: 'time in this node of requests whose call was refused by the circuit breaker',
    better: 'less',
  },
  refusedByBulkhead: {
    type: 'counter',
    unit: 'calls',
    help: 'calls refused because the bulkhead had no free permit',
    better: 'neither',
  },
  withoutConnection: {
    type: 'counter',
    unit: 'calls',
    help: 'calls not made because no connection was free in time',
    better: 'less',
  },
  displaced: {
    type: 'counter',
    unit: 'requests',
    help: 'waiting requests refused in favour of a more important one',
    better: 'neither',
  },
  connectionsTaken: {
    type: 'gauge',
    of: 'memory',
    unit: 'connections',
    help: 'connections in use, if they are limited',
    better: 'neither',
  },
  certificateLeftSec: {
    type: 'gauge',
    of: ({ controlPlane }) => (controlPlane === '' ? 'memory' : 'measurement'),
    unit: 's',
    help: 'time until the certificate of its sidecar runs out, if it has a sidecar',
    better: 'more',
  },
  failedHandshakes: {
    type: 'counter',
    unit: 'requests',
    help: 'requests that its sidecar refused because a certificate was missing or had run out',
    better: 'less',
  },
  untracedErrors: {
    type: 'counter',
    unit: 'requests',
    help: 'failed requests whose trace began here and was left out by head sampling',
    better: 'less',
  },
  refusedFiles: {
    type: 'counter',
    unit: 'files',
    help: 'rule files that its sidecar refused',
    better: 'less',
  },
  concurrencyLimit: {
    type: 'gauge',
    of: 'knowledge',
    unit: 'requests',
    help: 'current limit for requests in the service, if it is adaptive',
    better: 'neither',
  },
} as const satisfies Readonly<Record<string, MetricSpec>>;
