import type { FixLesson } from '../../scenario/lab/lesson';
import { DATABASE_CRASH } from './situations';
import { diagrams, problemDetails, variants } from './variants';

export const lesson: FixLesson = {
  opening: {
    'exporter.users': 0,
    'clerks.users': 0,
    'supplier.users': 0,
    // The lesson is about what clients do with a status, so they begin by doing nothing.
    'shoppers.retry': false,
    'shoppers.breaker': false,
    'shoppers.revalidates': false,
  },
  variants,
  diagrams,
  invitation: {
    is: 'api always returns 200 OK, even when it fails. The monitor reads only that status.',
    try: 'Crash db.',
  },
  chart: {
    opposite: {
      says: 'succeeded',
      metric: 'shoppers.requests.completed',
      less: 'shoppers.hiddenFailures',
    },
    beside: { says: 'got 503', metric: 'shoppers.requests.{failed,rejected}' },
  },
  broken: { 'failures-have-their-status': 'A failure was sent as 200 OK' },
  break: {
    button: 'Crash the database',
    inputs: [DATABASE_CRASH],
    words: {
      breaks: 'failures-have-their-status',
      trouble: 'db is down',
      during:
        '{db} is down, and {api} reports each failure in the body only. Failures sent as 200 OK: {#total}.',
      outcome:
        '{api} sent {#total failures} as 200 OK. The monitor reads only the status, so it shows no error.',
    },
  },
  impact: { says: 'hidden failures', metric: 'shoppers.hiddenFailures', stat: 'count' },
  cure: {
    button: 'Return 503',
    setting: 'a 503',
    knobs: problemDetails.knobs,
    words: {
      before: 'with always 200',
      now: 'with 503',
      during:
        'Same crash, but {api} returns 503. Hidden failures: {#total.before with always 200}, {#total with 503}.',
      outcome:
        'Requests still fail, but now the monitor sees it. Hidden failures: {#total.before with always 200}, {#total with 503}.',
    },
  },
  price: {
    button: 'Let the clients retry',
    inputs: ['0s set shoppers.retry true', DATABASE_CRASH],
    figure: { says: 'retries', metric: 'shoppers.retries', stat: 'count' },
    // The retries are the only amber of this step.
    chart: { beside: undefined },
    words: {
      trouble: 'db is down',
      before: 'with always 200',
      now: 'with 503',
      during:
        'A client that sees an error retries. Retries: {#total.before with always 200}, {#total with 503}.',
      outcome:
        'Trade-off: a 503 triggers retries, which fail while {db} is down. Retries: {#total.before with always 200}, {#total with 503}.',
    },
  },
};
