import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'The hot shard',
  stops: [
    {
      run: {
        knobs: { 'pairs.ratePerSec': 0 },
        inputs: ['10s set app.keyOrder loop', '10s set app.firstKey 3000'],
      },
      atSec: 9.9,
      caption: 'A database is split into four shards. Each has one range of the keys.',
      text: 's1 has the lowest keys, and s4 the highest. Next come only new order numbers, which count upward.',
      question: {
        asks: 'Which shard gets most of that load?',
        answers: [
          {
            text: 's1',
            node: 's1',
            when: [{ metric: 's1.requests.arrived', stat: 'rate', fromSec: 11, atLeast: 15 }],
          },
          {
            text: 's4',
            node: 's4',
            when: [{ metric: 's4.requests.arrived', stat: 'rate', fromSec: 11, atLeast: 15 }],
          },
          {
            text: 'All get the same',
            when: [
              { metric: 's1.requests.arrived', stat: 'rate', fromSec: 11, atMost: 14.9 },
              { metric: 's4.requests.arrived', stat: 'rate', fromSec: 11, atMost: 14.9 },
            ],
          },
        ],
      },
      shows: [{ metric: 's4.requests.arrived', stat: 'rate', atMost: 10 }],
    },
    {
      atSec: 17,
      caption: 'All new orders land on s4. It is a hot shard, and the others are almost idle.',
      look: { nodes: ['s4'] },
      shows: [
        { metric: 's4.requests.arrived', stat: 'rate', fromSec: 11, atLeast: 20 },
        { metric: 's1.requests.arrived', stat: 'rate', fromSec: 11, atMost: 2 },
        { metric: 's2.requests.arrived', stat: 'rate', fromSec: 11, atMost: 2 },
        { metric: 's3.requests.arrived', stat: 'rate', fromSec: 11, atMost: 2 },
      ],
    },
    {
      run: {
        knobs: {
          'pairs.ratePerSec': 0,
          'planner.scheme': 'hash',
          'app.keyOrder': 'loop',
          'app.firstKey': 3000,
        },
      },
      atSec: 10,
      caption: 'We start again. Now a hash scatters the same orders over all shards.',
      text: 'A hash turns neighbouring keys into unrelated numbers. But each report scans 200 neighbouring keys.',
      question: {
        asks: 'How many shards must one report query?',
        answers: [
          { text: 'One or two', when: [{ metric: 'router.shardsAScan', stat: 'mean', atMost: 2 }] },
          { text: 'All four', when: [{ metric: 'router.shardsAScan', stat: 'mean', atLeast: 4, atMost: 4 }] },
        ],
      },
      shows: [
        { metric: 's1.requests.arrived', stat: 'rate', atLeast: 5, atMost: 11 },
        { metric: 's2.requests.arrived', stat: 'rate', atLeast: 5, atMost: 11 },
        { metric: 's3.requests.arrived', stat: 'rate', atLeast: 5, atMost: 11 },
        { metric: 's4.requests.arrived', stat: 'rate', atLeast: 5, atMost: 11 },
      ],
    },
    {
      atSec: 14,
      caption: 'Every report must query all four shards: a scatter-gather.',
      task: { says: 'Crash one shard, s2.', does: 'crash s2' },
      shows: [{ metric: 'router.shardsAScan', stat: 'mean', atLeast: 4, atMost: 4 }],
    },
    {
      atSec: 24,
      caption: 'One shard is down, and every report fails.',
      text: 'Ranges keep neighbouring keys together, and a hash spreads the load. Choose by your access pattern.',
      shows: [
        { metric: 'reports.requests.completed', stat: 'count', fromSec: 15, atMost: 0 },
        { metric: 'app.requests.completed', stat: 'count', fromSec: 15, atLeast: 100 },
      ],
    },
  ],
};
