import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['redis', 'LRU', 'our hit rate is low'],
  storyNumbers: ({ base, experiment }) => [
    `In the experiments, the readers request ${base('readers.keys')} keys, and the cache has room for ${base('cache.capacity')}`,
    `backup reads ${experiment('scan')('readers.scanKeys')} keys`,
    `SIEVE with ${experiment('more-room')('cache.capacity')} slots`,
  ],
  otherStoryNumbers: `5 random, 11 policies, million keys, 100000 reads, 34.5, 31.2, 44.7, 0.0, 38.1, 33.9,
    50.1, 0.0, 51.1, 50.4, 25.9, 0.0, 47.8, 46.1, 55.8, 0.0, 42.7, 44.9, 53.3, 0.0, 50.2, 47.1, 56.5, 70.0,
    61.8, 55.0, 69.0, 87.5, 3 bugs, 7 an, 0.6 s, 0.9 s, 2 times, 0.3 s, 10, 2 times`,
  cardsAtSteps: (...steps) => {
    expect(steps.map((one) => one.arrow('cache', 'readers')?.text)).toEqual(['miss', 'hit', 'miss']);
    expect(steps.map((one) => one.arrow('cache', 'db') !== undefined)).toEqual([true, false, true]);
    const places = steps.map(({ phone, slots }) => {
      const { slots: held, shelf } = slots('cache');
      return [...held, ...(shelf?.out ?? [])].find(({ title }) => title === phone('readers').items[0]?.text)
        ?.note?.[0];
    });
    expect(places).toEqual(['wanted now', 'hit', 'wanted now']);
  },
  morePressesSec: [10.8, 11.05, 11.3],
};
