import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Restart a gateway', inputs: ['0s do gateway1 endProcess'] },
  harm: { says: 'first attempts refused', metric: 'firstAttemptsRefused', stat: 'count' },
  cure: { button: 'Come back at random times', knobs: { 'crowds.jitterSec': 30 } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'clients still offline after 15 s', metric: 'crowd*.offline', stat: 'last', toSec: 15 },
  },
};
