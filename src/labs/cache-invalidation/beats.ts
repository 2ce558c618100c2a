import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'apps.onNews': 'ignore', 'clients.writeRatio': 0 },
  break: { button: 'Change the prices', inputs: ['0s set clients.writeRatio 0.2'] },
  harm: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
  cure: { button: 'Tell every cache', knobs: { 'apps.onNews': 'invalidate' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'reads that reach db', metric: 'db.reads', stat: 'count' },
  },
};
