import type { Variant, Variants } from '../../scenario/lab/variants';

export const countWindow: Variant = {
  id: 'count-window',
  title: 'Count window',
  summary: 'The breaker keeps a fixed number of the last calls, and opens when too many of them have failed.',
  keywords: ['count-based sliding window'],
  knobs: { 'caller.breaker': true },
  when: { 'caller.breaker': true, 'caller.breakerTripRule': 'countWindow' },
  code: ['onResult'],
};

export const variants: Variants = {
  title: 'Breaker',
  list: [
    {
      id: 'none',
      title: 'No breaker',
      summary: 'The caller sends every call to the dependency, however many have failed.',
      knobs: {},
      when: { 'caller.breaker': false },
    },
    countWindow,
    {
      id: 'consecutive-failures',
      title: 'Consecutive failures',
      summary: 'The breaker opens after a number of failures in a row, and one success resets the count.',
      keywords: ['failures in a row'],
      knobs: { 'caller.breakerTripRule': 'consecutive', 'caller.breaker': true },
      code: ['failureRateThreshold', 'onResult'],
    },
    {
      id: 'time-window',
      title: 'Time window',
      summary:
        'The breaker counts calls in buckets that expire, and opens when their failure rate is too high.',
      keywords: ['time-based sliding window', 'rolling window'],
      knobs: {
        'caller.breakerTripRule': 'timeWindow',
        'caller.breakerWindowMs': 4000,
        'caller.breaker': true,
      },
      when: { 'caller.breaker': true, 'caller.breakerTripRule': 'timeWindow' },
      code: ['dropExpiredBuckets', 'onResult'],
    },
  ],
};
