import type { Variant, Variants } from '../../scenario/variants';

export const tokenBucket: Variant = {
  id: 'token-bucket',
  title: 'Token bucket',
  summary: 'Each request takes a token from a bucket that refills at a steady rate.',
  knobs: { 'gateways.limiter': true },
  when: { 'gateways.limiter': true, 'gateways.limiterAlgorithm': 'tokenBucket' },
  code: ['tryConsume'],
};

export const variants: Variants = {
  title: 'Algorithm',
  list: [
    {
      id: 'none',
      title: 'No limit',
      summary: 'The gateways let every request through.',
      knobs: {},
      when: { 'gateways.limiter': false },
    },
    tokenBucket,
    {
      id: 'leaky-bucket',
      title: 'Leaky bucket',
      summary: 'Requests wait in a bounded queue that drains at a steady rate.',
      knobs: { 'gateways.limiterAlgorithm': 'leakyBucket', 'gateways.limiter': true },
      code: ['tryEnqueue'],
    },
  ],
};
