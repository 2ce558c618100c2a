/** The three steps behind the main button: a fault, its fix (`cure`), and the trade-off of the fix (`price`). */
import type { FixLesson } from '../../../scenario/lab/lesson';

export const lesson: FixLesson = {
  invitation: {
    is: 'Clients send 30 req/s to api, whose queue holds up to 200.',
    try: 'Slow api down. Does the long queue help?',
  },
  break: {
    button: 'Slow api down',
    inputs: ['0s slow api 5'],
    words: {
      trouble: 'api is five times slower',
      during: '{api} is five times slower, and its queue grows. So far {#total request|requests} timed out.',
      outcome: 'Requests wait in the queue of {api} for too long: {#total request|requests} timed out.',
    },
  },
  impact: { says: 'requests timed out', metric: 'clients.requests.timedOut', stat: 'count' },
  cure: {
    button: 'Limit the queue to 8',
    setting: 'a short queue',
    knobs: { 'api.queueCapacity': 8 },
    words: {
      before: 'with a long queue',
      now: 'with a short one',
      during: 'Same fault, but the queue holds 8. Timeouts: {#total.before with a long queue}, {#total now}.',
      outcome: '{api} rejects the excess at once. Timeouts: {#total.before with a long queue}, {#total now}.',
    },
  },
  price: {
    button: 'Send a burst',
    inputs: ['0s spike clients 5x 1s'],
    figure: { says: 'requests rejected', metric: 'clients.requests.rejected', stat: 'count' },
    words: {
      trouble: 'a burst of traffic',
      before: 'with a long queue',
      now: 'with a short one',
      during: 'Traffic spikes for one second. Rejected: {#total.before with a long queue}, {#total now}.',
      outcome: 'A short queue absorbs no burst. Rejected: {#total.before with a long queue}, {#total now}.',
    },
  },
};
