import type { FixLesson } from '../../scenario/lab/lesson';
import { failsFast } from './situations';
import { leastConnections, variants } from './variants';

export const lesson: FixLesson = {
  opening: {
    // A request takes three times the work that it takes in the experiments, so timeouts and queues are longer too.
    'clients.timeoutMs': 3000,
    'lb.serverTimeoutMs': 3000,
    'servers.queueCapacity': 40,
    'servers.workers': 6,
    'servers.serviceTimeMs': 300,
    'servers.serviceShape': 'erlang4',
  },
  variants,
  invitation: {
    is: 'The load balancer lb sends requests to four servers in turn: round robin.',
    try: 'Make one server slow. Does lb notice?',
  },
  chart: { title: 'Queue depth', says: 'queued at s3' },
  break: {
    button: 'Make s3 slow',
    inputs: ['0s slow s3 3'],
    words: {
      trouble: 's3 is three times slower',
      during:
        '{s3} is three times slower, but {lb} still gives it every fourth request. In its queue: {#total request|requests}.',
      outcome:
        'Round robin does not look at load. {s3} still gets its quarter, and its queue has grown to {#total request|requests}.',
    },
  },
  impact: { says: 'requests queued at s3', metric: 's3.queueLength', stat: 'last' },
  cure: {
    button: 'Use least connections',
    knobs: leastConnections.knobs,
    setting: 'least connections',
    words: {
      before: 'with round robin',
      now: 'with least connections',
      during:
        'Now {lb} picks the server with the fewest requests in flight. Queue of {s3}: {#total.before with round robin}, {#total now}.',
      outcome:
        '{lb} picks the least busy server, so the slow {s3} gets few. Its queue: {#total.before with round robin}, {#total now}.',
    },
  },
  price: {
    button: 'Let s2 fail fast',
    inputs: failsFast('s2'),
    figure: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
    words: {
      trouble: 's2 fails fast',
      during:
        'Now {s2} fails every request at once. Failed: {#total.before with round robin}, {#total with least connections}.',
      outcome:
        'Trade-off: {s2} fails so fast that it looks idle. Failed: {#total.before with round robin}, {#total with least connections}.',
    },
  },
};
