import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'One greedy client',
  stops: [
    {
      run: { knobs: { 'gateways.limiter': false } },
      atSec: 10,
      caption: 'Many clients and one bot share api. Nothing limits them yet.',
      text: 'api can serve 50 req/s.',
      task: { says: 'Let the bot send 60 req/s.', does: 'set bot.ratePerSec 60' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'The bot fills the queue of api. 118 requests of other clients were rejected.',
      look: { nodes: ['clients', 'api'] },
      shows: [
        { metric: 'clients.requests.rejected', stat: 'count', atMost: 118, atLeast: 118 },
        { metric: 'api.queueLength', stat: 'mean', fromSec: 13, atLeast: 20 },
      ],
    },
    {
      run: { inputs: ['10s set bot.ratePerSec 60'] },
      atSec: 10.1,
      caption: 'The same flood, now with a rate limit at the gateways.',
      text: 'Each client earns five tokens a second, and a request costs one. This is a token bucket.',
      pace: 2,
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 22,
      caption: 'The bot gets 5 req/s. No other client is rejected.',
      text: 'The gateways share their counters through store.',
      look: { nodes: ['bot', 'clients'] },
      shows: [
        { metric: 'bot.requests.completed', stat: 'rate', fromSec: 14, atLeast: 4.5, atMost: 5.5 },
        { metric: 'clients.requests.rejected', stat: 'count', atMost: 0 },
      ],
    },
    {
      run: { knobs: { 'gateways.scope': 'alone' }, inputs: ['10s set bot.ratePerSec 60'] },
      atSec: 10.1,
      caption: 'Once more, but each of the three gateways counts locally.',
      pace: 2,
      question: {
        asks: 'What throughput does the bot get, in req/s?',
        answers: [
          {
            text: 'About 5',
            when: [{ metric: 'bot.requests.completed', stat: 'rate', fromSec: 14, atMost: 9.9 }],
          },
          {
            text: 'About 15',
            when: [
              { metric: 'bot.requests.completed', stat: 'rate', fromSec: 14, atLeast: 10, atMost: 29.9 },
            ],
          },
          {
            text: 'About 60',
            when: [{ metric: 'bot.requests.completed', stat: 'rate', fromSec: 14, atLeast: 30 }],
          },
        ],
      },
      shows: [{ metric: 'store.granted', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 22,
      caption: 'The bot gets 15 req/s: the full limit from each gateway.',
      text: 'An exact limit needs a shared counter, which costs a call to store for each request.',
      look: { nodes: ['bot'] },
      shows: [{ metric: 'bot.requests.completed', stat: 'rate', fromSec: 14, atLeast: 14.5, atMost: 15.5 }],
    },
  ],
};
