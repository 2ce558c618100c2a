import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['redlock', 'redis lock', 'GC pauses'],
  storyNumbers: ({ open, experiment }) => [
    `${open('clients.present')} clients add`,
    `${experiment('five')('locks.present')} lock servers`,
  ],
  otherStoryNumbers: '2 do, 2, 6, 9.7 s, 7.7 s, 11.5 s, 10.7 s, 9.6 s',
  lastingLoss: ['storage.updatesLost', '4s do c1 stall'],
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.arrows.at(-1)).toMatchObject({ from: 'c1', look: 'wrong' });
    expect(cured.arrows.at(-1)).toMatchObject({
      from: 'c1',
      fate: 'turned-back',
      text: broken.arrows.at(-1)?.text,
    });
    expect(price.fates).toHaveLength(price.count('storage.fencedOff'));
  },
};
