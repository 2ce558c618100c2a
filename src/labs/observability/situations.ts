import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import type { KnobValues } from '../../scenario/model/build';
import { errorRateNumber, lasting } from '../numbers';

export const PAY_FAILS = '0s set pay.failureRatio 1';

export const SAMPLING = {
  title: 'OpenTelemetry: Sampling',
  url: 'https://opentelemetry.io/docs/concepts/sampling/',
};

const THREE_SIGNALS = {
  title: 'Logging, Metrics, and Tracing Fundamentals',
  url: 'https://sujeet.pro/articles/logging-metrics-tracing',
};

const SHARE = { unit: 'ratio', from: 0.001, to: 1 } as const;

const sampleRate: SituationNumber = {
  ...SHARE,
  id: 'sample-rate',
  name: 'head sample rate',
  setting: 'front.sampleRatio',
};
const hopDelay: SituationNumber = {
  id: 'delay',
  name: 'delay of the hop',
  unit: 'ms',
  from: 100,
  to: 10_000,
  default: 1000,
};

/** Timeouts that let the delayed orders succeed. */
function timeoutsFor(delay: number, { setting }: ConfiguredSystem): KnobValues {
  return Object.fromEntries(
    ['orders.downstreamTimeoutMs', 'front.downstreamTimeoutMs', 'clients.timeoutMs'].map((timeout) => [
      timeout,
      setting(timeout) + delay,
    ]),
  );
}

/** The longest time from the start of a request until tail sampling has decided on its trace. */
function decisionSec({ setting }: ConfiguredSystem): number {
  return (setting('clients.timeoutMs') + setting('collector.waitMs')) / 1000;
}

/** Long enough for so many orders, of those that have some share of all. */
function ordersSec({ setting }: ConfiguredSystem, orders = 10, share = 1): number {
  const perSec = setting('clients.ratePerSec') * setting('clients.writeRatio') * share;
  return Math.min(300, Math.max(10, Math.ceil(orders / perSec)));
}

/** The run outlasts the errors, so that tail sampling has decided on all of them. */
const paymentsFail: SituationTemplate = {
  id: 'payments-fail',
  title: 'Explain an error',
  caption: '{error-rate} of payments fail; head sampling keeps {sample-rate}',
  numbers: [sampleRate, errorRateNumber('pay.failureRatio', 0.1)],
  // With orders only, a short run has enough errors to sample from.
  knobs: { 'clients.writeRatio': 1 },
  given: ['collector.waitMs', 'clients.ratePerSec'],
  run: (numbers, system) => {
    const errorsSec = ordersSec(system, 50, numbers['error-rate']);
    return {
      inputs: [lasting(1000 * errorsSec, `set pay.failureRatio ${numbers['error-rate']}`)],
      toSec: errorsSec + decisionSec(system),
    };
  },
  figure: {
    name: 'errors with a trace or log line',
    better: 'higher',
    metric: '{collector.errorsKept,front.errorLines}',
    per: 'front.requests.failed',
    stat: 'count',
    unit: 'ratio',
  },
  expected: {
    ordering: [['tail-sampling', 'logs'], ['head-sampling'], ['metrics']],
    why: 'Head sampling decides before the error happens. Metrics count every error and fire the alert, but describe none of them.',
    source: SAMPLING,
  },
};

