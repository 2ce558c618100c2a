import type { Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { SAMPLING, situations } from './situations';

const SIGNALS = {
  title: 'Google SRE workbook: Monitoring',
  url: 'https://sre.google/workbook/monitoring/',
};

export const lessonDiagram: Opening = {
  cards: ['clients', 'auth', 'stock', 'catalog', 'front', 'orders', 'pay', 'collector'],
  columns: [2, 5, 1],
  opened: [
    { id: 'front', shows: ['sampling'], apart: 110, isSpare: true },
    { id: 'collector', wide: 2.8 },
  ],
};

/** In *Compare*, the sample rate that the user gives is that of head sampling. */
const KEEPS_SAMPLING: Variant['keeps'] = ['front.sampleRatio'];

export const tailSampling: Variant = {
  id: 'tail-sampling',
  title: 'Traces, tail sampling',
  summary:
    'The collector buffers each trace, and then keeps the failed ones, the slow ones and a few others.',
  brief: 'Buffers all, keeps failed or slow.',
  chooseWhen: { says: 'every error or slow request needs a trace', source: SAMPLING },
  knobs: { 'front.sampleRatio': 1, 'collector.samplesTail': true },
  keeps: KEEPS_SAMPLING,
  when: { 'services.logs': false, 'front.sampleRatio': { above: 0 }, 'collector.samplesTail': true },
  figure: { says: 'error traces kept', metric: 'collector.errorsKept', stat: 'count' },
  code: ['sampleAtTail'],
  expectedFailures: [
    {
      of: ['errors-are-kept'],
      after: ['front'],
      why: 'Sampling keeps only the spans that arrive, and an isolated service loses its own.',
    },
  ],
};

export const structuredLogs: Variant = {
  id: 'logs',
  title: 'Structured logs',
  summary:
    'Each service writes a line with named fields for every request, and the trace id joins the lines.',
  brief: 'Writes a line for every request.',
  chooseWhen: { says: 'you need the details of every request', source: SIGNALS },
  keywords: ['structured logging', 'correlation id'],
  knobs: { 'services.logs': true, 'front.sampleRatio': 0 },
  keeps: KEEPS_SAMPLING,
  when: { 'services.logs': true },
  diagram: {
    cards: ['clients', 'auth', 'catalog', 'stock', 'front', 'orders', 'pay'],
    columns: [4, 3],
    opened: ['front', 'orders', 'pay'].map((id) => ({ id, shows: ['collector:logs'] })),
  },
  figure: { title: 'Error lines of front', says: 'errors logged', metric: 'front.errorLines', stat: 'count' },
  code: ['logRequest'],
};

export const variants: Variants = {
  title: 'Signal',
  question: 'Which signal answers which question?',
  situations,
  figure: {
    title: 'Unrecorded errors from front',
    says: 'errors with no trace or log line',
    metric: '{front.unrecordedErrors,collector.untracedErrors}',
    stat: 'count',
  },
  list: [
    {
      id: 'head-sampling',
      title: 'Traces, head sampling',
      summary: 'The first service decides whether to trace a request, before anything can fail.',
      brief: 'Traces a random share of requests.',
      chooseWhen: { says: 'a random sample of traces is enough', source: SAMPLING },
      waives: ['errors-are-kept'],
      knobs: {},
      when: { ...tailSampling.when, 'collector.samplesTail': false },
      code: ['sampleAtHead'],
    },
    tailSampling,
    {
      id: 'metrics',
      title: 'Metrics',
      summary:
        'Services only count their requests and errors, and a store scrapes the counters and fires alerts.',
      brief: 'Keeps only counts, and alerts.',
      chooseWhen: { says: 'you need cheap dashboards and alerts', source: SIGNALS },
      waives: ['errors-are-kept'],
      keywords: ['scraping'],
      knobs: { 'front.sampleRatio': 0 },
      keeps: KEEPS_SAMPLING,
      when: { 'services.logs': false, 'front.sampleRatio': 0 },
      diagram: { cards: ['clients', 'services', 'metrics'], opened: [{ id: 'metrics' }] },
      unused: { nodes: ['collector'], views: [] },
      figure: {
        title: 'Burn rate of front',
        says: 'times the error budget',
        metric: 'metrics.burnRate',
        stat: 'last',
      },
      code: ['isBurning'],
    },
    structuredLogs,
  ],
};
