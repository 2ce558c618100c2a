import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'leaves.slowRatio': 0 },
  break: { button: 'Slow one leaf of eight', inputs: ['0s slow a1 20'] },
  harm: { says: 'pages failed', metric: 'errorsPerSec', stat: 'count' },
  cure: { button: 'Ask a second leaf', knobs: { 'root.hedge': true } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'parts sent twice', metric: 'root.copies', stat: 'count' },
  },
};
