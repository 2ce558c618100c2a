import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'router.scheme': 'modulo' },
  invitation: {
    is: 'Five caches share 200 keys. The owner of a key is its hash modulo the number of caches.',
    try: 'Add a sixth cache. How many keys get a new owner?',
  },
  chart: { says: 'keys moved' },
  break: {
    button: 'Add a node',
    inputs: ['0s join node-5'],
    words: {
      trouble: 'node-5 joins',
      during: 'A sixth cache joins, so {router} now divides each hash by six.',
      outcome:
        'One more cache, and {#total of 200 keys} have a new owner. Each of them misses there and must be loaded again.',
      atSec: 3,
    },
  },
  harm: { says: 'of 200 keys moved', metric: 'router.keysMoved', stat: 'count' },
  cure: {
    button: 'Put the nodes on a ring',
    setting: 'a ring',
    knobs: { 'router.scheme': 'ring' },
    words: {
      before: 'with modulo',
      now: 'with a ring',
      during: 'The same cache joins. On a ring, a key belongs to the next point of a cache.',
      outcome:
        'On a ring the new cache takes only the keys before its points. Keys moved: {#total.before with modulo}, {#total with a ring}.',
      atSec: 3,
    },
  },
  price: {
    button: 'Give each node only one point',
    inputs: ['0s join node-5'],
    pitfall: { 'router.virtualNodes': 1 },
    figure: { says: 'times the mean on the fullest node', metric: 'router.fullest', stat: 'last' },
    chart: { says: 'fullest ÷ mean' },
    words: {
      trouble: 'node-5 joins',
      before: 'with 20 points',
      now: 'with one',
      during: 'The same ring, but each cache has only one point on it.',
      outcome:
        'With few points the shares are uneven. Keys of the fullest cache, in times the mean: {#figure.before with 20 points}, {#figure with one}.',
      atSec: 3,
    },
  },
};
