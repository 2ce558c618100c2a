import type { Guide } from '../../scenario/formats/guides/guide';

const FEED_FAILS = { metric: 'feed.requests.failed', stat: 'count' } as const;

export const guide: Guide = {
  id: 'tour',
  title: 'One request, many SQL queries',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'One GraphQL query of the feed page takes 41 SQL queries.',
      text: 'api queries db for 10 users, then for the posts of each user, then for the comments of each post.',
      task: { says: 'Make db five times slower.', does: 'slow db 5' },
      pace: 0.05,
      shows: [{ metric: 'api.sqlPerAnswer', stat: 'mean', atLeast: 41, atMost: 41 }],
    },
    {
      atSec: 10.2,
      caption: 'db is slow now. The profile page needs only one SQL query.',
      text: 'With the round trip to db, that query now takes 60 ms.',
      look: { views: ['topology'], nodes: ['profile'] },
      pace: 2,
      question: {
        asks: 'What is the latency of the profile page?',
        answers: [
          { text: 'About 60 ms', when: [{ metric: 'api.smallMs', stat: 'mean', fromSec: 15, atMost: 100 }] },
          { text: 'Much longer', when: [{ metric: 'api.smallMs', stat: 'mean', fromSec: 15, atLeast: 200 }] },
        ],
      },
      shows: [{ ...FEED_FAILS, atMost: 0 }],
    },
    {
      atSec: 22,
      caption: 'The feed fails, and the profile page queues behind it for about 500 ms.',
      text: 'Both share a pool of 5 connections to db, and the SQL queries of the feed keep all of them busy.',
      look: { views: ['topology'], chart: 'times' },
      task: { says: 'Switch Batching on.', does: 'set api.batches true' },
      pace: 2,
      shows: [
        { ...FEED_FAILS, fromSec: 12, atLeast: 15 },
        { metric: 'api.smallMs', stat: 'mean', fromSec: 15, atLeast: 450, atMost: 550 },
      ],
    },
    {
      atSec: 36,
      caption: 'Now the feed takes 3 SQL queries. db is still slow, and nothing fails.',
      text: 'A loader collects the keys of a round, and fetches them all in one query.',
      shows: [
        { metric: 'api.sqlPerAnswer', stat: 'mean', fromSec: 26, atLeast: 3, atMost: 3 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 26, atMost: 0 },
      ],
    },
    {
      run: { knobs: { 'api.batches': true, 'api.trustsOrder': true } },
      atSec: 10,
      caption: 'We start again, with a buggy loader. Comments go to the wrong posts.',
      text: 'The pitfall of batching: db returns the rows in its own order, and the loader must sort them by key.',
      shows: [{ promise: 'each-gets-its-own', held: false }],
    },
  ],
};
