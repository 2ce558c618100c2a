import type { FixLesson } from '../../scenario/lab/lesson';
import { PAY_FAILS } from './situations';
import { lessonDiagram, tailSampling, variants } from './variants';

export const lesson: FixLesson = {
  opening: { 'front.sampleRatio': 0.1, 'clients.ratePerSec': 20 },
  variants,
  expectedFailures: [
    {
      of: ['alert-in-time'],
      after: ['clients'],
      why: 'Metrics of servers cannot count requests that never reach them.',
    },
  ],
  picture: { opening: lessonDiagram },
  invitation: {
    is: 'A trace shows where a request spent its time. front traces one request in ten.',
    try: 'Let pay fail. Will the errors have traces?',
  },
  broken: { 'errors-are-kept': 'An error has no trace' },
  break: {
    button: 'Let pay fail',
    inputs: [PAY_FAILS],
    words: {
      breaks: 'errors-are-kept',
      trouble: 'pay fails',
      during:
        '{pay} fails, but {front} samples when a request starts (head sampling). Errors without a trace so far: {#total}.',
      outcome:
        'With head sampling, {front} chooses what to trace before it knows what will fail. So {#total ' +
        'errors} have no trace.',
    },
  },
  // A request that never reaches front has no span, and is not counted.
  chart: { title: 'Untraced errors from front' },
  impact: { says: 'errors without a trace', metric: '{front,collector}.untracedErrors', stat: 'count' },
  cure: {
    button: 'Use tail sampling',
    knobs: tailSampling.knobs,
    setting: 'tail sampling',
    words: {
      before: 'with head sampling',
      now: 'with tail sampling',
      during:
        'Now {collector} decides at the end of a trace. Untraced errors: {#total.before with head sampling}, {#total with tail sampling}.',
      outcome:
        '{collector} decides last, and keeps every error. Untraced errors: {#total.before with head sampling}, {#total with tail sampling}.',
    },
  },
  price: {
    button: 'Send five times the traffic',
    inputs: ['0s spike clients 5x'],
    figure: { says: 'traces in memory', metric: 'collector.undecided', stat: 'last', toSec: 5 },
    words: {
      trouble: 'five times the traffic',
      during:
        'Nothing fails, but traffic grows. Traces in memory: {#total.before with head sampling}, {#total with tail sampling}.',
      outcome:
        'Trade-off: {collector} buffers each trace until it ends. In memory: {#total.before with head sampling}, {#total with tail sampling}.',
    },
  },
};
