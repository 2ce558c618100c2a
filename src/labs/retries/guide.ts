import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'The retry storm',
  stops: [
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'immediate',
          'clients.retryBudget': false,
          'api.queueCapacity': 10000,
        },
      },
      atSec: 10,
      caption: 'Clients send 30 req/s. api has spare capacity.',
      text: 'A client that gets no response within a second sends its request once more: a retry.',
      task: { says: 'Stall api.', does: 'slow api 1000' },
      shows: [
        { metric: 'clients.retries', stat: 'count', atMost: 0 },
        { metric: 'api.busyWorkers', stat: 'mean', atMost: 0.7 },
      ],
    },
    {
      atSec: 15,
      caption: 'api is stalled. 254 requests and retries wait in its queue.',
      look: { nodes: ['api'] },
      pace: 0.25,
      task: { says: 'End the stall.', does: 'heal' },
      shows: [{ metric: 'api.queueLength', stat: 'now', atMost: 254, atLeast: 254 }],
    },
    {
      atSec: 16,
      caption: 'The stall is over. api serves 50 req/s.',
      pace: 3,
      question: {
        asks: 'Do requests succeed again in the next 20 seconds?',
        answers: [
          {
            text: 'Yes, most do',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atLeast: 300 }],
          },
          {
            text: 'A few do',
            when: [
              { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atLeast: 1, atMost: 299 },
            ],
          },
          {
            text: 'None does',
            when: [{ metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 }],
          },
        ],
      },
      shows: [{ metric: 'api.requests.completed', stat: 'rate', fromSec: 15, atLeast: 48, atMost: 52 }],
    },
    {
      atSec: 36,
      caption: 'Every response comes too late. The queue has grown to 440.',
      text: 'Late responses cause retries, and retries double the load. This retry storm keeps itself alive.',
      look: { nodes: ['api'], chart: 'load' },
      shows: [
        { metric: 'api.queueLength', stat: 'now', atMost: 440, atLeast: 440 },
        { metric: 'clients.requests.completed', stat: 'count', fromSec: 16, atMost: 0 },
        { metric: 'api.requests.arrived', stat: 'rate', fromSec: 16, atLeast: 55, atMost: 65 },
      ],
    },
    {
      run: {
        knobs: {
          'clients.retryAttempts': 2,
          'clients.retryBackoff': 'immediate',
          'clients.retryBudget': true,
          'api.queueCapacity': 10000,
        },
        inputs: ['10s..15s slow api 1000'],
      },
      atSec: 15,
      caption: 'The same stall again, now with a retry budget.',
      text: 'Clients may retry only a tenth of their requests.',
      look: { nodes: ['api'] },
      pace: 3,
      shows: [{ metric: 'clients.retries', stat: 'count', atMost: 30 }],
    },
    {
      atSec: 39,
      caption: 'The queue drains, and requests succeed again.',
      text: 'Retries help with rare failures and make overload worse. A budget sacrifices some requests to save the rest.',
      shows: [
        { metric: 'api.queueLength', stat: 'now', atMost: 5 },
        { metric: 'clients.requests.timedOut', stat: 'count', fromSec: 29, atMost: 0 },
      ],
    },
  ],
};
