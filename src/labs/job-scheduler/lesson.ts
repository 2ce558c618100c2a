import type { FixLesson } from '../../scenario/lesson';

const DONE = { says: 'runs done', metric: 'results.effects' };

export const lesson: FixLesson = {
  opening: { 'schedulers.catchUp': 'none' },
  invitation: {
    is: 'One of three schedulers is the leader. Only it launches the jobs, each at its due time.',
    try: 'Crash the leader.',
  },
  chart: { opposite: DONE },
  break: {
    button: 'Crash the leader',
    inputs: ['0.7s crash $leader'],
    words: {
      trouble: 'leader crashes',
      during: 'The leader {$leader} crashes. Nobody launches a job until its lease expires.',
      outcome:
        'After {$leader} crashed, there was no leader for a while. The next one dropped the older runs: {#total runs} were missed.',
    },
  },
  impact: { says: 'runs missed', metric: 'job-store.missed', stat: 'count', toSec: 10.9 },
  cure: {
    button: 'Catch up on all runs',
    knobs: { 'schedulers.catchUp': 'all' },
    setting: 'catch-up',
    words: {
      during:
        'Same crash, but the next leader catches up. Runs missed: {#total.before without catch-up}, {#total with it}.',
      outcome:
        'The next leader launched all runs that were pending. Runs missed: {#total.before without catch-up}, {#total with it}.',
    },
  },
  price: {
    button: 'Crash all three for longer',
    inputs: ['0.7s..8s crash $leader', '0.7s..8s crash $1', '0.7s..8s crash $2'],
    figure: { says: 'runs late', metric: 'results.late', stat: 'count', toSec: 12.9 },
    chart: { opposite: DONE },
    words: {
      trouble: 'all three are down',
      during:
        'Runs that are caught up come late. So far: {#total.before late without catch-up}, {#total with it}.',
      outcome:
        'Trade-off: pending runs come late, and new runs queue behind them. Late runs: {#total.before without catch-up}, {#total with it}.',
    },
  },
};
