import type { FixLesson } from '../../scenario/lab/lesson';
import { runAll, variants } from './variants';

const DONE = { says: 'runs done', metric: 'results.effects' };

export const lesson: FixLesson = {
  opening: { 'schedulers.catchUp': 'none' },
  variants,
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
        'After {$leader} crashed, there was no leader for a while. The new leader dropped the older runs: {#total runs} were missed.',
    },
  },
  impact: { says: 'runs missed', metric: 'job-store.missed', stat: 'count', toSec: 10.9 },
  cure: {
    button: 'Catch up on missed runs',
    knobs: runAll.knobs,
    setting: 'catch-up',
    words: {
      during:
        'Same crash, but the next leader catches up. Runs missed: {#total.before without catch-up}, {#total with catch-up}.',
      outcome:
        'The next leader launched all runs that were pending. Runs missed: {#total.before without catch-up}, {#total with catch-up}.',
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
        'Runs that are caught up come late. So far: {#total.before late without catch-up}, {#total with catch-up}.',
      outcome:
        'Trade-off: missed runs come late, and delay new runs. Late runs: {#total.before without catch-up}, {#total with catch-up}.',
    },
  },
};
