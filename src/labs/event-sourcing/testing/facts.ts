import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['audit trail', 'event store'],
  otherStoryNumbers: `70, 2 clients, 100, 2 services, 3 steps, 5 bugs, 7, 0.5 s, 0.5 s, 0.5 s, 0.4 s, 9.4 s,
    16.3 s, 2 snapshots`,
  cardsAtSteps: (broken, cured, pitfall) => {
    expect([broken, cured, pitfall].flatMap(({ verdicts }) => verdicts)).toEqual([
      'A slow response.',
      'A fast response.',
      'The balance is wrong.',
    ]);
    const euros = (words = ''): number => Number(/€([\d,]+)/.exec(words)?.[1].replaceAll(',', ''));
    const { text, end } = pitfall.phones[0].items[1];
    const replay = pitfall.allRows.find(({ name }) => name === '+ replay');
    expect(euros(replay?.note?.words[0])).toBe(euros(text) - euros(end));
  },
  cardsAfterFault: {
    rule: 'the phone shows no success while all changes fail, and the store names the account of its events',
    targets: ['store'],
    check: ({ words }) => {
      expect(words('store')).toMatch(/"name":"account-\d+"/);
      expect(words('users')).not.toContain('Your balance');
      expect(words('users')).toContain('Your request failed.');
      expect(words('services')).not.toContain('new event is added');
    },
  },
};
