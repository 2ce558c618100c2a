import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'leaves.slowRatio': 0, 'leaves.workers': 16, 'clients.timeoutMs': 600 },
  invitation: {
    is: 'Each answer of root needs four parts, a to d. Two servers have each part.',
    try: 'Slow one server of eight. How many requests fail?',
  },
  break: {
    button: 'Slow one server of eight',
    inputs: ['0s slow a1 30'],
    words: {
      trouble: 'a1 is 30 times slower',
      during: 'Only a1 is slow. But {root} waits for the last part, however fast the other three are.',
      outcome:
        'One server of eight is slow, but every second answer needs it. {#total requests} took too long and failed.',
    },
  },
  impact: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Ask a second server',
    knobs: { 'root.hedge': true },
    setting: 'hedging',
    words: {
      during: 'Now {root} sends a copy to the other server when a part is late. The first answer wins.',
      outcome:
        'When a1 is late, {root} sends a copy to a2. Failed: {#total.before without hedging}, {#total with it}.',
    },
  },
  price: {
    button: 'Slow all servers',
    inputs: ['a1', 'a2', 'b1', 'b2', 'c1', 'c2', 'd1', 'd2'].map((id) => `0s slow ${id} 5`),
    figure: { says: 'copies sent', metric: 'root.copies', stat: 'count' },
    words: {
      trouble: 'all are 5 times slower',
      during:
        'Now all servers are slow, so most parts are late. Copies: {#total.before without hedging}, {#total with it}.',
      outcome:
        'The price: when all are slow, most copies are wasted. Copies sent: {#total.before without hedging}, {#total with it}.',
    },
  },
};
