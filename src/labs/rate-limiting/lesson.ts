import type { FixLesson } from '../../scenario/lab/lesson';
import { CLIENT_FAILURES } from './situations';
import { sharedCounters, tokenBucket, diagrams, variants } from './variants';

export const lesson: FixLesson = {
  variants,
  expectedFailures: [
    {
      of: ['limit-holds', 'no-crowded-window'],
      after: ['store'],
      why: 'Without their counters, the gateways fail open: they admit every request.',
    },
  ],
  diagrams,
  opening: {
    'gateways.limiter': false,
    'clients.clients': 2,
    'clients.ratePerSec': 6,
    'api.serviceTimeMs': 64,
  },
  picture: { opening: sharedCounters },
  invitation: {
    is: 'Two clients and one bot share api. The gateways let every request through.',
    try: 'Let the bot flood. Who pays for it?',
  },
  chart: { says: 'requests of clients failed' },
  broken: { 'no-crowded-window': 'Exceeded its window’s limit' },
  break: {
    button: 'Let the bot flood',
    inputs: ['0s spike bot 24x'],
    words: {
      trouble: 'bot sends 24 times as much',
      during: '{bot} sends 48 req/s, and nothing stops it. Of {clients}, {#total request|requests} failed.',
      outcome:
        '{bot} floods the queue of {api}. Whenever that was full, any request was rejected: {#total requests} of {clients} failed.',
    },
  },
  impact: {
    says: 'legitimate requests failed',
    metric: CLIENT_FAILURES,
    stat: 'count',
  },
  cure: {
    button: 'Add a token bucket per client',
    knobs: tokenBucket.knobs,
    setting: 'a limit',
    startsCode: true,
    words: {
      during:
        'Now each request costs a token from its sender’s bucket. Failed for {clients}: {#total.before without a limit}, {#total with it}.',
      outcome:
        '{bot} drains its own bucket, and only its own. Failed for {clients}: {#total.before without a limit}, {#total with it}.',
    },
  },
  price: {
    button: 'Send a spike of real clients',
    inputs: ['0s spike clients 4x'],
    figure: {
      says: 'requests of clients failed',
      metric: CLIENT_FAILURES,
      stat: 'count',
    },
    words: {
      trouble: 'clients send four times as much',
      during:
        'Now {bot} is quiet, and {clients} send four times as much. Failed: {#total.before without a limit}, {#total with it}.',
      outcome:
        'Trade-off: the limit rejects {clients} although {api} has capacity. Failed: {#total.before without a limit}, {#total with it}.',
    },
  },
};
