import type { Guide } from '../../scenario/formats/guides/guide';
import { bulkhead } from './variants';

export const guide: Guide = {
  id: 'tour',
  title: 'One slow service stops the shop',
  stops: [
    {
      atSec: 10,
      caption: 'Buyers need stock, and readers need reviews. Both go through shop.',
      text: 'Each request holds one of the 16 threads of shop until it has its response.',
      pace: 0.05,
      task: { says: 'Make reviews 200 times slower.', does: 'slow reviews 200' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 10.4,
      caption: 'reviews is very slow. Buyers never use it.',
      look: { nodes: ['reviews'] },
      pace: 2,
      question: {
        asks: 'What happens to the buyers?',
        answers: [
          {
            text: 'Nothing',
            when: [{ metric: 'buyers.requests.completed', stat: 'rate', fromSec: 14, atLeast: 10 }],
          },
          {
            text: 'A few fail',
            when: [
              { metric: 'buyers.requests.completed', stat: 'rate', fromSec: 14, atLeast: 6, atMost: 9.9 },
            ],
          },
          {
            text: 'Most fail',
            when: [{ metric: 'buyers.requests.completed', stat: 'rate', fromSec: 14, atMost: 5.9 }],
          },
        ],
      },
      shows: [
        { node: 'stock', up: true },
        { node: 'reviews', up: true },
      ],
    },
    {
      atSec: 22,
      caption: 'All 16 threads of shop wait for reviews. Buyers fail too.',
      text: 'Then gateway fills up with requests that wait for shop. This is a cascading failure.',
      look: { nodes: ['shop', 'buyers'] },
      shows: [
        { metric: 'shop.busyWorkers', stat: 'now', atLeast: 16, atMost: 16 },
        { metric: 'buyers.requests.completed', stat: 'rate', fromSec: 14, atMost: 3 },
      ],
    },
    {
      run: { knobs: bulkhead.knobs },
      atSec: 10,
      caption: 'We start again, with a bulkhead: reviews may hold only ten threads.',
      text: 'shop rejects further calls to reviews at once.',
      look: { nodes: ['shop'] },
      pace: 2,
      task: { says: 'Slow reviews down again.', does: 'slow reviews 200' },
      shows: [{ metric: 'buyers.requests.timedOut', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 22,
      caption: 'Readers still fail, but buyers are served.',
      text: 'A bulkhead fixes nothing. It contains the failure. A limit that is too low rejects healthy traffic.',
      look: { nodes: ['buyers', 'readers'] },
      shows: [
        { metric: 'buyers.requests.completed', stat: 'rate', fromSec: 14, atLeast: 10 },
        { metric: 'readers.requests.completed', stat: 'rate', fromSec: 14, atMost: 2 },
      ],
    },
  ],
};
