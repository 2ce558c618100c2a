import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'When everybody reconnects at once',
  stops: [
    {
      atSec: 10,
      caption: 'Each room has one server, which numbers its messages. Gateways push them to phones.',
      text: 'history stores them. The board shows which messages the four senders of room 1 have.',
      look: { views: ['board'], nodes: ['server1'] },
      task: { says: 'Crash server1, which owns room 1.', does: 'crash server1' },
      shows: [{ metric: 'server1.numbered', stat: 'count', atLeast: 10 }],
    },
    {
      atSec: 13,
      caption: 'server2 took over room 1. The colour changes, and the numbers have no gap.',
      text: 'It got the last sequence number from history.',
      look: { views: ['board'] },
      shows: [
        { metric: 'server2.numbered', stat: 'count', fromSec: 11, atLeast: 7 },
        { promise: 'exactly-the-rest', held: true },
      ],
    },
    {
      run: {},
      atSec: 10,
      caption: 'We start again. Each gateway also holds many idle clients.',
      text: 'It holds 10,000. It can open 500 connections a second, and queues up to 1,000 clients.',
      look: { nodes: ['gateway1', 'gateway2'] },
      task: { says: 'Let gateway1 disconnect its clients and stop.', does: 'do gateway1 endProcess' },
      question: {
        asks: 'Its clients all go to gateway2. How many are rejected at their first attempt?',
        answers: [
          { text: 'None', when: [{ metric: 'firstAttemptsRefused', stat: 'count', atMost: 0 }] },
          {
            text: 'About half',
            when: [{ metric: 'firstAttemptsRefused', stat: 'count', atLeast: 4000, atMost: 6000 }],
          },
          { text: 'Nine of ten', when: [{ metric: 'firstAttemptsRefused', stat: 'count', atLeast: 8500 }] },
        ],
      },
      pace: 0.5,
      shows: [{ metric: 'gateway1.connections', stat: 'now', atLeast: 10_000 }],
    },
    {
      atSec: 11.8,
      caption: 'gateway2 rejected most clients. ann and cy are offline too, and miss messages.',
      text: 'The rejected clients keep retrying together. This is a thundering herd.',
      look: { nodes: ['gateway2'] },
      pace: 0.5,
      shows: [{ metric: 'firstAttemptsRefused', stat: 'count', atLeast: 9000, atMost: 9000 }],
    },
    {
      atSec: 13.6,
      caption: 'ann and cy are back. They sent their last sequence number, and fetched the rest.',
      text: 'Rings mark what they fetched. Most of the herd is still offline.',
      look: { views: ['board'] },
      shows: [
        { metric: 'writers.fetched', stat: 'count', fromSec: 12, atLeast: 4 },
        { metric: 'gateway2.connections', stat: 'now', atMost: 15_000 },
        { promise: 'exactly-the-rest', held: true },
      ],
    },
    {
      run: { knobs: { 'crowds.jitterSec': 30 } },
      atSec: 10,
      caption: 'We start again. Now each client first waits a random time, up to 30 s.',
      text: 'This random delay is called jitter.',
      task: { says: 'Let gateway1 disconnect its clients and stop.', does: 'do gateway1 endProcess' },
      pace: 4,
      shows: [{ metric: 'gateway1.connections', stat: 'now', atLeast: 10_000 }],
    },
    {
      atSec: 42,
      caption: 'All are back, and gateway2 rejected nobody.',
      text: 'Trade-off: the last client was offline for 30 s.',
      look: { nodes: ['gateway2'] },
      shows: [
        { metric: 'gateway2.refused', stat: 'count', atMost: 0 },
        { metric: 'gateway2.connections', stat: 'now', atLeast: 20_008 },
      ],
    },
  ],
};
