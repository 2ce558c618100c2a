import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'coordinator.backAfterSec': 30 },
  break: {
    button: 'Crash the coordinator as it decides',
    inputs: ['0s set coordinator.crashAt afterRecord'],
  },
  harm: { says: 'bookings blocked', metric: '*.blocked', stat: 'last', atLeast: 3 },
  cure: { button: 'Add a third phase', knobs: { 'coordinator.protocol': 'threePhase' } },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'messages when calm', metric: '*.messages', stat: 'count' },
  },
};
