import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Crash the database', inputs: ['0s crash db'] },
  harm: { says: 'failures sent as 200', metric: 'api.failuresAs200', stat: 'count' },
  cure: { button: 'Answer with 503', knobs: { 'api.errors': 'problem' } },
  price: { button: 'What does it cost?', figure: { says: 'retries', metric: '*.retries', stat: 'count' } },
};
