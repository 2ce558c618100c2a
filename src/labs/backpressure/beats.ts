import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'reader.policy': 'unbounded', 'inner.policy': 'unbounded' },
  break: { button: 'Slow the writer', inputs: ['0s slow writer 5'] },
  harm: { says: 'items piled up at the writer', metric: 'writer.buffered', stat: 'max' },
  cure: { button: 'Push back', knobs: { 'reader.policy': 'shed', 'inner.policy': 'credits' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'items refused at the door', metric: 'reader.refused', stat: 'count' },
  },
};
