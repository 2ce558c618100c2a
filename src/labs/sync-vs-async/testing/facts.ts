import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['202', 'tight coupling between services'],
  storyNumbers: ({ open, base, experiment }) => [
    `the same ${open('steps.present')} services`,
    `At ${experiment('stock-down')('async.ratePerSec')} orders a second`,
    `leaves about ${60 * experiment('stock-down')('async.ratePerSec')} orders`,
    `${experiment('slow-stock')('sync.ratePerSec')} orders a second × ${experiment('slow-stock').sec('stock.serviceTimeMs')} s`,
    `${base('chain.workers')} threads for a connector by default, like chain in the experiments`,
    `${open('chain.maxStreams')} in Kestrel, as here`,
  ],
  otherStoryNumbers: `4 steps, 4 have, 5 services, 202 accepted, 4 steps, 2 latencies, 4 at, 95 %, 81.5 %,
    100 threads, 1.1 needs, 2 times, 2 bugs, 7, 202 as, 11 has, 90 %, 4 steps, 95 %, 202 is`,
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.between('chain', 'stock')).toEqual(['call: lost']);
    expect(broken.pile('chain').level).toBe(broken.count('sync.failures'));
    expect(broken.between('chain', 'sync')).toEqual(['failed']);
    expect([cured, price].map((one) => one.between('desk', 'async'))).toEqual([
      ['accepted'],
      ['accepted', 'declined later'],
    ]);
  },
  cardsAfterFault: {
    rule: 'the shop shows no failure of an order that never reached it',
    targets: ['sync', 'chain'],
    check: ({ words, cards, count }) => {
      expect(words('chain')).not.toContain('Return “failed”');
      const pile = cards.chain?.widgets.find((one) => one.is === 'vessel');
      const own = ['failed', 'rejected', 'timedOut'].map((end) => count(`chain.requests.${end}`));
      expect(pile?.level).toBeLessThanOrEqual(own.reduce((sum, one) => sum + one));
      expect(pile?.name === 'failed so far').toBe(pile?.level === count('sync.failures'));
    },
  },
};
