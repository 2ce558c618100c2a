import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'thundering herd',
    'thundring herd',
    'the database spikes whenever the cache expires',
    'stampeed',
  ],
  storyNumbers: ({ open, experiment }) => [
    `In this experiment ${5 * experiment('stampede')('clients.hotRatio')} in 5 of ${experiment('stampede')('clients.ratePerSec')} reads`,
    `a load takes ${experiment('stampede')('db.serviceTimeMs')} ms. Every ${experiment('stampede').sec('cache.ttlMs')} seconds`,
    `${open('apps.present')} servers send ${open('apps.present')} loads`,
  ],
  otherStoryNumbers: '3 bugs, 7, 0.2 s, 9.1 s, 0.6 s, tenth of, 2 loads',
  essayNumbers: ({ figure }) => [
    `database’s ${figure('one-reader')('db.workers')} workers`,
    `messages take ${(figure('one-reader').roundTripMs('app1', 'db') / 2000).toFixed(1)} a second`,
    `${figure('emptied')('readers.keys')} pages, and ${figure('emptied')('readers.ratePerSec')} reads`,
    `only ${figure('emptied').capacity('db')} queries`,
    `timeout, here ${figure('emptied').sec('apps.databaseTimeoutMs')} seconds`,
    `all its ${figure('emptied')('db.queueCapacity')} places`,
  ],
  otherEssayNumbers: `hundreds, 3 seconds, 8 reads, 24 identical, 5000 reads, 200 ms, thousand queries,
    100 seconds, 10 seconds, 80, 78%, 97%, 24 queries, 20, 4 queries, 3 servers, 3 queries, 3 hundred,
    3 hundred, 3 servers, 17000 queries, 1300, 2 takes, 30 seconds, 4 queries, 4 seconds, 2, 3 seconds,
    2 times, 24 of, 3 seconds, 3 servers, dozens, 6 seconds, 3, 4 places`,
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.phone('clients').verdict?.text).toBe('Gets an error.');
    expect(broken.arrow('app', 'db')?.fate).toBe('turned-back');
    expect(cured.arrow('cache', 'app')?.text).toMatch(/^locked/);
    expect(cured.cards.db?.said?.value).toBe(1);
    expect(price.arrow('app', 'db')?.fate).toBe('lost');
    expect(price.phone('clients').verdict?.text).toBe('Waits far too long.');
    const waiting = [1, 2, 3].reduce((sum, n) => sum + price.gauge(`app${n}.inProgress`), 0);
    const dots = price.slots('apps').slots.map((slot) => slot.dots?.[0]?.count);
    expect([price.cards.apps?.said?.value, ...dots]).toEqual([waiting, waiting - 1, 1]);
  },
};
