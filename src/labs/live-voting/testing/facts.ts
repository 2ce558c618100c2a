import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['flink', 'votes counted twice'],
  storyNumbers: ({ open }) => [
    `send ${200 * open('voters.ratePerSec')} votes a second`,
    `Every ${open.sec('tallies.snapshotMs')} s it saves`,
    `up to ${open.sec('tallies.snapshotMs')} s of votes`,
    `a tally that counts ${open('tallies.votesPerSec')}`,
    `With ${open('voters.ratePerSec')} new votes`,
  ],
  otherStoryNumbers: `100 times, 20 million, 200000 in, 10 s, 0.5 a, 200, 100 times, 25 ms,
    thousand identities, 2009, 4chan, 21 places, 1000 votes, 10 s, 9000 votes, 100 s, 60 %, 12 partitions,
    1.7, 2 times, 1 responds, hundred votes, thousand votes, thousand identities, 2 times`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured].map((one) => one.between('log', 'tally').length)).toEqual([1, 3]);
    expect([broken, cured].map((one) => one.between('tally', 'display').length)).toEqual([1, 3]);
    expect(broken.rows('log').map(({ off }) => off !== undefined)).toEqual([false, true, true]);
    const withFavourite = price.rows('log').filter(({ entries }) => entries.some(({ text }) => text === 'A'));
    expect(withFavourite).toHaveLength(1);
    expect(price.phone('display').items.at(-1)?.text).toMatch(/counted twice$/);
  },
};
