import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Crash stock for 4 s', inputs: ['0s..4s crash stock'] },
  harm: { says: 'orders by call failed', metric: 'sync.failures', stat: 'count' },
  cure: {
    button: 'Look at the queue',
    rival: { says: 'orders by queue failed', metric: 'async.failures', stat: 'count' },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms until done, by call', metric: 'sync.doneMs', stat: 'mean' },
    rival: { says: 'ms until done, by queue', metric: 'async.doneMs', stat: 'mean' },
  },
};
