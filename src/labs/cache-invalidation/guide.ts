import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'When a cache goes stale',
  stops: [
    {
      atSec: 10,
      caption: 'Three servers cache what is in db. bus tells them what has changed.',
      text: 'They then delete their cached entry. This is invalidation.',
      pace: 0.05,
      task: { says: 'Crash bus.', does: 'crash bus' },
      shows: [
        { metric: 'staleReads', stat: 'count', atMost: 0 },
        { metric: 'bus.published', stat: 'count', atLeast: 10 },
      ],
    },
    {
      atSec: 10.4,
      caption: 'The servers no longer hear about changes.',
      look: { nodes: ['bus'] },
      pace: 2,
      question: {
        asks: 'What do the clients get?',
        answers: [
          { text: 'Errors', when: [{ metric: 'errorsPerSec', stat: 'count', atLeast: 1 }] },
          {
            text: 'Stale values',
            when: [
              { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
              { metric: 'staleReads', stat: 'count', atLeast: 1 },
            ],
          },
          {
            text: 'Correct values',
            when: [
              { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
              { metric: 'staleReads', stat: 'count', atMost: 0 },
            ],
          },
        ],
      },
      shows: [{ node: 'bus', up: false }],
    },
    {
      atSec: 26,
      caption: 'No request failed, but 127 reads returned a stale value.',
      text: 'Stale means out of date. An entry now stays until its time to live (TTL) of ten seconds expires.',
      look: { chart: 'stale' },
      shows: [
        { metric: 'staleReads', stat: 'count', atMost: 127, atLeast: 127 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
        { metric: 'db.reads', stat: 'rate', fromSec: 10, atMost: 17 },
      ],
    },
    {
      run: { knobs: { 'apps.ttlMs': 1000 }, inputs: ['10s crash bus'] },
      atSec: 10.4,
      caption: 'The same crash, but the TTL is now only one second.',
      text: 'Hits are the reads that the servers serve from their cache.',
      look: { nodes: ['app1', 'app2', 'app3'] },
      pace: 2,
      shows: [{ node: 'bus', up: false }],
    },
    {
      atSec: 26,
      caption: 'Only 13 reads were stale. But now most reads go to db.',
      text: 'Use invalidation to keep caches fresh, and a TTL for the day when messages get lost.',
      look: { nodes: ['db'], chart: 'database-load' },
      shows: [
        { metric: 'staleReads', stat: 'count', atMost: 13, atLeast: 13 },
        { metric: 'db.reads', stat: 'rate', fromSec: 10, atLeast: 24 },
      ],
    },
  ],
};
