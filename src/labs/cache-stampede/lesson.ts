import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  // The traffic begins when the cache is warm, because a cold start is a stampede too.
  opening: {
    'apps.loading': 'everyone',
    'cache.ttlMs': 3_600_000,
    'apps.askAgainMs': 250,
    'apps.warmKeys': 1,
    'apps.databaseTimeoutMs': 2500,
    'clients.keys': 1,
    'clients.startSec': 3,
    'clients.ratePerSec': 45,
    'db.serviceTimeMs': 1000,
  },
  invitation: {
    is: 'Readers ask for the page “home”. The cache has a copy, so db is idle.',
    try: 'Let that copy expire.',
  },
  broken: { 'one-load-at-a-time': 'One page was loaded several times at once' },
  break: {
    button: 'Expire the hot key',
    inputs: ['0s do cache expire'],
    words: {
      breaks: 'one-load-at-a-time',
      trouble: 'home expires',
      during: 'The copy of home has expired. Every reader who misses it asks {db}.',
      outcome:
        'The page “home” expired, and every reader went to load it. {#total loads} of one page went to {db}, where one would do.',
      atSec: 1,
    },
  },
  impact: { says: 'loads at db', metric: 'db.requests.arrived', stat: 'count' },
  cure: {
    button: 'Let only one reader load it',
    setting: 'a lock',
    knobs: { 'apps.loading': 'lock' },
    words: {
      during: 'The same key expires. Now only the reader who gets its lock loads it, and the others wait.',
      outcome:
        'One reader locks “home” and loads it, and the others wait. Loads at {db}: {#total.before without a lock}, {#total with it}.',
      atSec: 1,
    },
  },
  price: {
    chart: { title: 'Readers waiting' },
    button: 'Lose that one load',
    inputs: ['0s do cache expire', '0s..0.3s cut app1->db', '0s..0.3s cut app2->db', '0s..0.3s cut app3->db'],
    figure: { says: 'readers wait', metric: 'app*.inProgress', stat: 'last', toSec: 2.4 },
    words: {
      trouble: 'the load is lost',
      during: 'The key expires again, and for 0.3 s all loads are lost on their way to {db}.',
      outcome:
        'The price: when the one load is lost, all wait in vain. Readers waiting: {#figure.before without a lock}, {#figure with it}.',
    },
  },
};
