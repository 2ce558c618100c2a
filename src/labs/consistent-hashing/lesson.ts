import type { FixLesson } from '../../scenario/lab/lesson';
import { ringWithVirtualNodes, variants } from './variants';

const JOIN = ['0s join node-5'];

/** Entries outlive the lesson, so that only a key that moves misses. */
const opening = { 'router.scheme': 'modulo', 'router.salted': true, 'nodes.ttlMs': 120_000 };

export const lesson: FixLesson = {
  opening,
  variants,
  picture: {
    opening: {
      cards: ['clients', 'router', 'nodes', 'db'],
      columns: [2, 2],
      folded: ['nodes'],
      opened: [{ id: 'router', apart: 56 }],
      view: { id: 'hash-ring', share: 0.35, isLeft: true },
    },
  },
  invitation: {
    is: 'Five cache nodes share 200 keys. The owner of a key is its hash modulo five.',
    try: 'Add a sixth node.',
  },
  chart: { says: 'keys moved' },
  broken: { 'only-needed-keys-move': 'Keys moved between old nodes (monotonicity)' },
  break: {
    button: 'Add a node',
    inputs: JOIN,
    words: {
      breaks: 'only-needed-keys-move',
      trouble: 'node-5 joins',
      during: 'A sixth node joins, so {router} now divides each hash by six.',
      outcome:
        'One more node, and {#total of 200 keys} have a new owner. Each of them misses there and must be reloaded.',
      atSec: 3,
    },
  },
  impact: { says: 'of 200 keys moved', metric: 'router.keysMoved', stat: 'count' },
  cure: {
    button: 'Use consistent hashing',
    setting: 'a ring',
    knobs: ringWithVirtualNodes.knobs,
    words: {
      before: 'with modulo',
      now: 'with a ring',
      during:
        'The same node joins. Each node has many positions on the ring, its virtual nodes, and owns the keys ' +
        'next to them.',
      outcome:
        'On a ring the new node takes only the keys of its virtual nodes. Keys moved: {#total.before with modulo}, {#total with a ring}.',
      atSec: 3,
    },
  },
  price: {
    isDamage: false,
    button: 'Use one virtual node each',
    inputs: JOIN,
    // With a salt each seed has another ring, and about one in ten is nearly even with one virtual node each.
    knobs: { 'router.salted': false },
    pitfall: { 'router.virtualNodes': 1 },
    figure: { says: 'keys on the fullest node', metric: 'router.mostKeys', stat: 'last' },
    words: {
      trouble: 'node-5 joins',
      before: 'with 20 vnodes each',
      now: 'with 1 vnode',
      during: 'The same node joins, but each node has only one virtual node on the ring.',
      outcome:
        'The pitfall: few virtual nodes skew load. Keys on the fullest node: {#figure.before with 20 vnodes}, {#figure with 1 vnode}.',
      atSec: 3,
    },
  },
};
