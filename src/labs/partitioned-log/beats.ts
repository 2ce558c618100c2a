import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'consumers.commits': 'before', 'producers.lingerMs': 1000, 'producers.ratePerSec': 24 },
  break: { button: 'Crash c2 amid a batch', inputs: ['0s crash c2'], when: { gauge: 'c2.inHand', above: 3 } },
  harm: { says: 'records skipped', metric: 'results.skipped', stat: 'count' },
  cure: { button: 'Commit after the work', knobs: { 'consumers.commits': 'after' } },
  price: {
    button: 'Crash c2 before it can commit',
    inputs: ['0s..1.5s cut c2->group', '1.5s crash c2'],
    figure: { says: 'records processed twice', metric: 'results.repeats', stat: 'count' },
  },
};
