import type { OutageFacts } from '../../../scenario/lab/types';

export const facts: OutageFacts = {
  source: 'https://status.cloud.google.com/incidents/ow5i3PPK96RduMcb1SsW',
  patterns: ['cache-stampede', 'retries'],
  cures: ['retries', 'rate-limiting'],
  leftOut: [
    'The model is one large region. The bad policy reached all regions within seconds, and the smaller ones recovered first.',
    'The blank fields and the code without error handling are one switch here. The red button turns it off at once; at Google its rollout was complete within 40 minutes.',
    'Here the red button starts all crashed tasks in the same instant. The report says that restarts without proper randomised backoff made a thundering herd, and not that they came together.',
    'The report says that the table was overloaded, but not how tasks read it. The timeout, the slowdown and the error rate are our own.',
    'The throttle here delays the first read of a task. Google throttled the creation of tasks.',
    'The products that recovered later, and the status page that was down too.',
  ],
  words: {
    keywords: ['thundering herd', 'crash loop', 'exponential backoff', 'cold start', 'kill switch'],
    products: ['Google', 'GCP', 'Service Control', 'Spanner'],
    symptoms: ['503 errors', 'everything restarts at once', 'still down after the fix'],
  },
};
