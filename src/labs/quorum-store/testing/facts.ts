import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['cassandra', 'casandra', 'dynamo', 'vector clock'],
  storyNumbers: ({ open }) => [`stored on ${open('nodes.replicas')}`],
  otherStoryNumbers: `3 is, 3 mechanisms, 7 the, 2.4 s, 500 ms, 7 an, 4.6 s, 7 a, 12.3 s, 3 bugs, 7 a,
    7.0 s, 7 the, 2 writes, 0.6 s`,
  cardsAtSteps: (broken, cured, price) => {
    const overlaps = ({ allRows }: StepScene) =>
      allRows.filter(({ loops }) => loops?.left && loops.right).length;
    expect([overlaps(broken), overlaps(cured)]).toEqual([0, 2]);
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'You see a stale price.',
      'The right price.',
      'You get no price.',
    ]);
    expect(price.fates).toEqual(['turned-back']);
  },
};
