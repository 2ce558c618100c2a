import { int, onOff, real } from '../../../kernel/index';

const atTail = { param: 'samplesTail', is: [true] };

export const collectorParams = {
  samplesTail: onOff({
    title: 'Tail sampling',
    help: 'When on, the collector buffers the spans of a trace for a while. Then it keeps traces with an error, slow ones, and a fraction of the others.',
    default: false,
  }),
  waitMs: real({
    title: 'Decision wait',
    help: 'Time from the first span of a trace until it is kept or dropped. A short wait misses late errors; a long one needs memory.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 3000,
    logScale: true,
    when: atTail,
  }),
  slowMs: real({
    title: 'Latency threshold',
    help: 'A trace of this duration counts as slow. Tail sampling keeps it.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
  keepRatio: real({
    title: 'Sample rate of other traces',
    help: 'Fraction of the fast traces without an error that are kept.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.1,
    when: atTail,
  }),
  capacity: int({
    title: 'Max stored traces',
    help: 'Number of kept traces. The oldest one makes room for a new one.',
    unit: 'traces',
    min: 1,
    max: 100_000,
    default: 1000,
    high: 'more traces fill the memory.',
    logScale: true,
  }),
};
