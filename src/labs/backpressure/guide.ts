import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'A queue only hides overload',
  stops: [
    {
      run: {
        knobs: {
          'reader.policy': 'unbounded',
          'inner.policy': 'unbounded',
          'clients.arrivals': 'even',
          'writer.memoryMb': 10,
        },
      },
      atSec: 10,
      caption: 'Items pass through reader, parser and writer. Their queues are unbounded.',
      text: 'writer can finish 20 items a second.',
      pace: 0.05,
      task: { says: 'Send 30 items a second.', does: 'set clients.ratePerSec 30' },
      shows: [{ metric: 'writer.buffered', stat: 'now', atMost: 3 }],
    },
    {
      atSec: 10.2,
      caption: 'More items come in than go out.',
      question: {
        asks: 'Where do they pile up?',
        answers: [
          { text: 'reader', node: 'reader', when: [{ metric: 'reader.buffered', stat: 'now', atLeast: 30 }] },
          { text: 'parser', node: 'parser', when: [{ metric: 'parser.buffered', stat: 'now', atLeast: 30 }] },
          { text: 'writer', node: 'writer', when: [{ metric: 'writer.buffered', stat: 'now', atLeast: 30 }] },
        ],
      },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 17,
      caption: '67 items are queued at writer. The clients notice nothing.',
      text: 'Each queued item takes memory.',
      look: { nodes: ['writer'] },
      shows: [
        { metric: 'writer.buffered', stat: 'now', atMost: 67, atLeast: 67 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 21,
      caption: 'writer ran out of memory and crashed with all its items.',
      look: { nodes: ['writer'] },
      shows: [{ node: 'writer', up: false }],
    },
    {
      run: {
        knobs: { 'clients.arrivals': 'even', 'writer.memoryMb': 10 },
        inputs: ['10s set clients.ratePerSec 30'],
      },
      atSec: 10.2,
      caption: 'The same load, with bounded queues. A stage sends only what the next can take.',
      text: 'So a slow stage slows the one before it. This is backpressure.',
      pace: 2,
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 26,
      caption: 'Nothing crashes. reader rejects 10 items a second, and their clients know it.',
      text: 'Backpressure adds no capacity. It moves the overload to the edge, where the sender can react.',
      look: { nodes: ['reader', 'clients'] },
      shows: [
        { metric: 'reader.refused', stat: 'rate', fromSec: 20, atLeast: 9.5, atMost: 10.5 },
        { metric: 'writer.restarts', stat: 'count', atMost: 0 },
        { node: 'writer', up: true },
      ],
    },
  ],
};
