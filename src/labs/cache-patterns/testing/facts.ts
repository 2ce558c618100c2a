import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['write-through', 'cache aside'],
  storyNumbers: ({ base }) => [
    `In the experiments, the database takes ${base('db.serviceTimeMs')} ms for a read and runs ${base('db.workers')} queries`,
    `clients read ${base('clients.ratePerSec') * (1 - base('clients.writeRatio'))} times`,
  ],
  otherStoryNumbers: `2 times, 2 does, 9, 7, 66 %, 194 ms, 291 ms, 12.0 reads, 4.0 writes, 68 %, 185 ms,
    286 ms, 8.8 reads, 4.0 writes, 79 %, 172 ms, 286 ms, 6.9 reads, 4.0 writes, 79 %, 173 ms, 141 ms,
    6.9 reads, 2.9 writes, 78 %, 174 ms, 207 ms, 7.2 reads, 4.0 writes, 68 %, 184 ms, 286 ms, 9.0 reads,
    4.0 writes, 46 %, 2 bugs, 7 cached, 1.1 s, 7 no, 3.5 s, 2 times, 2 writers`,
  lastingLoss: ['cache.writesLost', '3.99s..6s crash cache'],
  cardsAtSteps: (broken, cured, price) => {
    const lost = broken.slots('cache').slots.filter(({ state }) => state === 'stale');
    expect(lost.map(({ value }) => value)).toEqual(
      expect.arrayContaining(broken.phone('app').items.map(({ end }) => end)),
    );
    expect(broken.arrow('cache', 'db')?.fate).toBe('lost');
    expect([broken, cured].map((one) => one.arrow('cache', 'db')?.order)).toEqual([3, 2]);
    for (const { id, end } of cured.phone('app').items.filter(({ state }) => state === 'good'))
      expect(cured.slots('db').slots.find((slot) => slot.id === id)?.value).toBe(end);
    expect(cured.phone('app').verdict?.stress).toBe('calm');
    expect(price.phone('app').verdict?.text).toBe('Has to wait.');
  },
};
