/** Parameters for the calls of a service. */
import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { callingParams, cancelsParam, WITHIN_DEADLINE } from '../../toolkit/calling';
import { bulkheadParams } from '../../toolkit/policies/bulkhead/params';
import { breakerParams } from '../../toolkit/policies/circuit-breaker/params';
import { policyParams } from '../../toolkit/policies/flatten';

const downstreamOnly = { param: 'downstreamTimeout', is: [true] };

export const dependencyParams = {
  downstream: ref({
    title: 'Calls',
    port: { type: 'requests' },
    help:
      'The node that the service calls before it responds. In a group, the route of the request picks the ' +
      'instance, or else a random one is used. Empty means none.',
    countsAbsent: 'named',
  }),
  calls: ref({
    title: 'Also calls',
    port: { type: 'requests' },
    help: 'Further components that every request is passed to, one after the other.',
    many: true,
  }),
  callsOnRead: ref({
    title: 'Calls for reads',
    port: { type: 'requests' },
    help: 'Components that only reads are passed to.',
    many: true,
  }),
  callsOnWrite: ref({
    title: 'Calls for writes',
    port: { type: 'requests' },
    help: 'Components that only writes are passed to.',
    many: true,
  }),
  data: ref({
    title: 'Data',
    port: { type: 'data' },
    help: 'The stores that it reads and writes. A cache among them is read first, filled after a miss, and invalidated after a write.',
    many: true,
  }),
  events: ref({
    title: 'Events',
    port: { type: 'events' },
    help: 'Queues and topics that get a message after each write.',
    many: true,
  }),
  takesFrom: ref({
    title: 'Consumes from',
    port: { type: 'events', reversed: true },
    help: 'Queues and topics whose messages the service processes like writes.',
    many: true,
    countsAbsent: 'named',
  }),
  sharesTopics: onOff({
    title: 'Consumer group',
    help: 'Each message of a topic goes to one instance of this group. Off: each instance gets every message.',
    default: true,
    restarts: true,
  }),
  downstreamRatio: real({
    title: 'Requests with a call',
    help: 'Fraction of requests that need the node under Calls. The service serves the others without it.',
    unit: '',
    min: 0,
    max: 1,
    default: 1,
  }),
  downstreamTimeout: onOff({
    title: 'Timeout',
    help: 'A call that gets no response in time fails with a timeout.',
    default: true,
  }),
  downstreamTimeoutMs: real({
    title: 'Call timeout',
    help: 'How long a call can take.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
    when: downstreamOnly,
    atMost: WITHIN_DEADLINE,
  }),
  cacheTimeoutMs: real({
    title: 'Cache timeout',
    help: 'How long a call to a cache beside a store can take, so that a dead cache holds no worker for long. Left out, it is at least three round trips. 0 uses the call timeout.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 50,
  }),
  downstreamCancels: { ...cancelsParam, when: downstreamOnly },
  fallback: onOff({
    title: 'Fallback',
    help: 'Responds with a cached value when the call fails. Such responses count as degraded.',
    default: false,
  }),
  optional: ref({
    title: 'Optional dependency',
    help: 'The dependency to which the fallback and the feature flag apply. Empty means any.',
  }),
  feature: onOff({
    title: 'Feature flag',
    help: 'Calls the optional dependency. When switched off, the fallback responds at once.',
    default: true,
  }),
  protocol: choice({
    title: 'Protocol',
    help: 'How concurrent calls use connections.',
    options: [
      { value: 'rest', title: 'REST', help: 'over HTTP/1.1: each call needs a free connection' },
      { value: 'grpc', title: 'gRPC', help: 'over HTTP/2: the calls to a dependency share one connection' },
    ],
    default: 'rest',
  }),
  maxStreams: int({
    title: 'Streams per connection',
    help: 'Number of calls that can run concurrently to one dependency. Further calls wait for a free stream.',
    unit: '',
    min: 1,
    max: 100_000,
    default: 100,
    logScale: true,
    when: { param: 'protocol', is: ['grpc'] },
  }),
  connections: int({
    title: 'Connection pool size',
    help: 'Number of calls that can run concurrently, to all dependencies together. 0 sets no limit.',
    unit: '',
    min: 0,
    max: 100_000,
    default: 0,
    logScale: true,
    when: { param: 'protocol', is: ['rest'] },
  }),
  connectionWaitMs: real({
    title: 'Connection timeout',
    help: 'How long a worker waits for a free connection before the request fails.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 30_000,
    logScale: true,
  }),
  connectionsLeak: onOff({
    title: 'Connection leak',
    help: 'A failed call does not return its connection to the pool.',
    default: false,
    breaks: 'the connections of failed calls are lost',
  }),
  ...policyParams('bulkhead', bulkheadParams, {
    type: 'switch',
    title: 'Bulkheads',
    help: 'Reserves a share of the connections for each dependency and rejects further calls.',
    default: false,
  }),
  ...policyParams('breaker', breakerParams, {
    type: 'switch',
    title: 'Circuit breaker',
    help: 'Stops calls to a dependency that fails often.',
    default: false,
  }),
  ...callingParams,
};
