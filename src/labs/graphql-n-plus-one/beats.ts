import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Slow the database', inputs: ['0s slow db 5'] },
  harm: { says: 'pages failed', metric: 'errorsPerSec', stat: 'count' },
  cure: { button: 'Batch the loads', knobs: { 'api.batches': true } },
  price: {
    button: 'Trust the order of the rows',
    inputs: [],
    pitfall: { 'api.trustsOrder': true },
    figure: { says: 'wrong answers', metric: 'api.wrongAnswers', stat: 'count' },
  },
};
