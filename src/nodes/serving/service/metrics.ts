import { counter, gauge, histogram } from '../../../kernel/index';

export const serviceMetrics = {
  responseTimeMs: histogram('ms', 'time that a request spends in this node', 'less'),
  downstreamTimeMs: histogram('ms', 'time of calls to dependencies, successful or failed', 'less'),
  servedLate: counter('requests', 'requests processed although their caller had given up', 'less'),
  droppedLate: counter('requests', 'requests not processed because they were too late'),
  retries: counter(
    'attempts',
    'repeated attempts of calls to dependencies, counted when the call ends',
    'less',
  ),
  refusedByBreaker: counter('calls', 'calls refused by the circuit breaker'),
  refusedTimeMs: histogram(
    'ms',
    'time in this node of requests whose call was refused by the circuit breaker',
    'less',
  ),
  refusedByBulkhead: counter('calls', 'calls refused because the bulkhead had no free permit'),
  withoutConnection: counter('calls', 'calls not made because no connection was free in time', 'less'),
  displaced: counter('requests', 'waiting requests refused in favour of a more important one'),
  connectionsTaken: gauge('connections', 'connections in use, if they are limited', 'neither', 'memory'),
  certificateLeftSec: gauge(
    's',
    'time until the certificate of its sidecar runs out, if it has a sidecar',
    'more',
    ({ controlPlane }) => (controlPlane === '' ? 'memory' : 'measurement'),
  ),
  failedHandshakes: counter(
    'requests',
    'requests that its sidecar refused because a certificate was missing or had run out',
    'less',
  ),
  untracedErrors: counter(
    'requests',
    'failed requests whose trace began here and was left out by head sampling',
    'less',
  ),
  refusedFiles: counter('files', 'rule files that its sidecar refused', 'less'),
  concurrencyLimit: gauge(
    'requests',
    'current limit for requests in the service, if it is adaptive',
    'neither',
    'knowledge',
  ),
  busyCores: gauge('cores', 'cores in use, if they are limited', 'neither', 'memory'),
};
