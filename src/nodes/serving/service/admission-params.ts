/** Parameters for the admission of requests when a service does not have room for all. */
import { choice, int, onOff, real } from '../../../kernel/index';

const shedding = { param: 'sheds', is: [true] };
const adapting = { param: 'adaptive', is: [true] };

export const admissionParams = {
  sheds: onOff({
    title: 'Priority load shedding',
    help: 'High-priority requests are served first. When the queue is full, the lowest-priority request is rejected.',
    default: false,
  }),
  shedsBlindly: onOff({
    title: 'Reject new requests first',
    help: 'When the queue is full, the new request is rejected, even if it is important.',
    default: false,
    breaks: 'an important request is rejected while a less important one waits',
    when: shedding,
  }),
  adaptive: onOff({
    title: 'Adaptive concurrency limit',
    help: 'Adapts the number of concurrent requests in the service to their measured latency.',
    default: false,
  }),
  adaptiveBy: choice({
    title: 'Limit algorithm',
    help: 'How the limit is adapted.',
    options: [
      { value: 'gradient', title: 'gradient', help: 'usual latency divided by current latency' },
      {
        value: 'aimd',
        title: 'AIMD',
        help: 'adds one after successful requests, and removes a tenth after a slow one',
      },
    ],
    default: 'gradient',
    when: adapting,
  }),
  adaptiveLeast: int({
    title: 'Minimum limit',
    help: 'The limit never goes below this value.',
    unit: 'requests',
    min: 1,
    max: 100_000,
    default: 4,
    logScale: true,
    atMost: { param: 'adaptiveMost', why: 'the limit could not change' },
    when: adapting,
  }),
  adaptiveMost: int({
    title: 'Maximum limit',
    help: 'The limit never goes above this value.',
    unit: 'requests',
    min: 1,
    max: 100_000,
    default: 200,
    logScale: true,
    when: adapting,
  }),
  adaptiveSlowMs: real({
    title: 'Latency threshold',
    help: 'A request that takes longer than this reduces the limit.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    low: 'every request would be slow.',
    high: 'callers would time out long before.',
    logScale: true,
    when: [adapting, { param: 'adaptiveBy', is: ['aimd'] }],
  }),
};
