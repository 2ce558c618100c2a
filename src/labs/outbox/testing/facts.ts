import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['debezium', 'dual writes', 'the event was never published'],
  storyNumbers: ({ open, run }) => [
    `table every ${open.sec('relay.pollMs')} second`,
    `some ${10 * Math.round(run('log').quantile('relay.delayMs', 0.5) / 10)} ms`,
  ],
  otherStoryNumbers: `2 times, 2 numbers, 5 s, 13 no, 5.000 s, 12 no, 5.003 s, 3 bugs, 7, 5.300 s, 5.327 s,
    8.495 s, 2 separate`,
  lastingLoss: ['orders.halfDone', '4s..8s crash broker'],
  laptopCaption: 'never shipped',
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map((one) => one.phone('shipments').verdict?.text)).toEqual([
      'Never shipped.',
      'Late, but shipped.',
      'Shipped only once.',
    ]);
    expect(broken.between('orders', 'broker')[0]).toMatch(/: lost$/);
    expect(broken.cells('shipping', 0, 'gap')).toBe(broken.count('orders.halfDone'));
    expect(price.between('relay', 'broker')[0]).toMatch(/×$/);
    expect(price.between('broker', 'relay')).toEqual(['ack lost: lost']);
  },
};
