import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'schedulers.catchUp': 'none' },
  break: { button: 'Crash the leader', inputs: ['0s crash $leader'] },
  harm: { says: 'runs missed', metric: 'job-store.missed', stat: 'count' },
  cure: { button: 'Catch up on all runs', knobs: { 'schedulers.catchUp': 'all' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'runs late', metric: 'results.late', stat: 'count' },
  },
};
