import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['vitess', 'hot shard', 'our table is too big'],
  otherStoryNumbers: `0.5 of, 3 steps, 0.5 may, 2 deliberate, 7, 7.8 s, 8.7 s, fifth shard, 4 fifths,
    fifth shard, fifth of`,
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.arrows.map(({ to }) => to)).toEqual(['s4']);
    expect([broken, cured].map((one) => (one.slots('s4').funnel?.reach ?? NaN) > 100)).toEqual([true, false]);
    expect(cured.arrows.length).toBeGreaterThan(1);
    for (const { to, text } of cured.arrows) expect(cured.slots(to).slots).toHaveLength(parseInt(text));
    expect(price.arrows.map(({ text }) => text)).toEqual(Array(4).fill('report'));
  },
  cardsAfterFault: {
    rule: 'a shard shows the keys that are unavailable, and no request that never reached it',
    targets: ['s1', 's4'],
    check: ({ cards, target }) => {
      expect(cards[target]?.widgets).toMatchObject([
        { slots: [{ title: expect.stringMatching(/^orders \d+ to \d+/) as string }] },
      ]);
    },
  },
};
