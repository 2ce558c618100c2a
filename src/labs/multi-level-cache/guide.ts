import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Each cache gets the leftovers',
  stops: [
    {
      atSec: 20,
      caption: 'A read goes from cache to cache until one has the key. That is a hit.',
      text: 'Only the reads that miss every cache reach the disk.',
      shows: [{ metric: 'disk.reads', stat: 'rate', fromSec: 10, atMost: 10 }],
    },
    {
      atSec: 24,
      caption: 'proxy is as large as cdn in front of it, but it has far fewer hits.',
      text: 'cdn has already served the reads of the popular keys.',
      look: { nodes: ['cdn', 'proxy'] },
      pace: 0.05,
      task: { says: 'Switch cdn off.', does: 'set cdn.on false' },
      shows: [
        { metric: 'proxy.hits', stat: 'rate', fromSec: 10, atMost: 3 },
        { metric: 'cdn.hits', stat: 'rate', fromSec: 10, atLeast: 5 },
      ],
    },
    {
      atSec: 24.2,
      caption: 'cdn now passes every read on.',
      pace: 2,
      question: {
        asks: 'Who takes over most of its work?',
        answers: [
          {
            text: 'proxy',
            node: 'proxy',
            when: [{ metric: 'proxy.hits', stat: 'rate', fromSec: 26, atLeast: 4 }],
          },
          {
            text: 'disk',
            node: 'disk',
            when: [{ metric: 'disk.reads', stat: 'rate', fromSec: 26, atLeast: 10 }],
          },
        ],
      },
      shows: [{ metric: 'cdn.hits', stat: 'count', fromSec: 24.1, atMost: 0 }],
    },
    {
      atSec: 36,
      caption: 'proxy took over. The second cache of the same size had added little.',
      look: { nodes: ['proxy'] },
      task: { says: 'Let clients change data: one request in ten.', does: 'set clients.writeRatio 0.1' },
      shows: [
        { metric: 'proxy.hits', stat: 'rate', fromSec: 26, atLeast: 4 },
        { metric: 'staleReads', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 46,
      caption: '68 reads returned a stale value.',
      text: 'Each level is one more place where an entry can be stale. Keep only the levels that earn their hits.',
      look: { chart: 'stale' },
      shows: [{ metric: 'staleReads', stat: 'count', atMost: 68, atLeast: 68 }],
    },
  ],
};