const slowOrders: SituationTemplate = {
  id: 'slow-orders',
  title: 'Trace a slow request',
  caption: 'A hop takes {delay}; slow means {threshold}; tail sampling waits {wait}',
  numbers: [
    {
      id: 'wait',
      name: 'decision wait',
      unit: 'ms',
      from: 100,
      to: 30_000,
      setting: 'collector.waitMs',
    },
    hopDelay,
    {
      id: 'threshold',
      name: 'latency threshold',
      unit: 'ms',
      from: 100,
      to: 10_000,
      setting: 'collector.slowMs',
    },
    sampleRate,
  ],
  // The slowed links alone would bring an order close to the threshold.
  distances: 'real',
  given: ['collector.keepRatio', 'clients.ratePerSec'],
  run: ({ delay }, system) => ({
    knobs: timeoutsFor(delay, system),
    inputs: [`0s latency orders->pay ${delay}ms`, `${ordersSec(system)}s traffic off`],
    toSec: ordersSec(system) + delay / 1000 + decisionSec(system),
  }),
  figure: {
    name: 'slow orders traced',
    better: 'higher',
    metric: 'collector.slowKept',
    per: 'orders.requests.arrived',
    stat: 'count',
    unit: 'ratio',
  },
  expected: {
    ordering: [['tail-sampling'], ['head-sampling'], ['metrics', 'logs']],
    why: 'Tail sampling waits for the slow spans. Metrics and logged durations can name a slow service too, but give no tree of calls.',
    source: SAMPLING,
  },
};

const oneRequest: SituationTemplate = {
  id: 'one-request',
  title: 'Look up one request',
  caption: 'It succeeded; head sampling keeps {sample-rate}, tail {keep-rate}',
  numbers: [
    sampleRate,
    { ...SHARE, id: 'keep-rate', name: 'tail sample rate', setting: 'collector.keepRatio' },
  ],
  assumes: 'All seeds have the same trace ids, so a small sample rate is met only roughly.',
  // Traces that are undecided at the end are a small share.
  run: (_, { setting }) => ({ inputs: [], toSec: (10 * Math.max(1500, setting('collector.waitMs'))) / 1000 }),
  figure: {
    name: 'requests with a trace or log line',
    better: 'higher',
    metric: '{collector.kept,front.logLines}',
    per: 'front.requests.completed',
    stat: 'count',
    unit: 'ratio',
  },
  expected: {
    ordering: [['logs'], ['head-sampling', 'tail-sampling'], ['metrics']],
    why: 'Logs are not sampled. Both samplers keep about a tenth of the ordinary requests, and metrics keep only totals.',
    source: THREE_SIGNALS,
  },
};

/**
 * Every signal can show that orders are slow, so the figure is what each stores for it. The metrics store runs beside
 * every signal, and its scrapes count only in its own row.
 */
const rush: SituationTemplate = {
  id: 'rush',
  title: 'Cost to see a slowdown',
  caption: 'Orders take {delay} longer; {spike} the usual {traffic}',
  numbers: [
    { id: 'traffic', name: 'traffic', unit: 'perSec', from: 1, to: 200, setting: 'clients.ratePerSec' },
    sampleRate,
    hopDelay,
    { id: 'spike', name: 'spike', unit: 'factor', from: 1.5, to: 20, default: 5 },
  ],
  distances: 'real',
  given: ['metrics.scrapeMs', 'collector.keepRatio', 'collector.slowMs'],
  assumes:
    'The spike lasts five seconds. Metrics have no labels that multiply their series. The buffer of tail sampling is not counted.',
  run: ({ traffic, spike, delay }, system) => ({
    knobs: {
      ...timeoutsFor(delay, system),
      // No service runs out of workers.
      'services.workers': Math.min(10_000, Math.max(100, Math.ceil(traffic * spike * (1 + delay / 1000)))),
    },
    inputs: [`0s latency orders->pay ${delay}ms`, lasting(5000, `spike clients ${spike}x`)],
    toSec: 5.5 + (delay + system.setting('collector.waitMs')) / 1000,
  }),
  figure: {
    name: 'stored spans, log lines or counter readings',
    better: 'lower',
    metric: '{collector.spansKept,*.logLines}',
    metrics: { metrics: 'metrics.scrapes' },
    stat: 'count',
  },
  expected: {
    ordering: [['metrics'], ['head-sampling'], ['tail-sampling'], ['logs']],
    why: 'Metrics give percentiles from 12 readings a second, at any traffic. Tail sampling stores every slow trace, and buffers all.',
    source: THREE_SIGNALS,
  },
};

export const situations: readonly SituationTemplate[] = [paymentsFail, slowOrders, oneRequest, rush];
