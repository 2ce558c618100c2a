import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'postgres',
    'PostgreSQL',
    'postgress',
    'we lost data after the failover',
    'replica lagging',
  ],
  storyNumbers: ({ open }) => [`ships its log every ${open('dbs.shipEveryMs')} ms`],
  otherStoryNumbers: `2 questions, 2 databases, 0.5 the, 2 transfers, 3 parts, 3 deliberate, 7, 10.9 s,
    11.9 s, 12.5 s, 30 ms, 6000 km, 15`,
  essayNumbers: ({ figure }) => [
    `takes ${figure('alone').roundTripMs('app', 'db1') / 2000} a second`,
    `for the next ${figure('failover').sec('witness.leaseMs')} seconds`,
  ],
  otherEssayNumbers: `2 machines, 2 seconds, 2 seconds, 3, 4 and, 5 in, 2 primaries, 2 logs, 3, 4 and,
    5 die, 3 seconds, 2, 2 ways, 5 saved, 10 seconds, 2 machines, 2 machines, 3 and, 4 are, 5, 2 replicas`,
  lastingLoss: ['lostWrites', '4s..12s crash db1'],
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map(({ of }) => of('screen', 'apps')[0].verdict?.text)).toEqual([
      'Your change is gone.',
      'Your change is safe.',
      'Safe, but slower.',
    ]);
    expect([broken.fates, cured.fates]).toEqual([['lost', 'lost'], []]);
    expect(broken.allRows[0].said?.value).toBe(broken.count('lostWrites'));
    const waited = price.phones[0].items[1].end?.split(' of ')[0];
    expect(price.arrows.find(({ text }) => text.startsWith('ack'))?.note).toBe(`after ${String(waited)}`);
  },
  cardsAfterFault: {
    rule: 'a replica that is down or cut off does not wait, catch up or keep up',
    targets: ['db1', 'db3'],
    check: ({ words, target, action }) => {
      expect(words(target)).not.toMatch(
        action === 'isolate' ? /catching up/ : /catching up|waits for an|up to date/,
      );
    },
  },
};
