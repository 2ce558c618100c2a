import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['eureka', 'connection refused', 'consul'],
  storyNumbers: ({ open, base }) => [
    `heartbeat every ${open.sec('instances.heartbeatMs')} s`,
    `expires | ${base.sec('registry.leaseMs')} s`,
    `finds that | ${base.sec('registry.sweepMs')} s`,
    `refreshed | ${base.sec('registry.cacheMs')} s`,
    `fetches it | ${base.sec('callers.fetchMs')} s`,
  ],
  otherStoryNumbers: `4 delays, 21 s, 2 message, 2025 a, 85 %, 6 instances, 2.0, 10, 30 s, 90 s, 60 s, 30 s,
    30 s, 1.13 leaves, 1.36, 0.5 of, 0.5 of, 2 fetches`,
  cardsAtSteps: (...steps) => {
    expect(steps.map(({ unused }) => unused('balancer'))).toEqual([[], ['s2'], ['s1', 's2', 's3']]);
  },
  cardsAfterFault: {
    rule: 'the registry does not show a server as healthy that cannot send heartbeats',
    targets: ['s1'],
    check: ({ words }) => {
      expect(words('registry')).toMatch(/(dead|isolated), but still listed/);
    },
  },
};
