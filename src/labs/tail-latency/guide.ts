import type { Guide } from '../../scenario/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'The slowest part decides',
  stops: [
    {
      run: { knobs: { 'root.parts': 1, 'leaves.slowRatio': 0.01, 'leaves.workers': 200 } },
      atSec: 10,
      caption: 'root needs one part for each answer. Only 1 % of the parts are slow.',
      text: 'A server sometimes pauses for 800 ms. Such rare slow answers are the tail latency.',
      pace: 0.05,
      task: { says: 'Let each answer need 100 parts.', does: 'set root.parts 100' },
      shows: [{ metric: 'responseTimeMs', stat: 'p50', atMost: 500 }],
    },
    {
      atSec: 10.2,
      caption: 'root now asks for 100 parts at once, and waits for all of them.',
      question: {
        asks: 'Is the typical answer still fast?',
        answers: [
          {
            text: 'Yes, slow parts are rare',
            when: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atMost: 799 }],
          },
          {
            text: 'No, most answers are slow',
            when: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atLeast: 800 }],
          },
        ],
      },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 17,
      caption: 'Most answers are slow now. One slow part is enough to delay an answer.',
      look: { nodes: ['root'], chart: 'whole' },
      shows: [{ metric: 'responseTimeMs', stat: 'p50', fromSec: 12, atLeast: 800 }],
    },
    {
      run: {},
      atSec: 20,
      caption: 'We start again with four parts. The slowest answers take about 880 ms.',
      text: 'A hedged request can help: when a part is late, root asks a second server for it too.',
      look: { nodes: ['root'], chart: 'whole' },
      pace: 2,
      task: { says: 'Switch hedged requests on.', does: 'set root.hedge true' },
      shows: [{ metric: 'root.responseTimeMs', stat: 'p99', fromSec: 17.5, atLeast: 875, atMost: 885 }],
    },
    {
      atSec: 36,
      caption: 'Now the slowest answers take about 290 ms.',
      text: 'The price is extra load: root asked twice for 27 of 704 parts. That needs servers with time to spare.',
      look: { nodes: ['root'], chart: 'whole' },
      shows: [
        { metric: 'root.responseTimeMs', stat: 'p99', fromSec: 33.5, atLeast: 285, atMost: 295 },
        { metric: 'root.copies', stat: 'count', fromSec: 20, atMost: 27, atLeast: 27 },
        { metric: 'root.asked', stat: 'count', fromSec: 20, atMost: 704, atLeast: 704 },
      ],
    },
  ],
};
