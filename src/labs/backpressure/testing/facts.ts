import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'out of memory',
    'OOM',
    'back pressure',
    'the queue grows and grows until we run out of memory',
  ],
  storyNumbers: ({ open }) => [`the disk can write ${open.capacity('writer')}`],
  otherStoryNumbers: `30 items, 10 more, 100 items, 10 times, 2 stages, 2 equal, 67 %, 75 %, 92 %, 10,
    2 bugs, 1.2 s, 7, 2 times, 5.9 s`,
  lastingLoss: ['writer.itemsLost', '4s..10s slow writer 10'],
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.pile('writer')).toMatchObject({
      name: 'lost in this failure',
      level: broken.count('writer.itemsLost'),
    });
    expect(cured.pile('writer').level).toBeLessThanOrEqual(12);
    expect(cured.between('writer', 'parser')).toEqual(['credits left: 0']);
    expect(price.between('reader', 'clients')).toEqual(['credits left: 0']);
  },
};
