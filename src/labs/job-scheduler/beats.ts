import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'schedulers.catchUp': 'none' },
  invitation: {
    is: 'Only the leader launches jobs, and it renews its lease to stay the leader. Runs that are overdue are dropped.',
    try: 'Crash the leader and see which runs are missed.',
  },
  break: {
    button: 'Crash the leader',
    inputs: ['0s crash $leader'],
    words: {
      trouble: 'leader crashes',
      during: '{$leader} led, and has crashed. Nobody launches a job until its lease has run out.',
      outcome:
        'Nobody launched a job until the lease of {$leader} had run out. The next leader dropped what was overdue: {#total runs} were missed.',
    },
  },
  harm: { says: 'runs missed', metric: 'job-store.missed', stat: 'count' },
  cure: {
    button: 'Catch up on all runs',
    knobs: { 'schedulers.catchUp': 'all' },
    words: {
      before: 'without catching up',
      during:
        'Same crash, but the next leader catches up. Runs missed: {#total.before without catching up}, {#total with it}.',
      outcome:
        'The next leader launched all runs that were overdue. Runs missed: {#total.before without catching up}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'runs late', metric: 'results.late', stat: 'count' },
    words: {
      during:
        'Runs that are caught up come late. So far: {#total.before late without catching up}, {#total with it}.',
      outcome:
        'The price: the overdue runs happen, but after their time. Runs late: {#total.before without catching up}, {#total with it}.',
    },
  },
};
