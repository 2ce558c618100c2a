import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'A leader for a limited time',
  stops: [
    {
      atSec: 7,
      caption: 'n1 is the leader and runs all jobs, because it holds the lease from store.',
      text: 'A lease is a lock for five seconds, which the leader keeps renewing. Each job adds one to the number in storage.',
      look: { nodes: ['n1'] },
      pace: 0.05,
      task: { says: 'Cut the link between n1 and store.', does: 'cut n1<->store' },
      shows: [{ node: 'n1', mode: 'holding' }],
    },
    {
      atSec: 7.4,
      caption: 'n1 cannot renew its lease, but it can still write to storage.',
      question: {
        asks: 'Who acts as leader a few seconds from now?',
        answers: [
          {
            text: 'n1',
            node: 'n1',
            when: [
              { metric: 'n1.holding', stat: 'now', atLeast: 1, atMost: 1 },
              { metric: 'n2.holding', stat: 'now', atMost: 0 },
            ],
          },
          {
            text: 'n2',
            node: 'n2',
            when: [
              { metric: 'n1.holding', stat: 'now', atMost: 0 },
              { metric: 'n2.holding', stat: 'now', atLeast: 1, atMost: 1 },
            ],
          },
          {
            text: 'Both',
            when: [
              { metric: 'n1.holding', stat: 'now', atLeast: 1, atMost: 1 },
              { metric: 'n2.holding', stat: 'now', atLeast: 1, atMost: 1 },
            ],
          },
        ],
      },
      shows: [{ node: 'n1', mode: 'holding' }],
    },
    {
      atSec: 13,
      caption: 'n1 stepped down by its own clock. Then its lease expired, and n2 took over.',
      text: 'In between, nobody ran any jobs. Each new leader gets a higher token, and storage rejects stale ones: fencing.',
      look: { nodes: ['n2'], chart: 'jobs' },
      shows: [
        { node: 'n2', mode: 'holding' },
        { metric: 'n1.holding', stat: 'now', atMost: 0 },
        { promise: 'one-lease-holder', held: true },
      ],
    },
    {
      run: {
        knobs: { 'nodes.ignoresClock': true, 'storage.ignoresTokens': true },
        inputs: ['7s cut n1<->store'],
      },
      atSec: 7.4,
      caption: 'The same partition again. Now leaders ignore their clocks, and fencing is off.',
      shows: [{ node: 'n1', mode: 'holding' }],
    },
    {
      atSec: 15,
      caption: 'n1 and n2 are both leaders, and they overwrite each other’s work.',
      text: 'This is split brain: each undoes the updates of the other, again and again. A lease avoids it only if the old leader stops in time. The trade-off is a gap without a leader.',
      look: { nodes: ['n1', 'n2', 'storage'] },
      shows: [
        { node: 'n1', mode: 'holding' },
        { node: 'n2', mode: 'holding' },
        { promise: 'no-update-undone', held: false },
      ],
    },
  ],
};
