import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['connection pool exhausted', 'one slow service took the whole site down', 'bulkheads'],
  storyNumbers: ({ open }) => [`reviews take ${200 * open.sec('reviews.serviceTimeMs')} seconds`],
  otherStoryNumbers: '2 times, 3 bugs, 7, 4.9 s, 4.7 s, 1.2 s, 20 pools, 2 permits',
  cardsAtSteps: (broken, cured, price) => {
    const readers = ({ of }: StepScene) =>
      of('seats', 'shop')[0].seats.filter((seat) => seat?.text === 'reader');
    expect([broken, cured, price].map((step) => readers(step).length)).toEqual([16, 8, 8]);
    expect(price.of('seats', 'shop')[0].note?.words[0]).toMatch(
      /^the full bulkhead rejected readers, though/,
    );
    expect(price.of('seats', 'shop')[0].seats).toContain(null);
  },
};
