import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'models.saveTimeMs': 1 },
  break: {
    button: 'Delay the events',
    inputs: [
      '0s latency bus->names 600ms',
      '0s latency bus->followers 600ms',
      '0s latency bus->balances 600ms',
    ],
  },
  harm: { says: 'users miss their own change', metric: 'users.ownMissing', stat: 'count' },
  cure: { button: 'Wait for my version', knobs: { 'users.ownReads': 'waitForVersion' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms for that read', metric: 'users.ownReadMs', stat: 'mean' },
  },
};
