import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';
import { errorRateNumber, lasting, loadNumber, outageNumber, timeoutNumber } from '../numbers';

export const FAILED = 'clients.requests.{failed,rejected,timedOut,dropped}';

const FAILED_REQUESTS: MetricFigure = {
  name: 'failed requests',
  better: 'lower',
  metric: FAILED,
  stat: 'count',
};

/** Finagle’s reserve. The lesson has a tenth of it, which runs out while you watch. */
const REAL_BUDGET = { 'clients.retryBudgetTokens': 100 };

export const TOKEN_BUCKETS = {
  title: 'Brooker: Fixing retries with token buckets and circuit breakers',
  url: 'https://brooker.co.za/blog/2022/02/28/retries.html',
};

export const TRANSIENT_FAULTS = {
  title: 'Azure Architecture Center: Transient fault handling',
  url: 'https://github.com/MicrosoftDocs/architecture-center/blob/04f300939ebaec948f05430d15533edd118b2636/docs/best-practices/transient-faults.md',
};

export const SRE_BOOK = {
  title: 'Site Reliability Engineering: Addressing Cascading Failures',
  url: 'https://sre.google/sre-book/addressing-cascading-failures/',
};

const GIVEN = [
  'clients.retryAttempts',
  'clients.timeoutMs',
  'clients.deadlineAfterMs',
  'clients.retryBaseMs',
  'clients.retryCapMs',
  'clients.retryBudgetRatio',
  'api.serviceTimeMs',
];

const load = loadNumber(
  'clients.ratePerSec',
  ({ setting }) => (1000 * setting('api.workers')) / setting('api.serviceTimeMs'),
);

const deadline: SituationNumber = {
  ...{ id: 'deadline', name: 'deadline', unit: 'ms', from: 100, to: 60_000 },
  setting: 'clients.deadlineAfterMs',
};

/** The longest time from a request's first attempt to its end. */
function requestSec({ setting, highest }: ConfiguredSystem): number {
  const attempts = setting('clients.retryAttempts');
  const waitsMs = Array.from({ length: attempts - 1 }, (_, i) =>
    Math.min(setting('clients.retryCapMs'), highest('clients.retryBaseMs') * (1 << Math.min(i, 21))),
  );
  const deadlineMs =
    setting('clients.deadlineAfterMs') * (setting('clients.deadlineRestarts') ? attempts : 1);
  const allAttemptsMs = waitsMs.reduce((sum, ms) => sum + ms, attempts * setting('clients.timeoutMs'));
  return (setting('clients.deadline') ? deadlineMs : allAttemptsMs) / 1000;
}

/** The requests that a fault has hit have ended, and so have those that their retries have delayed. */
function stormSec(system: ConfiguredSystem): number {
  return 3 * requestSec(system);
}

const ERRORS_SEC = 60;

/** The deadline is that of an interactive call, for which Azure recommends immediate retries. */
const occasionalErrors: SituationTemplate = {
  id: 'occasional-errors',
  title: 'Random errors',
  caption: '{load} busy; {error-rate} of calls fail; deadline {deadline}',
  numbers: [errorRateNumber('api.failureRatio', 0.2), load, { ...deadline, default: 1000 }],
  knobs: REAL_BUDGET,
  given: GIVEN,
  run: (numbers, system) => ({
    inputs: [lasting(1000 * ERRORS_SEC, `set api.failureRatio ${numbers['error-rate']}`)],
    toSec: ERRORS_SEC + requestSec(system),
  }),
  figure: FAILED_REQUESTS,
  beside: { name: 'p99', none: 'most requests fail', better: 'lower', signal: 'p99Ms' },
  expected: {
    ordering: [
      ['immediate'],
      ['exponential-backoff', 'backoff-with-jitter'],
      ['retry-budget', 'jitter-and-budget'],
      ['no-retries'],
    ],
    why: 'Retries hide errors, and more of them fit the deadline without a wait. A budget of 10 % runs out if 20 % keep failing.',
    source: TOKEN_BUCKETS,
  },
};

const shortOutage: SituationTemplate = {
  id: 'short-outage',
  title: 'Short outage',
  caption: '{load} busy; all calls fail for {outage}; slow round trips',
  numbers: [outageNumber(1200), load],
  knobs: REAL_BUDGET,
  given: GIVEN,
  run: ({ outage }, system) => ({
    inputs: [lasting(outage, 'set api.failureRatio 1')],
    toSec: outage / 1000 + stormSec(system),
  }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [
      ['exponential-backoff', 'backoff-with-jitter', 'jitter-and-budget'],
      ['immediate', 'retry-budget'],
      ['no-retries'],
    ],
    why: 'Backoff just outlasts this outage; jitter cuts some waits short. Only a queue and the demo network spread immediate retries out.',
    source: TRANSIENT_FAULTS,
  },
};

/** The queue is short, so that it rejects the herd. That of the lab holds it until it times out, which is an overload. */
const thunderingHerd: SituationTemplate = {
  id: 'thundering-herd',
  title: 'Thundering herd',
  caption: '{spike} traffic for {spike-length}; {load} busy; queue of {queue}',
  numbers: [
    { id: 'spike', name: 'spike', unit: 'factor', from: 1.5, to: 100, default: 20 },
    { id: 'spike-length', name: 'length of the spike', unit: 'ms', from: 10, to: 60_000, default: 100 },
    load,
    {
      id: 'queue',
      name: 'queue capacity',
      unit: 'count',
      from: 0,
      to: 10_000,
      default: 10,
      setting: 'api.queueCapacity',
    },
  ],
  knobs: REAL_BUDGET,
  given: GIVEN,
  run: (numbers, system) => ({
    inputs: [lasting(numbers['spike-length'], `spike clients ${numbers.spike}x`)],
    toSec: numbers['spike-length'] / 1000 + stormSec(system),
  }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [
      ['exponential-backoff', 'backoff-with-jitter', 'jitter-and-budget'],
      ['immediate', 'retry-budget', 'no-retries'],
    ],
    why: 'A wait lets the queue drain. Jitter also spreads the retries out, which helps if a short queue rejects many clients at once.',
    source: SRE_BOOK,
  },
};

const overload: SituationTemplate = {
  id: 'overload',
  title: 'Overload',
  caption: '{load} busy; stalls for {stall}; timeout {timeout}',
  numbers: [
    load,
    { id: 'stall', name: 'stall', unit: 'ms', from: 100, to: 60_000, default: 2000 },
    timeoutNumber('clients.timeoutMs'),
  ],
  knobs: REAL_BUDGET,
  given: [...GIVEN, 'api.queueCapacity'],
  run: ({ stall }, system) => ({
    inputs: [lasting(stall, 'slow api 1000')],
    toSec: stall / 1000 + Math.max(28, stormSec(system)),
  }),
  figure: FAILED_REQUESTS,
  expected: {
    ordering: [
      ['no-retries'],
      ['retry-budget', 'jitter-and-budget'],
      ['immediate', 'exponential-backoff', 'backoff-with-jitter'],
    ],
    why: 'Retries keep the API overloaded after the stall, and backoff only delays them. A budget runs out and lets it recover.',
    source: SRE_BOOK,
  },
};

export const situations: readonly SituationTemplate[] = [
  occasionalErrors,
  shortOutage,
  thunderingHerd,
  overload,
];
