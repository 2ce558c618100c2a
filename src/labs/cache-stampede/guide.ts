import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Everyone misses at once',
  stops: [
    {
      run: { knobs: { 'apps.loading': 'everyone', 'clients.hotRatio': 1, 'cache.ttlMs': 60000 } },
      atSec: 10,
      caption: '50 requests a second read the same page. The cache serves them all.',
      text: 'On a cache miss, the request loads the page from db. That takes 250 ms.',
      pace: 0.005,
      task: { says: 'Empty the cache.', does: 'do cache empty' },
      shows: [{ metric: 'db.reads', stat: 'count', fromSec: 5, atMost: 0 }],
    },
    {
      atSec: 10.02,
      caption: 'The page is gone from the cache, as if it had expired.',
      look: { nodes: ['cache'] },
      pace: 0.1,
      question: {
        asks: 'How often will db be queried for this one page?',
        answers: [
          {
            text: 'Once',
            when: [{ metric: 'db.requests.arrived', stat: 'count', fromSec: 10, atLeast: 1, atMost: 1 }],
          },
          {
            text: 'Once per server',
            when: [{ metric: 'db.requests.arrived', stat: 'count', fromSec: 10, atLeast: 2, atMost: 3 }],
          },
          {
            text: 'Many more times',
            when: [{ metric: 'db.requests.arrived', stat: 'count', fromSec: 10, atLeast: 4 }],
          },
        ],
      },
      shows: [{ metric: 'cache.entries', stat: 'now', atMost: 0 }],
    },
    {
      atSec: 10.7,
      caption: 'db got 25 queries for the same page. This is a cache stampede.',
      text: 'Until the first response was back, every request missed the cache and queried db itself.',
      look: { nodes: ['db'] },
      shows: [{ metric: 'db.requests.arrived', stat: 'count', fromSec: 10, atMost: 25, atLeast: 25 }],
    },
    {
      run: { knobs: { 'clients.hotRatio': 1, 'cache.ttlMs': 60000 } },
      atSec: 10,
      caption: 'We start again, with a lock. Only the request that gets it may load the page.',
      pace: 0.25,
      task: { says: 'Empty the cache again.', does: 'do cache empty' },
      shows: [{ metric: 'db.reads', stat: 'count', fromSec: 5, atMost: 0 }],
    },
    {
      atSec: 11.5,
      caption: 'This time db got one query.',
      text: 'Trade-off: the other requests had to wait for that one. Serving the stale entry meanwhile would avoid the wait.',
      look: { nodes: ['db'] },
      shows: [
        { metric: 'db.requests.arrived', stat: 'count', fromSec: 10, atLeast: 1, atMost: 1 },
        { metric: 'cache.heldUp', stat: 'count', fromSec: 10, atLeast: 5 },
      ],
    },
  ],
};
