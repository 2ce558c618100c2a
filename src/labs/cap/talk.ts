import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'talk',
  title: 'CAP: what a partition makes you choose',
  stops: [
    {
      atSec: 6,
      caption: 'The stores CP, AP and CA get the same requests, from the north and from the south.',
      notes:
        'Each column is one store with three replicas of its data: one in the north, two in the south. They differ in how many nodes a request needs. CP needs a majority, AP needs one, and CA needs all.',
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 10,
      caption: 'Without a partition, every store serves every client.',
      pace: 0.1,
      task: {
        says: 'Partition the network between north and south.',
        does: 'partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca',
      },
      notes:
        'Explain the letters. Consistent: every read returns the newest write. Available: every running node responds. Partition: the network loses all messages between two groups of nodes. Now a digger finds our cable.',
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 10.5,
      caption: 'Every node still runs. No message crosses the partition.',
      question: {
        asks: 'Which store is still available in the north?',
        answers: [
          { text: 'CP', when: [{ metric: 'north-cp.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
          { text: 'AP', when: [{ metric: 'north-ap.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
          { text: 'CA', when: [{ metric: 'north-ca.answered', stat: 'count', fromSec: 12, atLeast: 1 }] },
        ],
      },
      notes:
        'Ask the room to think as the northern node. A client wants a value, and the south is silent. It may be dead, or it may have changed that value. Do you respond?',
      shows: [
        { node: 'cp1', up: true },
        { node: 'ap1', up: true },
        { node: 'ca1', up: true },
      ],
    },
    {
      atSec: 16,
      caption: 'AP is available on both sides. CP is available only where it has a majority.',
      notes:
        'Only one side can have a majority, so the south of CP can go on safely. Its northern clients get errors from a healthy node. So far AP looks like the winner.',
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
      atSec: 22,
      caption: 'AP returns stale values. CP never contradicts itself.',
      notes:
        'Point at the contradictions on the scoreboard. A write in the south cannot reach the north. So the north rejects the read, or responds without that write. That is the whole proof of the theorem.',
      shows: [{ promise: 'refusing-stores-do-not-err', held: true }],
    },
    {
      atSec: 26,
      caption: 'CA assumed that partitions never happen. It serves nobody.',
      look: { nodes: ['north-ca', 'south-ca'] },
      pace: 2,
      task: { says: 'Heal the network.', does: 'heal' },
      notes:
        'People say: pick two of three. But you cannot pick a network that never fails. You only choose what your store does when it happens.',
      shows: [
        { metric: 'north-ca.answered', stat: 'count', fromSec: 12, atMost: 0 },
        { metric: 'south-ca.answered', stat: 'count', fromSec: 12, atMost: 0 },
      ],
    },
    {
      atSec: 40,
      caption: 'All stores are available again. AP had to resolve write conflicts.',
      notes:
        'Both sides of AP changed the same keys. This store notices that, and keeps both versions until they are resolved. In a real system you write that rule, such as merging two shopping carts.',
      shows: [
        { metric: 'errorsPerSec', stat: 'count', fromSec: 30, atMost: 0 },
        { metric: 'ap1.conflictsSettled', stat: 'count', atLeast: 1 },
        { promise: 'no-write-replaced-unseen', held: true },
      ],
    },
    {
      run: {
        knobs: { 'ap.conflicts': 'lastWriteWins' },
        inputs: [
          '4s..14s partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca',
        ],
      },
      atSec: 13.5,
      caption: 'The same partition, about to heal. Now AP keeps only the latest write by timestamp.',
      question: {
        asks: 'What happens to the writes of the other side?',
        answers: [
          { text: 'Some vanish silently', when: [{ promise: 'no-write-replaced-unseen', held: false }] },
          { text: 'All are kept', when: [{ promise: 'no-write-replaced-unseen', held: true }] },
        ],
      },
      notes:
        'This rule is called last write wins. It is popular because it needs no code for merging. Remember that both sides told their clients that the writes were saved.',
      shows: [
        { metric: 'north-ap.answered', stat: 'count', fromSec: 6, atLeast: 1 },
        { metric: 'south-ap.answered', stat: 'count', fromSec: 6, atLeast: 1 },
      ],
    },
    {
      atSec: 20,
      caption: 'Acknowledged writes are gone, and no client got an error.',
      notes: 'That may be fine for a profile picture. It is not fine for the balance of an account.',
      shows: [
        { promise: 'no-write-replaced-unseen', held: false },
        { metric: 'north-ap.failed', stat: 'count', atMost: 0 },
        { metric: 'south-ap.failed', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 30,
      caption: 'Even without a partition, consistency costs latency. Choose for each kind of data.',
      look: { chart: 'response-time' },
      notes:
        'CP waits for a second node on every request, and AP does not. Close with the question to ask of any data: which hurts more, an error or stale data?',
      shows: [
        { metric: 'north-ap.tookMs', stat: 'mean', fromSec: 20, atMost: 110 },
        { metric: 'north-cp.tookMs', stat: 'mean', fromSec: 20, atLeast: 280 },
      ],
    },
  ],
};
