import type { Experiment } from '../../scenario/lab/types';

const FLOOD = '4s set bot.ratePerSec 60';

export const experiments: readonly Experiment[] = [
  {
    id: 'greedy-bot',
    title: 'One client sends too much',
    expect:
      'The bot sends 60 req/s. It gets its burst and then 5 req/s, and no other client notices. Without a limit the other clients lose more than a third of their requests.',
    inputs: [FLOOD],
    beside: { title: 'no limit', knobs: { 'gateways.limiter': false } },
    untilSec: 24,
    nodes: ['bot', 'api'],
  },
  {
    id: 'each-alone',
    title: 'Each gateway counts locally',
    expect: 'Each of the three gateways counts for itself, so the bot gets three times its limit.',
    knobs: { 'gateways.scope': 'alone' },
    inputs: [FLOOD],
    beside: { title: 'counters in the store', knobs: { 'gateways.scope': 'shared' } },
    untilSec: 24,
    nodes: ['bot', 'g1', 'g2', 'g3'],
  },
  {
    id: 'read-then-write',
    title: 'Read, then write',
    expect:
      'Gateways read the counter, decide and write it back. The bot gets more than three times its limit. With a store that decides atomically it never exceeds the limit.',
    knobs: { 'gateways.readsThenWrites': true },
    inputs: [FLOOD],
    beside: { title: 'atomic', knobs: { 'gateways.readsThenWrites': false } },
    untilSec: 24,
    nodes: ['store', 'g1', 'g2', 'g3'],
  },
  {
    id: 'boundary',
    title: 'At the boundary of two windows',
    expect:
      'Within one second around the end of a window, the fixed window accepts up to 40 requests, twice the limit. The sliding log accepts 20.',
    knobs: { 'gateways.limiterAlgorithm': 'fixedWindow', 'bot.ratePerSec': 0 },
    // Requests reach the store 161 ms after they were sent: half of them before 8 s, half of them after.
    inputs: ['7340ms set bot.ratePerSec 60', '8340ms set bot.ratePerSec 0'],
    beside: { title: 'sliding log', knobs: { 'gateways.limiterAlgorithm': 'slidingLog' } },
    untilSec: 12,
    nodes: ['bot', 'store'],
  },
  {
    id: 'two-counts',
    title: 'Two counters instead of a log',
    expect:
      'Under a steady flood the sliding counter stores two numbers per client. It accepts at most 10 % fewer requests than the sliding log, never more, and not in bursts.',
    knobs: { 'gateways.limiterAlgorithm': 'slidingCounter' },
    inputs: [FLOOD],
    beside: { title: 'sliding log', knobs: { 'gateways.limiterAlgorithm': 'slidingLog' } },
    untilSec: 44,
    pace: 2,
    nodes: ['store'],
  },
  {
    id: 'smooth',
    title: 'Smooth a burst',
    expect:
      'The leaky bucket forwards one request of the bot every 200 ms. At the start of the flood, the queue of the API stays under a fifth of its length with a token bucket and its burst of 20.',
    knobs: { 'gateways.limiterAlgorithm': 'leakyBucket', 'gateways.limiterBurst': 5 },
    inputs: [FLOOD],
    beside: {
      title: 'token bucket',
      knobs: { 'gateways.limiterAlgorithm': 'tokenBucket', 'gateways.limiterBurst': 20 },
    },
    untilSec: 24,
    nodes: ['api'],
  },
  {
    id: 'queue-too-long',
    title: 'A queue longer than the timeout',
    expect:
      'With 20 slots the leaky bucket holds the bot’s requests for four seconds, but clients wait only three. The API serves 5 req/s, and no response is in time. With 5 slots all are.',
    knobs: { 'gateways.limiterAlgorithm': 'leakyBucket', 'gateways.limiterBurst': 20 },
    inputs: [FLOOD],
    beside: { title: '5 slots', knobs: { 'gateways.limiterBurst': 5 } },
    untilSec: 24,
    nodes: ['bot'],
  },
  {
    id: 'store-crash',
    title: 'The store is down',
    expect:
      'The store is down for eight seconds. Gateways that fail open accept all requests, gateways that fail closed reject all.',
    inputs: ['6s..14s crash store'],
    beside: { title: 'fail closed', knobs: { 'gateways.storeDown': 'closed' } },
    untilSec: 18,
    nodes: ['store'],
  },
  {
    id: 'open-to-the-flood',
    title: 'Fail open during a flood',
    expect:
      'The store goes down during a flood. Gateways that fail open accept the flood, and the API rejects more than a quarter of the other clients’ requests. With fail closed the queue of the API stays empty.',
    inputs: [FLOOD, '6s..14s crash store'],
    beside: { title: 'fail closed', knobs: { 'gateways.storeDown': 'closed' } },
    untilSec: 14,
    nodes: ['store', 'api'],
  },
  {
    id: 'floored-refill',
    title: 'Refill only whole tokens',
    expect:
      'Each request refills only whole tokens. A bot that sends 20 req/s is never accepted again after its burst, although its limit allows 5 per second.',
    knobs: { 'gateways.limiterFloorsRefill': true },
    inputs: ['4s set bot.ratePerSec 20'],
    beside: { title: 'fractional tokens count', knobs: { 'gateways.limiterFloorsRefill': false } },
    untilSec: 24,
    nodes: ['bot', 'store'],
  },
  {
    id: 'one-limit-for-all',
    title: 'One limit for all clients',
    expect:
      'All clients share one limit of 40 req/s. The bot uses most of it, and the others lose more than 60 % of their requests. With a limit for each client they lose none.',
    knobs: {
      'gateways.limitPer': 'everyone',
      'gateways.limiterLimit': 160,
      'gateways.limiterBurst': 40,
    },
    inputs: [FLOOD],
    beside: {
      title: 'a limit for each client',
      knobs: { 'gateways.limitPer': 'client', 'gateways.limiterLimit': 20, 'gateways.limiterBurst': 20 },
    },
    untilSec: 24,
    nodes: ['bot', 'clients'],
  },
  {
    id: 'limits-itself',
    title: 'A client that limits itself',
    expect:
      'A bot that keeps to its limit gets as many requests through, and the gateways reject no request instead of 55 per second.',
    knobs: {
      'bot.limiter': true,
      'bot.limiterLimit': 20,
      'bot.limiterWindowMs': 4000,
      'bot.limiterBurst': 20,
      'bot.limiterWhenFull': 'refuse',
    },
    inputs: [FLOOD],
    beside: { title: 'without its own limit', knobs: { 'bot.limiter': false } },
    untilSec: 24,
    nodes: ['bot'],
  },
];
