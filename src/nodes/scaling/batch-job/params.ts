import { onOff, real, ref } from '../../../kernel/index';

export const batchJobParams = {
  to: ref({
    title: 'Runs on',
    help: 'The server or load balancer that gets the tasks of the job.',
    restarts: true,
  }),
  alsoTo: ref({
    title: 'Compare with',
    help: 'A second system that runs the same job at the same time. Empty means none.',
    restarts: true,
  }),
  workSec: real({
    title: 'Work',
    help: 'Time that one server of speed 1 needs for the whole job.',
    unit: 's',
    min: 0.001,
    max: 36_000,
    default: 12,
    logScale: true,
  }),
  serialRatio: real({
    title: 'Serial fraction',
    help: 'Fraction of the work that only one server can do.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.1,
  }),
  exchangeRatio: real({
    title: 'Coordination overhead',
    help: 'Extra work for each additional server, as a fraction of the work: one more round in which all servers exchange results.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.05,
    high: 'two servers would be slower than one.',
  }),
  partTimeoutSec: real({
    title: 'Task timeout',
    help: 'A task without a response after this time is retried.',
    unit: 's',
    min: 0.001,
    max: 36_000,
    default: 30,
    low: 'every task would be retried again and again.',
    high: 'after a crash of one server, the job would wait for hours.',
    logScale: true,
  }),
  skipsBarrier: onOff({
    title: 'Skip the barrier',
    help: 'All tasks are sent at once, even if they need results of earlier tasks.',
    default: false,
    breaks: 'tasks start without the results they need',
  }),
};
