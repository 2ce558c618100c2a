import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'browser.on': false,
    'cdn.on': false,
    'proxy.on': false,
    'apps.on': false,
    'shared.on': false,
    'buffer.on': false,
  },
  break: { button: 'Send a crowd', inputs: ['0s spike clients 5x'] },
  harm: { says: 'reads failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Switch the levels on',
    knobs: {
      'browser.on': true,
      'cdn.on': true,
      'proxy.on': true,
      'apps.on': true,
      'shared.on': true,
      'buffer.on': true,
    },
  },
  price: {
    button: 'Change some values',
    inputs: ['0s set clients.writeRatio 0.1'],
    figure: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
  },
};
