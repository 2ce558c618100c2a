import type { FixLesson } from '../../scenario/lab/lesson';
import { inlineCache, variants, writeThrough } from './variants';

const opening = {
  'app.strategy': 'writeBehind',
  'clients.writeRatio': 0.3,
  'clients.keys': 6,
  'cache.ttlMs': 2000,
  'db.workers': 16,
};

const crash = { inputs: ['0s..3s crash cache'], when: { gauge: 'cache.unsentWrites', above: 3 } };

export const lesson: FixLesson = {
  opening,
  variants,
  picture: { opening: inlineCache },
  invitation: {
    is: 'The cache acknowledges each new price at once, and flushes it to db later: write-behind.',
    try: 'Crash the cache in between.',
  },
  broken: {
    'acknowledged-writes-survive': 'An acknowledged write was lost',
    'no-stale-read': 'A reader got a stale price',
  },
  break: {
    button: 'Crash the cache before it can flush',
    ...crash,
    words: {
      breaks: 'acknowledged-writes-survive',
      trouble: 'cache crashes',
      during: '{cache} has crashed with prices that {db} does not have.',
      outcome:
        'The {cache} crashed before it could flush. {#total acknowledged writes} are lost, and {db} still has the old prices.',
      atSec: 1,
    },
  },
  impact: { says: 'lost writes', metric: 'cache.writesLost', stat: 'count' },
  cure: {
    button: 'Use write-through',
    setting: 'write-through',
    knobs: writeThrough.knobs,
    words: {
      before: 'with write-behind',
      now: 'with write-through',
      during: 'The same crash, but a write is acknowledged only when {db} has it.',
      outcome:
        'Writes are now acknowledged once {db} has them. Writes lost: {#total.before with write-behind}, {#total with write-through}.',
      atSec: 1,
    },
  },
  price: {
    chart: { title: 'Mean write latency' },
    button: 'Slow the database',
    inputs: ['0s slow db 16'],
    figure: { says: 'ms per write', metric: 'app.writeTimeMs', stat: 'mean' },
    words: {
      trouble: 'db is slow',
      during: 'No crash this time, but {db} is slow. Every write waits for it.',
      outcome:
        'Trade-off: every write waits for the slow {db}. It takes {#figure.before ms with write-behind}, {#figure ms with write-through}.',
    },
  },
};
