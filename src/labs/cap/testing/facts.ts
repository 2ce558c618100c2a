import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['CAP', 'split brain', 'split-brain', 'network partition'],
  otherStoryNumbers: `2 places, 3 stores, 3 at, 3 stores, 3 stores, 2 versions, 7 a, 15.2 s, 7 the, 6.2 s,
    2 versions, 2 payments, 30 ms, 6000 km`,
  essayNumbers: ({ figure }) => [`waits up to ${figure('slow').sec('store.replicaTimeoutMs')} seconds`],
  otherEssayNumbers: `10 minutes, 2 data, 2, 2 people, 2 seconds, tenth of, 2 complaints, 0.8 seconds, 2,
    2 halves, 15, 2 worlds, 2 norths, 10, 2, 2 of, 3, 2 have, third replica, 2 of, 3, 3 machines, 2,
    2 majorities, 1 of, 3 but, 1 of, 1, 2 of, 2, 2.5 seconds, 2 seconds, 0.8 to, 1.2 while, 3 seconds,
    2 replicas, 2 sales, 2 guest, 2 versions, 3 replicas, 15 really, 3 most, 2 are, 3 stores`,
  laptopCaption: 'Available (AP)',
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.verdicts.toSorted()).toEqual(['You see a stale price.', 'Your change is saved.']);
    expect(broken.fates).toEqual(['lost']);
    expect(cured.fates).toContain('turned-back');
    expect(cured.verdicts).not.toContain('You see a stale price.');
    expect(price.fates).toEqual(['turned-back', 'turned-back']);
  },
  cardsAfterFault: {
    rule: 'a replica holds no write that never reached it, and an AP store speaks of no majority',
    targets: ['south-ap', 'north-ap', 'ap2'],
    check: ({ words, target }) => {
      for (const id of ['ap1', 'ap2', 'ap3']) expect(words(id)).not.toMatch(/in doubt|rejected|M..ority/);
      expect(words(target === 'north-ap' ? 'ap1' : 'ap2')).not.toContain('Serves');
    },
  },
};
