import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'app.users': 40 },
  invitation: {
    is: 'Four databases move the same coins between shards. Only two use a transaction.',
    try: 'Crash a shard.',
  },
  broken: { 'money-conserved': 'A transfer was left half done' },
  break: {
    button: 'Crash a shard amid transfers',
    inputs: ['0s crash shard2'],
    words: {
      breaks: 'money-conserved',
      trouble: 'shard2 crashes',
      during: 'A shard has crashed. Transfers to its accounts can take the coins, but cannot give them.',
      outcome:
        'Without a transaction the coins are taken, but never given. Two databases together left {#total transfers} half done.',
    },
  },
  impact: { says: 'transfers half done', metric: 'app.halfTransfers', stat: 'count' },
  cure: {
    button: 'Use transactions everywhere',
    setting: 'transactions',
    knobs: { 'key-value.transactions': true, 'wide-column.transactions': true },
    words: {
      during: 'The same crash, but all four databases make both writes or neither.',
      outcome:
        'A transfer that cannot end is undone. Transfers half done: {#total.before without transactions}, {#total with them}.',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: {
      says: 'calls to shards for transfers in these two databases when calm',
      metric: '{key-value,wide-column}.writeCalls',
      stat: 'count',
    },
    chart: { says: 'calls to shards' },
    words: {
      during: 'No crash this time. A transaction first asks each shard to prepare, and then to commit.',
      outcome:
        'The price: each shard must first prepare. Calls to shards: {#total.before without transactions}, {#total with them}.',
    },
  },
};
