import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Take the screen away for 4 s', inputs: ['0s..4s crash screen'] },
  harm: { says: 'messages missed', metric: 'screen.missed', stat: 'count' },
  cure: { button: 'Make the subscription durable', knobs: { 'screen.subscription': 'durable' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'messages that the broker holds', metric: 'broker.waiting', stat: 'max' },
  },
};
