import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'storage.ignoresTokens': true },
  break: { button: 'Pause the lock holder', inputs: ['0s do c1 stall'] },
  harm: { says: 'updates lost', metric: 'storage.updatesLost', stat: 'count', atLeast: 1 },
  cure: { button: 'Check fencing tokens', knobs: { 'storage.ignoresTokens': false } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'writes refused, to be done again', metric: 'storage.fencedOff', stat: 'count' },
  },
};
