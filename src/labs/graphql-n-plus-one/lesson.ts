import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'profile.ratePerSec': 0 },
  invitation: {
    is: 'A page sends one GraphQL query, and api turns it into 41 SQL queries.',
    try: 'Slow db down.',
  },
  broken: { 'each-gets-its-own': 'A page got the wrong rows' },
  break: {
    button: 'Slow the database',
    inputs: ['0s slow db 5'],
    words: {
      trouble: 'db is 5 times slower',
      during:
        '{db} is five times slower, and each page sends it 41 queries. So far {#total page|pages} failed.',
      outcome:
        'Each row of the page has a query of its own, and the slow {db} cannot keep up with them: {#total pages} failed.',
    },
  },
  impact: { says: 'pages failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Batch the queries',
    knobs: { 'api.batches': true },
    setting: 'batching',
    words: {
      now: 'with it',
      during:
        'Same slow {db}, but one query loads all rows of a level. Pages failed: {#total.before without batching}, {#total with it}.',
      outcome:
        'One query now loads all rows of a level, so {db} keeps up. Pages failed: {#total.before without batching}, {#total with it}.',
    },
  },
  price: {
    isDamage: true,
    button: 'Trust the row order',
    inputs: ['0s set api.trustsOrder true'],
    figure: { says: 'wrong pages', metric: 'api.wrongAnswers', stat: 'count' },
    words: {
      breaks: 'each-gets-its-own',
      trouble: 'api trusts the order',
      now: 'with it',
      during: '{api} now matches the rows of a batch by their order. Wrong pages so far: {#total}.',
      outcome:
        'The pitfall: rows come in any order, and {api} mixes them up. Wrong pages: {#total.before without batching}, {#total with it}.',
    },
  },
};
