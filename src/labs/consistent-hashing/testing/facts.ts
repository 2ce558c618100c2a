import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['hash ring', 'virtual nodes'],
  storyNumbers: ({ open, experiment, run }) => [
    `${open('nodes.present')} caches store ${open('router.keys')} keys`,
    `has ${run('more-points', true).mean('router.fullest').toFixed(0)} times the mean`,
    `With ${experiment('more-points')('router.virtualNodes')} the imbalance`,
  ],
  otherStoryNumbers: `5, sixth node, 6, 5 of, 6 keys, 1, 10 percent, 7 the, 16.0 s, 7 the, 8.0 s, 7 an,
    0.1 s, 11, 10 in, 11`,
  cardsAtSteps: (broken, cured) => {
    const gainers = (step: StepScene) =>
      step.slots('router').slots.filter(({ note }) => note?.[0]?.includes('moved'));
    expect([gainers(broken).length, gainers(cured).length]).toEqual([6, 1]);
  },
};
