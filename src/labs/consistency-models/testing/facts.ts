import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['eventual consistency', 'read your writes', 'my comment disappears when I reload'],
  storyNumbers: ({ run }) => [
    `within ${run('two-orders').quantile('responseTimeMs', 0.5).toFixed(0)} ms`,
    `takes over ${100 * Math.floor(run('two-orders', true).quantile('responseTimeMs', 0.5) / 100)} ms`,
  ],
  otherStoryNumbers: `4 session, 2 sessions, 2 orders, 10 seconds, 3 or, 4 operations, 0.5 of, 3 bugs,
    7 the, 1.3 s, 7 a, 5.9 s, 7 the, 8.6 s, 2 clients, 30 ms, 6000 km, 2 sessions, 2 writes, 4 session`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'Your bid is gone.',
      expect.stringMatching(/^You see (your|a newer) bid/),
      'Correct, but slow.',
    ]);
    const missing = broken.allRows.flatMap(({ entries }) => entries).filter(({ state }) => state === 'gap');
    expect(missing.map(({ text }) => text)).toEqual([broken.phones[0].items[0].text]);
  },
};
