import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Available or consistent',
  stops: [
    {
      atSec: 10,
      caption: 'The stores CP, AP and CA keep replicas of their data in the north and the south.',
      text: 'To serve a request, CP needs a majority of its nodes. AP needs one node, and CA needs all.',
      pace: 0.1,
      task: {
        says: 'Partition the network between north and south.',
        does: 'partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca',
      },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 10.5,
      caption: 'No message crosses between them. This is a network partition.',
      text: 'Each store has one node in the north and two in the south.',
      pace: 2,
      question: {
        asks: 'Which store is still available in the north?',
        answers: [
          { text: 'CP', when: [{ metric: 'north-cp.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
          { text: 'AP', when: [{ metric: 'north-ap.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
          { text: 'CA', when: [{ metric: 'north-ca.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
        ],
      },
      shows: [
        { node: 'cp1', up: true },
        { node: 'ap1', up: true },
        { node: 'ca1', up: true },
      ],
    },
    {
      atSec: 22,
      caption: 'AP serves both sides, CP only the south. CA serves nobody.',
      text: 'AP stays available: every client gets a successful response.',
      pace: 0.005,
      task: { says: 'Heal the network.', does: 'heal' },
      shows: [
        { metric: 'north-ap.answered', stat: 'count', fromSec: 12, atLeast: 1 },
        { metric: 'south-ap.answered', stat: 'count', fromSec: 12, atLeast: 1 },
        { metric: 'north-cp.answered', stat: 'count', fromSec: 12, atMost: 0 },
        { metric: 'south-cp.answered', stat: 'count', fromSec: 12, atLeast: 1 },
        { metric: 'north-ca.answered', stat: 'count', fromSec: 12, atMost: 0 },
        { metric: 'south-ca.answered', stat: 'count', fromSec: 12, atMost: 0 },
      ],
    },
    {
      atSec: 22.02,
      caption: 'The partition has healed. Both sides of AP have accepted writes.',
      text: 'CP stayed consistent: its responses never contradicted each other.',
      pace: 2,
      question: {
        asks: 'Do north and south of AP agree on the data?',
        answers: [
          {
            text: 'No, some keys conflict',
            when: [{ metric: 'ap1.conflicts', stat: 'count', fromSec: 22, atLeast: 1 }],
          },
          { text: 'Yes', when: [{ metric: 'ap1.conflicts', stat: 'count', fromSec: 22, atMost: 0 }] },
        ],
      },
      shows: [{ promise: 'refusing-stores-do-not-err', held: true }],
    },
    {
      atSec: 36,
      caption: 'AP returned inconsistent data, and had to resolve write conflicts.',
      text: 'This is the CAP theorem: during a partition, a store can be consistent or available, but not both.',
      shows: [
        { metric: 'errorsPerSec', stat: 'count', fromSec: 26, atMost: 0 },
        { metric: 'ap1.conflictsSettled', stat: 'count', fromSec: 22, atLeast: 1 },
      ],
    },
  ],
};
