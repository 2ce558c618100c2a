import type { Guide } from '../../scenario/formats/guides/guide';

const TWO_WRITERS = { 'users.routing': 'any', 'users.accounts': 2, 'users.meanEuros': 300 };

export const guide: Guide = {
  id: 'tour',
  title: 'The balance is a sum of events',
  stops: [
    {
      atSec: 10,
      caption: 'store keeps every deposit and withdrawal as an event. A balance is their sum.',
      text: 'The services keep these sums in memory. The node balances is a read model; this tour leaves it alone.',
      pace: 0.5,
      task: { says: 'Crash service-1.', does: 'crash service-1' },
      shows: [{ promise: 'replay-matches-live', held: true }],
    },
    {
      atSec: 13,
      caption: 'service-1 has lost its balances. The events are still in store.',
      task: { says: 'Restart service-1.', does: 'restart service-1' },
      shows: [
        { node: 'service-1', up: false },
        { metric: 'store.events', stat: 'now', atLeast: 1900 },
      ],
    },
    {
      atSec: 19,
      caption: 'service-1 replayed the events, and every balance is right.',
      text: 'A replay adds up the events again. It starts from a saved sum, a snapshot, so that it stays short.',
      look: { nodes: ['service-1'] },
      shows: [
        { metric: 'service-1.loads', stat: 'count', fromSec: 13, atLeast: 6 },
        { promise: 'replay-matches-live', held: true },
        { promise: 'answers-match-log', held: true },
      ],
    },
    {
      run: {
        knobs: TWO_WRITERS,
        inputs: ['5s set services.noExpectedVersion true'],
      },
      atSec: 5,
      caption: 'A new run: both services change the same two accounts.',
      text: 'Each checks the balance in its memory before it allows a withdrawal. store accepts every write: it does not check whether the writer has seen the latest events.',
      pace: 0.5,
      question: {
        asks: 'Can an account fall below zero?',
        answers: [
          { text: 'Yes', when: [{ promise: 'never-overdrawn', held: false }] },
          { text: 'No', when: [{ promise: 'never-overdrawn', held: true }] },
        ],
      },
      shows: [{ promise: 'never-overdrawn', held: true }],
    },
    {
      atSec: 7.64,
      caption: 'An account has just fallen below zero. Each service missed the other’s events.',
      text:
        'The fix is optimistic concurrency control: each write names the last event that its service has seen, ' +
        'the expected version.',
      shows: [
        { promise: 'never-overdrawn', held: false },
        { promise: 'nothing-overlooked', held: false },
      ],
    },
    {
      run: { knobs: TWO_WRITERS },
      atSec: 20,
      caption: 'The same run with that check: store rejected 94 writes, and nothing was overdrawn.',
      text: 'Trade-off: after each rejection the service must read the new events and retry.',
      look: { nodes: ['store'] },
      shows: [
        { metric: 'store.conflicts', stat: 'count', atMost: 94, atLeast: 94 },
        { promise: 'never-overdrawn', held: true },
      ],
    },
  ],
};
