import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Which key gets evicted?',
  stops: [
    {
      atSec: 10,
      caption: 'Reads go to 50 keys. The cache has room for eight.',
      text: 'A read that finds its key is a hit. A full cache evicts the least recently used key: LRU.',
      look: { nodes: ['cache'] },
      shows: [
        { metric: 'cache.entries', stat: 'now', atLeast: 8, atMost: 8 },
        { metric: 'cache.hits', stat: 'count', atLeast: 50 },
      ],
    },
    {
      run: {
        knobs: {
          'readers.keyOrder': 'loop',
          'readers.keys': 8,
          'readers.ratePerSec': 2,
          'readers.arrivals': 'even',
        },
      },
      atSec: 10,
      caption: 'Now the reads go through eight keys in a loop. Every read is a hit.',
      look: { nodes: ['cache'] },
      pace: 0.05,
      task: { says: 'Add a ninth key to the loop.', does: 'set readers.keys 9' },
      shows: [
        { metric: 'db.reads', stat: 'count', fromSec: 5, atMost: 0 },
        { metric: 'cache.hits', stat: 'rate', fromSec: 5, atLeast: 1.9 },
      ],
    },
    {
      atSec: 10.2,
      caption: 'The loop has nine keys, and eight of them fit.',
      pace: 2,
      question: {
        asks: 'How many reads will be hits?',
        answers: [
          { text: 'Most', when: [{ metric: 'cache.hits', stat: 'rate', fromSec: 18, atLeast: 1.4 }] },
          {
            text: 'About half',
            when: [{ metric: 'cache.hits', stat: 'rate', fromSec: 18, atLeast: 0.6, atMost: 1.39 }],
          },
          { text: 'Almost none', when: [{ metric: 'cache.hits', stat: 'rate', fromSec: 18, atMost: 0.59 }] },
        ],
      },
      shows: [{ metric: 'cache.entries', stat: 'now', atLeast: 8, atMost: 8 }],
    },
    {
      atSec: 26,
      caption: 'No hits at all. LRU always evicts the key that is needed next.',
      look: { nodes: ['cache'] },
      shows: [{ metric: 'cache.hits', stat: 'count', fromSec: 18, atMost: 0 }],
    },
    {
      run: {
        knobs: {
          'readers.keyOrder': 'loop',
          'readers.keys': 9,
          'readers.ratePerSec': 2,
          'readers.arrivals': 'even',
          'cache.policy': 'random',
        },
      },
      atSec: 26,
      caption: 'The same loop, but the cache evicts a random key. Most reads are hits.',
      text: 'LRU bets that a key just read is read again soon. A loop does the opposite.',
      look: { nodes: ['cache'] },
      shows: [{ metric: 'cache.hits', stat: 'rate', fromSec: 18, atLeast: 1.2 }],
    },
    {
      run: {},
      atSec: 30,
      caption: 'Back to normal traffic, where some keys are popular. Here LRU beats random.',
      text: 'Each row is another policy on the same reads. The best one depends on your traffic, so measure it.',
      look: { views: ['race'] },
      shows: [
        { metric: 'shadows.lruHits', stat: 'count', atMost: 316, atLeast: 316 },
        { metric: 'shadows.randomHits', stat: 'count', atMost: 289, atLeast: 289 },
      ],
    },
  ],
};
