import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['stale', 'customers still see the old prices', 'outdated data in the cache'],
  storyNumbers: ({ open }) => [
    `${open('apps.present')} instances serve`,
    `The other ${open('apps.present') - 1} still`,
  ],
  otherStoryNumbers: `40 seconds, 7, 10 s, 22 %, 8.7, 1 s, 1.7 %, 25.4, 0 %, 11.4, 0 %, 6.3, 2 bugs, 11.1 s,
    7, 6.0 s`,
  cardsAtSteps: (broken, cured, limit) => {
    expect([broken, cured, limit].map((one) => one.phone('clients').verdict?.stress)).toEqual([
      'hurts',
      'calm',
      'hurts',
    ]);
    expect(broken.arrow('bus', 'app')).toBeUndefined();
    const sentences = cured.arrows.filter(({ from }) => from === 'bus').map(({ to }) => to);
    expect([...sentences, cured.arrow('app', 'bus')?.from].sort()).toEqual(['app1', 'app2', 'app3']);
    expect((limit.arrow('bus', 'app2') ?? limit.arrow('app2', 'bus'))?.fate).toBe('lost');
    expect(limit.arrow('app', 'lb')?.look).toBe('wrong');
  },
  morePressesSec: [10.8, 11.05, 11.3],
};
