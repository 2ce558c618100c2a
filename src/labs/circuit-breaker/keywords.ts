import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'closed',
    'open',
    'half-open',
    'trip',
    'failure rate',
    'slow calls',
    'fallback',
    'timeout',
    'sliding window',
    'fail fast',
    'resilience4j',
    'polly',
    'opossum',
    'hystrix',
  ],
  products: ['resilience4j', 'hystrix', 'polly', 'opossum', 'gobreaker', 'failsafe', 'envoy', 'istio'],
  symptoms: [
    'a dependency hangs',
    'third party api is down',
    'downstream service is down',
    'calls hang until the timeout',
    'workers are stuck waiting',
    'fail fast',
    'we keep calling a broken service',
    'external provider is slow',
    '503 service unavailable',
  ],
};
