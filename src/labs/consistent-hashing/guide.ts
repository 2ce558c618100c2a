import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'Add a node, move few keys',
  stops: [
    {
      run: { knobs: { 'nodes.ttlMs': 0, 'router.scheme': 'modulo' } },
      atSec: 16,
      caption: 'Five caches share 200 keys. A simple rule picks the cache for each key.',
      text: 'The rule is modulo: divide the hash of the key by the number of caches, and take the remainder.',
      task: { says: 'Add a sixth cache, node-5.', does: 'join node-5' },
      shows: [{ metric: 'router.keysMoved', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'One more cache, and 163 of 200 keys changed their owner.',
      text: 'Dividing by six leaves other remainders than dividing by five. The new owners lack these keys, so the hit ratio falls.',
      look: { chart: 'hit-ratio' },
      shows: [
        { metric: 'router.keysMoved', stat: 'count', atMost: 163, atLeast: 163 },
        { metric: 'db.reads', stat: 'rate', fromSec: 16, atLeast: 15 },
      ],
    },
    {
      run: { knobs: { 'nodes.ttlMs': 0 }, inputs: ['16.5s join node-5'] },
      atSec: 16,
      caption: 'We start again, with keys and caches placed on a ring.',
      text: 'Each cache has many points on it. A key belongs to the next point clockwise, so each point gives its cache one range of the ring. This is consistent hashing.',
      question: {
        asks: 'node-5 joins again. How many keys move?',
        answers: [
          { text: 'About a sixth', when: [{ metric: 'router.keysMoved', stat: 'count', atMost: 55 }] },
          {
            text: 'About half',
            when: [{ metric: 'router.keysMoved', stat: 'count', atLeast: 56, atMost: 130 }],
          },
          { text: 'Almost all', when: [{ metric: 'router.keysMoved', stat: 'count', atLeast: 131 }] },
        ],
      },
      shows: [{ metric: 'router.keysMoved', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 20,
      caption: 'Only 30 keys moved, all of them to node-5.',
      text: 'Each cache has 20 points on the ring, called virtual nodes.',
      task: { says: 'Give each cache only one virtual node.', does: 'set router.virtualNodes 1' },
      shows: [
        { metric: 'router.keysMoved', stat: 'count', atMost: 30, atLeast: 30 },
        { metric: 'router.keysMovedNeedlessly', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 24,
      caption: 'With one virtual node each, keys spread very unevenly.',
      text: 'Removing virtual nodes moved many keys, once. A new cache moves few, but balance needs many virtual nodes.',
      shows: [{ metric: 'router.fullest', stat: 'now', atLeast: 1.8 }],
    },
  ],
};
