import type { Experiment } from '../../scenario/lab/types';
import { noRetries, retryBudget } from './variants';

/** Retries as many programs have them: one more attempt at once, and a queue without a useful limit. */
const NAIVE = {
  'clients.retryAttempts': 2,
  'clients.retryBackoff': 'immediate',
  'clients.retryBudget': false,
  'api.queueCapacity': 10_000,
};
/** For five seconds the service answers no request. */
const STALL = '4s..9s slow api 1000';

export const experiments: readonly Experiment[] = [
  {
    id: 'storm',
    title: 'A retry storm that outlives its cause',
    expect:
      'The service stalls for five seconds. With one immediate retry, no call succeeds in time in the half minute after the stall. Without retries all calls succeed again within ten seconds.',
    knobs: NAIVE,
    inputs: [STALL],
    beside: { title: 'no retries', knobs: noRetries.knobs },
    untilSec: 40,
    pace: 2,
    nodes: ['clients', 'api'],
  },
  {
    id: 'half-capacity',
    title: 'Half the capacity',
    expect:
      'The service can serve 50 req/s. At 18 req/s the storm ends within 20 seconds of the stall. At 30 req/s, still well below the capacity, it never ends.',
    knobs: { ...NAIVE, 'clients.ratePerSec': 18 },
    inputs: [STALL],
    beside: { title: '30 req/s', knobs: { 'clients.ratePerSec': 30 } },
    untilSec: 60,
    pace: 4,
    nodes: ['clients', 'api'],
  },
  {
    id: 'budget',
    title: 'A retry budget of 10 %',
    expect:
      'When retries are at most a tenth of the requests, the service recovers within fifteen seconds of the same stall. Without the budget it does not recover.',
    knobs: { ...NAIVE, ...retryBudget.knobs },
    inputs: [STALL],
    beside: { title: 'no budget', knobs: { 'clients.retryBudget': false } },
    untilSec: 40,
    pace: 2,
    nodes: ['clients'],
  },
  {
    id: 'newest-first',
    title: 'Newest first (LIFO)',
    expect:
      'A service that takes the newest request first serves almost all calls in time again two seconds after the stall. With the oldest first, it never serves a call in time again.',
    knobs: { ...NAIVE, 'api.discipline': 'lifo' },
    inputs: [STALL],
    beside: { title: 'oldest first', knobs: { 'api.discipline': 'fifo' } },
    untilSec: 30,
    pace: 2,
    nodes: ['api'],
  },
  {
    id: 'short-queue',
    title: 'A queue shorter than the timeout',
    expect:
      'A queue of 40 slots holds 800 ms of work, so all accepted requests are served in time, and the service recovers within two seconds of the stall. With 200 slots requests wait longer than clients do, and it never recovers.',
    knobs: { ...NAIVE, 'api.queueCapacity': 40 },
    inputs: [STALL],
    beside: { title: '200 slots', knobs: { 'api.queueCapacity': 200 } },
    untilSec: 30,
    pace: 2,
    nodes: ['api'],
  },
  {
    id: 'cancel',
    title: 'Cancel on timeout',
    expect:
      'Clients tell the service which requests have timed out. The service drops these requests and recovers within eight seconds of the stall. Otherwise it keeps serving them and never recovers.',
    knobs: { ...NAIVE, 'clients.timeoutCancels': true },
    inputs: [STALL],
    beside: { title: 'no cancellation', knobs: { 'clients.timeoutCancels': false } },
    needsSeed: 'The service is close to its limit, so the end of the storm can come much later.',
    untilSec: 30,
    pace: 2,
    nodes: ['clients', 'api'],
  },
  {
    id: 'later-is-no-help',
    title: 'Backoff does not end a storm',
    expect:
      'A backoff of up to ten seconds with full jitter delays the load but does not reduce it. Half a minute after the stall still no call succeeds in time, just as without backoff.',
    knobs: {
      ...NAIVE,
      'clients.deadline': false,
      'clients.retryBackoff': 'fullJitter',
      'clients.retryBaseMs': 5000,
      'clients.retryCapMs': 10_000,
      'clients.ratePerSec': 40,
    },
    inputs: ['4s..14s slow api 1000'],
    beside: { title: 'at once', knobs: { 'clients.retryBackoff': 'immediate' } },
    untilSec: 60,
    pace: 4,
    nodes: ['clients'],
  },
  {
    id: 'too-late',
    title: 'Served just too late',
    expect:
      'The load is one and a half times the capacity. A service that drops only expired requests uses under ' +
      'a fifth of its capacity for requests that finish in time. When it also drops requests with less than ' +
      '120 ms left, it uses over nine tenths.',
    knobs: {
      ...noRetries.knobs,
      'clients.ratePerSec': 75,
      'api.queueCapacity': 10_000,
      'api.dropsLate': true,
      'api.spareTimeMs': 120,
    },
    beside: { title: 'drops only expired ones', knobs: { 'api.spareTimeMs': 0 } },
    untilSec: 40,
    pace: 2,
    nodes: ['api'],
  },
  {
    id: 'herd',
    title: 'The thundering herd',
    expect:
      'During a pause of five seconds 150 calls wait. They are rejected together and come back together: on three occasions, more than 60 in the same 100 ms. With full jitter never more than 50 come in 100 ms.',
    knobs: {
      'clients.timeoutMs': 15_000,
      'clients.deadline': false,
      'clients.retryAttempts': 8,
      'clients.retryBackoff': 'exponential',
      'clients.retryBaseMs': 200,
      'clients.retryBudget': false,
    },
    inputs: ['4s..9s pause api'],
    beside: { title: 'full jitter', knobs: { 'clients.retryBackoff': 'fullJitter' } },
    untilSec: 20,
    nodes: ['clients'],
  },
  {
    id: 'throttle',
    title: 'Client-side throttling',
    expect:
      'Clients that get only failures send almost nothing. Five seconds after the stall the service serves no request too late any more, but clients need half a minute to send at full rate again. Without throttling the service never recovers.',
    knobs: { ...NAIVE, 'clients.throttle': true },
    inputs: [STALL],
    beside: { title: 'no throttling', knobs: { 'clients.throttle': false } },
    needsSeed: 'Clients that send more again can start a new storm, and whether they do is random.',
    untilSec: 70,
    pace: 4,
    nodes: ['clients'],
  },
  {
    id: 'one-row',
    title: 'A hundred clients, one row',
    expect:
      'Without backoff the clients finish first, but need more than twice as many writes as with full jitter.',
    knobs: { 'updaters.updaters': 100, 'updaters.everySec': 0, 'updaters.backoff': 'immediate' },
    beside: { title: 'full jitter', knobs: { 'updaters.backoff': 'fullJitter' } },
    untilSec: 45,
    pace: 2,
    nodes: ['updaters', 'store'],
  },
  {
    id: 'no-jitter',
    title: 'Backoff without jitter',
    expect:
      'Forty updaters use exponential backoff without jitter, so they collide again and again. They need more than three times as long as with full jitter, and more writes.',
    knobs: { 'updaters.updaters': 40, 'updaters.everySec': 0, 'updaters.backoff': 'exponential' },
    beside: { title: 'full jitter', knobs: { 'updaters.backoff': 'fullJitter' } },
    untilSec: 60,
    pace: 4,
    nodes: ['updaters'],
  },
  {
    id: 'lost-update',
    title: 'Deliberate bug: write without a version check',
    expect:
      'The store does not check which version an updater has read. It accepts every write at once, and acknowledged updates are lost.',
    knobs: { 'store.ignoresVersions': true },
    beside: { title: 'compare and set', knobs: { 'store.ignoresVersions': false } },
    untilSec: 15,
    nodes: ['store'],
  },
  {
    id: 'restarting-deadline',
    title: 'Deliberate bug: a deadline for each attempt',
    expect:
      'While the service hangs, users wait three seconds instead of the intended one, and more than twice as many calls are in flight. One deadline for the whole call enforces the limit.',
    knobs: {
      'clients.timeoutMs': 0,
      'clients.deadlineAfterMs': 1000,
      'clients.deadlineRestarts': true,
      'clients.retryBackoff': 'immediate',
      'clients.retryBudget': false,
    },
    inputs: ['4s..14s pause api'],
    beside: { title: 'for the whole call', knobs: { 'clients.deadlineRestarts': false } },
    untilSec: 20,
    nodes: ['clients'],
  },
];
