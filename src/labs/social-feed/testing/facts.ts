import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['design twitter', 'newsfeed'],
  storyNumbers: ({ open }) => [
    `have ${open('posts.followers')} followers; the celebrity nova has ${open('posts.celebrityFollowers')}`,
    `has ${open('posts.users')} users: it is scaled down by a factor of ${50e6 / open('posts.users')}`,
    `at most ${open('feeds.feedLength')} ids`,
    `of ${open('writers.present')} workers`,
    `burst: at ${open('writers.writesPerSec')} writes`,
    `followers take ${open('posts.celebrityFollowers') / open('writers.writesPerSec')} s`,
    `all ${open('feeds.present')} feed store replicas`,
  ],
  otherStoryNumbers: `50 million, 10 times, 2 photos, 4 sizes, 4 strategies, 4 jobs, 4, 100000, 100 times,
    1000 posts, 6000 features, 10 s, 2 rates`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken.arrow('w4', 'f1')?.look, broken.arrow('f1', 'posts')]).toEqual(['asks', undefined]);
    expect(broken.phone('readers').verdict?.text).toBe('My feed is stale.');
    expect([cured, price].map((one) => one.arrow('posts', 'f1')?.text)).toEqual([
      'her photo|photo',
      'nothing new|none',
    ]);
  },
  cardsAfterFault: {
    rule: 'the phone calls the feed stale while a writer is behind',
    targets: ['w1', 'w4'],
    check: ({ words, count }) => {
      if (count('oldLooks') > 0) expect(words('posts')).toMatch(/\d posts? late/);
      expect(words('readers').includes('My feed is stale.')).toBe(count('oldLooks') > 0);
    },
  },
};
