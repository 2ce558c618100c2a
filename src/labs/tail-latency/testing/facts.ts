import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['p99', 'a few requests are really slow', 'hedging'],
  storyNumbers: ({ base, experiment }) => [
    `In the experiments, a leaf pauses once in ${1 / base('leaves.slowRatio')} requests`,
    `With ${experiment('hundred')('root.parts')} shards, even 1 pause in ${1 / experiment('hundred')('leaves.slowRatio')}`,
  ],
  otherStoryNumbers: `2 requests, 3, 95th, 5 %, 2 queues, 2 bugs, 0.6 s, 7, 1.9 s, 100 of, 100 slows,
    2 requests, 3, 37 of, 100 cases, 0.99 to, 100, 100 shards, 2 times`,
  cardsAtSteps: (broken, cured) => {
    expect([broken, cured].map(({ parts }) => parts('root').some(({ hasFailed }) => hasFailed))).toEqual([
      true,
      false,
    ]);
  },
};
