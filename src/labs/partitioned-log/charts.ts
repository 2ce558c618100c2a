import type { ChartSpec } from '../../scenario/lab/chart-spec';

export const charts: readonly ChartSpec[] = [
  {
    id: 'lag',
    title: 'Consumer lag',
    unit: '',
    help: 'Records that are in the log and that the group has not committed yet.',
    series: [{ label: 'lag', metric: 'group.lag', stat: 'mean', colour: 'warn' }],
  },
  {
    id: 'flow',
    title: 'Written and processed',
    unit: '/s',
    help: 'Records acknowledged to producers, and records that were processed for the first time.',
    series: [
      { label: 'written', metric: 'producers.acknowledged', stat: 'rate', colour: 'calm' },
      { label: 'processed', metric: 'results.effects', stat: 'rate', colour: 'good' },
    ],
  },
  {
    id: 'wrong',
    title: 'Duplicates and lost',
    unit: '/s',
    help: 'Records that were processed again, and acknowledged records that were truncated from the log.',
    series: [
      { label: 'duplicates', metric: 'results.repeats', stat: 'rate', colour: 'warn' },
      {
        label: 'lost by brokers',
        metric: ['b1.acknowledgedLost', 'b2.acknowledgedLost', 'b3.acknowledgedLost'],
        stat: 'rate',
        colour: 'bad',
      },
    ],
  },
  {
    id: 'copies',
    title: 'Under-replication',
    unit: '',
    help: 'Replicas that are out of sync, and partitions without a leader.',
    series: [
      { label: 'out of sync', metric: 'controller.missingCopies', stat: 'highest', colour: 'warn' },
      { label: 'no leader', metric: 'controller.leaderless', stat: 'highest', colour: 'bad' },
    ],
  },
  {
    id: 'age',
    title: 'End-to-end latency',
    unit: 'ms',
    help: 'Time from the creation of a record until it is processed.',
    scale: 'log',
    series: [
      { label: 'p50', metric: 'results.ageMs', stat: 'p50', colour: 'calm' },
      { label: 'p99', metric: 'results.ageMs', stat: 'p99', colour: 'warn' },
    ],
  },
];
