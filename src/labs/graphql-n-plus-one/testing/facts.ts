import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['N+1', 'hibernate', 'the ORM makes hundreds of queries'],
  storyNumbers: ({ open }) => [
    `query: ${open('api.users')} users`,
    `With ${open('api.connections')} connections`,
  ],
  otherStoryNumbers: `1 sql, 1, 10, 30, 30 queries, 6 waves, 1, 2, 12 posts, 4 authors, 4 authors, 1 to,
    100, 20 users, 10 posts, 5 comments, 20, 200, 1000, 1220 nodes, 1 needs, 100 aliases, 2 levels`,
  cardsAtSteps: (broken, cured, price) => {
    const [answered, late] = broken.slots('db').lists?.map(({ items }) => items.length) ?? [];
    expect(late).toBeGreaterThan(0);
    expect([answered + late, parseInt(broken.arrow('api', 'db')?.text ?? '')]).toEqual([41, 41]);
    expect([broken, cured, price].map((one) => one.arrow('api', 'feed')?.text)).toEqual([
      'error',
      'page',
      'wrong page|wrong',
    ]);
    expect(cured.cards.api?.said?.value).toBe(3);
  },
  cardsAfterFault: {
    rule: 'no query is drawn that needs the result of one that failed',
    targets: ['db'],
    check: ({ cards }) => {
      expect(cards.api?.widgets).toMatchObject([{ slots: [{}, { state: 'absent' }, { state: 'absent' }] }]);
    },
  },
};
