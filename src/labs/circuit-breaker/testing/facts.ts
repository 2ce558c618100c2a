import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['hystrix', 'a third-party API is down', 'circut breaker', 'half-open'],
  storyNumbers: ({ violatedSec }) => [`trial call, after ${violatedSec('everyone-in').toFixed(0)} seconds`],
  otherStoryNumbers: '7, fourth, 3 states, 2 calls, 10 fail',
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured].map(({ verdict }) => verdict('clients'))).toEqual([
      'Gets no page at all.',
      'Gets a page, but no offers.',
    ]);
    expect(broken.said('caller', 'clients')).toEqual(['rejected']);
    for (const { said, of } of [cured, price]) {
      expect(said('caller', 'clients')).toEqual(['fallback']);
      expect(of('vessel', 'caller')[0].state?.value).toBe('open');
    }
  },
};
