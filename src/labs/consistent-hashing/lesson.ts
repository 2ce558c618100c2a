import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'router.scheme': 'modulo' },
  invitation: {
    is: 'Five cache nodes share 200 keys. The owner of a key is its hash modulo five.',
    try: 'Add a sixth node.',
  },
  chart: { says: 'keys moved' },
  broken: { 'only-needed-keys-move': 'Keys moved between the old nodes' },
  break: {
    button: 'Add a node',
    inputs: ['0s join node-5'],
    words: {
      breaks: 'only-needed-keys-move',
      trouble: 'node-5 joins',
      during: 'A sixth node joins, so {router} now divides each hash by six.',
      outcome:
        'One more node, and {#total of 200 keys} have a new owner. Each of them misses there and must be loaded again.',
      atSec: 3,
    },
  },
  impact: { says: 'of 200 keys moved', metric: 'router.keysMoved', stat: 'count' },
  cure: {
    button: 'Put the nodes on a ring',
    setting: 'a ring',
    knobs: { 'router.scheme': 'ring' },
    words: {
      before: 'with modulo',
      now: 'with a ring',
      during: 'The same node joins. On a ring, each node owns some parts, with the keys that lie there.',
      outcome:
        'On a ring the new node takes only the keys in its own parts. Keys moved: {#total.before with modulo}, {#total with a ring}.',
      atSec: 3,
    },
  },
  price: {
    isDamage: false,
    button: 'Give each node only one part',
    inputs: ['0s join node-5'],
    pitfall: { 'router.virtualNodes': 1 },
    figure: { says: 'keys on the fullest node', metric: 'router.mostKeys', stat: 'last' },
    words: {
      trouble: 'node-5 joins',
      before: 'with 20 parts',
      now: 'with one',
      during: 'The same ring, but each node has only one part of it.',
      outcome:
        'The pitfall: few parts make uneven shares. Keys on the fullest node: {#figure.before with 20 parts per node}, {#figure with one part}.',
      atSec: 3,
    },
  },
};
