import type { FixLesson } from '../../scenario/lab/lesson';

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
        '{db} is five times slower, and each page sends it 41 queries (N+1). So far {#total page|pages} failed.',
      outcome:
        'The N+1 problem: each row needs its own query, and the slow {db} cannot keep up. {#total pages} failed.',
    },
  },
  impact: { says: 'pages failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Batch the queries',
    knobs: { 'api.batches': true },
    setting: 'batching',
    words: {
      now: 'with batching',
      during:
        'Same slow {db}, but one query loads all rows of a level. Failed pages: {#total.before without batching}, {#total with batching}.',
      outcome:
        'A DataLoader loads each level in one query, so {db} keeps up. Failed: {#total.before without batching}, {#total with batching}.',
    },
  },
  price: {
    isDamage: true,
    button: 'Match rows by position',
    inputs: ['0s set api.trustsOrder true'],
    figure: { says: 'pages with wrong rows', metric: 'api.wrongAnswers', stat: 'count' },
    words: {
      breaks: 'each-gets-its-own',
      trouble: 'api matches by position',
      now: 'with batching',
      during: '{api} now matches the rows of a batch by position, not by key. Wrong pages so far: {#total}.',
      outcome:
        'The pitfall: rows come in any order, and {api} mixes them up. Wrong pages: {#total.before without batching}, {#total with batching}.',
    },
  },
};
