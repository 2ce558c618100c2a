import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['pagination', 'REST', 'breaking changes'],
  storyNumbers: ({ experiment }) => [
    `${experiment('deep-pages')('api.products') / experiment('deep-pages')('exporter.pageSize')} pages of ${experiment('deep-pages')('exporter.pageSize')}`,
  ],
  otherStoryNumbers: `7, 7, 2 clerks, 200 ok, 5xx, 4xx, 200 and, 304 without, 412 when, 200 ok, 7,
    25500 rows, 1000, 412, 428 without, 2 effects, 2 effects, 200, 412, 200`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map(({ said }) => said('api', 'shoppers'))).toEqual([
      ['200 OK'],
      ['503'],
      ['503', '503', '503'],
    ]);
    expect(price.of('screen', 'shoppers')[0].items).toHaveLength(3);
  },
};
