/** Parameters of a rate limiter, for gateways and for the policy for calls. */
import { choice, int, onOff, US_PER_MS, type ParamsOf } from '../../../kernel/index';
import type { LimiterSettings } from '../../../patterns/rate-limiting/index';

export const limiterParams = {
  algorithm: choice({
    title: 'Limiter algorithm',
    help: 'How the limiter decides whether a request is within the limit.',
    options: [
      {
        value: 'tokenBucket',
        title: 'token bucket',
        help: 'tokens arrive at a steady rate, and a burst can use the saved ones',
      },
      {
        value: 'leakyBucket',
        title: 'leaky bucket',
        help: 'a queue that releases requests at a steady rate',
      },
      {
        value: 'fixedWindow',
        title: 'fixed window',
        help: 'a counter that restarts at zero in every window',
      },
      {
        value: 'slidingLog',
        title: 'sliding window log',
        help: 'stores the time of every accepted request: exact, but needs memory',
      },
      {
        value: 'slidingCounter',
        title: 'sliding window counter',
        help: 'estimates a sliding window from two counters',
      },
      { value: 'gcra', title: 'GCRA', help: 'works like a token bucket, but stores a single number' },
    ],
    default: 'tokenBucket',
  }),
  limit: int({
    title: 'Request limit',
    help: 'Number of requests allowed per window. A token bucket gets this number of tokens per window.',
    unit: 'requests',
    min: 1,
    max: 10_000_000,
    default: 10,
    high: 'use a shorter window with a lower limit.',
    logScale: true,
  }),
  windowMs: int({
    title: 'Window',
    help: 'The period to which the limit applies.',
    unit: 'ms',
    min: 1,
    max: 3_600_000,
    default: 1000,
    logScale: true,
  }),
  burst: int({
    title: 'Burst size',
    help: 'Number of requests that can arrive at once. In a leaky bucket they wait: the last one for burst ÷ limit windows, which should be shorter than the client timeout.',
    unit: 'requests',
    min: 1,
    max: 10_000_000,
    default: 10,
    logScale: true,
    when: { param: 'algorithm', is: ['tokenBucket', 'leakyBucket', 'gcra'] },
  }),
  passesAtOnce: onOff({
    title: 'First request at once',
    help: 'A request that finds the leaky bucket empty does not wait, as in nginx. It still counts in the burst.',
    default: false,
    when: { param: 'algorithm', is: ['leakyBucket'] },
  }),
  floorsRefill: onOff({
    title: 'Round down refill',
    help: 'Each request adds only whole tokens to the bucket and discards the rest of the time.',
    default: false,
    breaks: 'a client that sends requests faster than tokens arrive never gets a token again',
    when: { param: 'algorithm', is: ['tokenBucket'] },
  }),
};

/** Converts the parameters to the settings of the pattern. */
export function limiterSettings({
  algorithm,
  limit,
  windowMs,
  burst,
  passesAtOnce,
  floorsRefill,
}: ParamsOf<typeof limiterParams>): LimiterSettings {
  const periodUs = windowMs * US_PER_MS;
  // Settings travel in messages, so a field that is not needed stays out of the trace hash.
  return {
    $shared: true,
    algorithm,
    limit,
    periodUs,
    burst,
    floorsRefill,
    ...(passesAtOnce && { leavesAtSlotStart: true }),
  };
}

/** For the kinds that tell their limits to clients. */
export const limitFields = choice({
  title: 'Rate limit headers',
  help: 'The version of the IETF draft whose header fields tell a client its limit.',
  options: [
    {
      value: 'draft06',
      title: 'version 06',
      help: 'RateLimit-Limit, RateLimit-Remaining and RateLimit-Reset',
    },
    { value: 'draft10', title: 'version 10', help: 'RateLimit-Policy and RateLimit' },
  ],
  default: 'draft10',
});
