import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['kong', '401', 'api gateway'],
  storyNumbers: ({ open }) => [
    `balancer with ${open('order-servers.present')} servers`,
    `breaker and ${open('gateway.retryAttempts') - 1} retry`,
    `adds about ${open.roundTripMs('gateway', 'auth') + open('auth.serviceTimeMs')} ms`,
  ],
  otherStoryNumbers: `429, 413, 401, 429, 403, 404, 405 with, 2 limits, 6 bad, 25 december, 2015,
    34000 people, 2 times, 2 other, 401 when, 2, 2026, 403 by, 503, 502, 504, 502, 9110 says, 500 is, 502,
    503, 504, 502, 503, 4, 503, 401 says, 100 addresses`,
  laptopCaption: 'own tokens',
  cardsAtSteps: (...steps) => {
    for (const [i, { of, arrows }] of steps.entries()) {
      const { gates } = of('gates', 'gateway')[0];
      expect(gates[i].name).toMatch(/^Token check/);
      expect(arrows).toMatchObject([{ to: 'auth', across: gates[i].calls?.at, isHeavy: i === 0 }]);
    }
  },
};
