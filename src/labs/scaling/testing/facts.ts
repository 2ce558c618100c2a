import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['users get logged out', 'autoscaler', 'scale out'],
  storyNumbers: ({ open, experiment }) => [
    `big server is ${open('big.speed')} times as fast`,
    `${open('servers.present')} small servers stand`,
    `${experiment('too-many-cooks')('servers.present')} are slower`,
  ],
  otherStoryNumbers: `2 solutions, 3 small, quarter of, quarter of, 4 small, 4 times, 4 servers,
    2 directions, 2 invariants, 13.9 s, 7, 1.0 s, 4`,
  lastingLoss: ['clients.sessionsLost', '4s..8s crash s1'],
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map(({ verdict }) => verdict('clients'))).toEqual([
      'You were logged out.',
      'You are still logged in.',
      'The page does not load.',
    ]);
    const { items = [], ringed } = broken.of('vessel', 's5')[0];
    expect(items.find(({ id }) => id === ringed)?.look).toBe('wrong');
  },
};
