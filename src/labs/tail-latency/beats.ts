import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'leaves.slowRatio': 0, 'leaves.workers': 16 },
  invitation: {
    is: 'Each answer of root needs four parts. Two servers have each part, and root asks one of them.',
    try: 'Slow one server of eight. How many answers get slow?',
  },
  chart: { says: 'ms at root, p95' },
  break: {
    button: 'Slow one server of eight',
    inputs: ['0s slow a1 28'],
    words: {
      trouble: 'a1 is 28 times slower',
      during: 'Only {a1} is slow. But {root} waits for the last part, however fast the other three are.',
      outcome:
        'One server of eight is slow, yet about every second answer needs it. One answer in twenty takes {#figure ms} or more.',
    },
  },
  harm: { says: 'ms for the slowest answers', metric: 'root.responseTimeMs', stat: 'p95' },
  cure: {
    button: 'Ask a second server',
    knobs: { 'root.hedge': true },
    setting: 'hedging',
    words: {
      during: 'Now {root} sends a copy to the other server when a part is late. The first answer wins.',
      outcome:
        'When {a1} is late, {a2} answers the copy. 95 % of the answers come within {#figure.before ms without hedging}, {#figure ms with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'parts sent twice', metric: 'root.copies', stat: 'count' },
    words: {
      atSec: 7,
      during:
        'Each copy is work that two servers do. Parts sent twice: {#total.before without hedging}, {#total with it}.',
      outcome:
        'The price is more load: each copy is work for a second server. Parts sent twice: {#total.before without hedging}, {#total with it}.',
    },
  },
};
