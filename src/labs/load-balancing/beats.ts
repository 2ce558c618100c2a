import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'clients.timeoutMs': 0, 'lb.serverTimeoutMs': 0, 'servers.queueCapacity': 1000 },
  break: { button: 'Make s3 slow', inputs: ['0s slow s3 10'] },
  harm: { says: 'requests that wait at s3', metric: 's3.queueLength', stat: 'last' },
  cure: { button: 'Send to the least busy', knobs: { 'lb.strategy': 'leastConnections' } },
  price: {
    button: 'Let s2 fail at once in a rush',
    inputs: ['0s set s2.failsFast true', '0s set s2.failureRatio 1', '0s spike clients 2x'],
    figure: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  },
};
