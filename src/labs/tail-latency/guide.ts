import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'The slowest shard decides',
  stops: [
    {
      run: { knobs: { 'root.parts': 1, 'leaves.slowRatio': 0.01, 'leaves.workers': 200 } },
      atSec: 10,
      caption: 'root queries one shard per request. Only 1 % of the shard requests are slow.',
      text: 'A server sometimes pauses for 800 ms. Such rare slow responses are the tail latency.',
      pace: 0.05,
      task: { says: 'Let each request query 100 shards.', does: 'set root.parts 100' },
      shows: [{ metric: 'responseTimeMs', stat: 'p50', atMost: 500 }],
    },
    {
      atSec: 10.2,
      caption: 'root now fans out to 100 shards at once, and waits for all of them.',
      question: {
        asks: 'Is the typical response still fast?',
        answers: [
          {
            text: 'Yes, slow shards are rare',
            when: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atMost: 799 }],
          },
          {
            text: 'No, most responses are slow',
            when: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atLeast: 800 }],
          },
        ],
      },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 17,
      caption: 'Most responses are slow now. One slow shard is enough to delay a response.',
      look: { nodes: ['root'], chart: 'whole' },
      shows: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atLeast: 800 }],
    },
    {
      run: {},
      atSec: 20,
      caption: 'We start again with four shards. The slowest requests take about 880 ms.',
      text: 'A hedged request can help: when a shard is late, root also queries a second replica.',
      look: { nodes: ['root'], chart: 'whole' },
      pace: 2,
      task: { says: 'Switch hedged requests on.', does: 'set root.hedge true' },
      shows: [{ metric: 'root.responseTimeMs', stat: 'p99', fromSec: 17.5, atLeast: 875, atMost: 885 }],
    },
    {
      atSec: 36,
      caption: 'Now the slowest requests take about 290 ms.',
      text: 'The trade-off is extra load: root hedged 27 of 704 shard requests. That needs spare capacity.',
      look: { nodes: ['root'], chart: 'whole' },
      shows: [
        { metric: 'root.responseTimeMs', stat: 'p99', fromSec: 33.5, atLeast: 285, atMost: 295 },
        { metric: 'root.copies', stat: 'count', fromSec: 20, atMost: 27, atLeast: 27 },
        { metric: 'root.asked', stat: 'count', fromSec: 20, atMost: 704, atLeast: 704 },
      ],
    },
  ],
};
