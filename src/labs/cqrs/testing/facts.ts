import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['read model', 'I saved it but I can’t see it'],
  otherStoryNumbers: '2 times, 0.5 an, 4 bugs, 11, 4.3 s, 4.6 s, 8.0 s, 1.1 s',
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'Your change is missing.',
      'You see your change.',
      'You wait, and see nothing.',
    ]);
    const followed = (card: string) =>
      broken
        .of('log', card)
        .flatMap((log) => (log.form === 'row' ? log.rows[0].entries : log.entries))
        .filter(({ isFollowed }) => isFollowed);
    expect(followed('balances')).toMatchObject([{ state: 'gap', text: broken.phones[0].items[0].text }]);
    expect(followed('bus')).toMatchObject([{ text: broken.phones[0].items[0].text }]);
    const [applied, reads] = cured.allRows.slice(-2).map(({ entries }) => entries);
    for (const { at, state } of reads)
      expect(applied.find((one) => one.at === at)?.state === 'due').toBe(state === 'waits');
    expect(cured.phones[0].items[1].text).toBe('You waited');
  },
  cardsAfterFault: {
    rule: 'the bus holds no payment that it never received, and the phone shows no success',
    targets: ['bus', 'store', 'writer'],
    check: ({ entries, words, target }) => {
      expect(words('users')).toContain(target === 'bus' ? 'Your change is missing.' : 'Your request failed.');
      expect(entries('bus').filter(({ isFollowed }) => isFollowed)).toEqual([]);
      expect(words('balances')).not.toContain('in the bus');
    },
  },
};
