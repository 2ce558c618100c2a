import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://incident.io/blog/intermittent-downtime',
  patterns: ['work-queue', 'cascading-failure'],
  cures: ['work-queue', 'sync-vs-async'],
  leftOut: [
    'The search for the event. The logs of the crash were dropped, so the team purged the subscriptions with unfinished events from about the time of the first crash. Here there is one, and you can see into it.',
    'Heroku restarts at once after a first crash, and waits longer after later ones. Here each restart takes the same time.',
    'Here the event returns at a fixed interval. The report gives no interval.',
    'The cron jobs, which ran in the same process, and the database.',
    'All sizes, rates and times are our own.',
  ],
  words: {
    keywords: ['poison message', 'poison pill', 'crash loop', 'redelivery', 'panic', 'monolith'],
    products: ['incident.io', 'Pub/Sub', 'Heroku', 'Golang'],
    symptoms: [
      'the app crashes again after each restart',
      'the site is up and down',
      'one message crashes the worker',
    ],
  },
};
