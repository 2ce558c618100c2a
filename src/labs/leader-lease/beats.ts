import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'nodes.ignoresClock': true, 'storage.ignoresTokens': true },
  break: { button: 'Cut the leader off', inputs: ['0s cut $leader<->store'] },
  harm: { says: 'updates lost', metric: 'storage.updatesLost', stat: 'count' },
  cure: { button: 'Step down when the lease ends', knobs: { 'nodes.ignoresClock': false } },
  price: {
    button: 'Crash the lease store',
    inputs: ['0s crash store'],
    figure: { says: 'ms without a leader', metric: 'n*.leaderlessMs', stat: 'count' },
  },
};
