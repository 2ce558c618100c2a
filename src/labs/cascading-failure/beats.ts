import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Make reviews slow', inputs: ['0s slow reviews 200'] },
  harm: {
    says: 'buyers failed',
    metric: 'buyers.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: { button: 'Add bulkheads', knobs: { 'shop.bulkhead': true } },
  price: {
    button: 'Send a rush of readers',
    inputs: ['0s spike readers 3x'],
    figure: {
      says: 'readers failed',
      metric: 'readers.requests.{failed,rejected,timedOut,dropped}',
      stat: 'count',
    },
  },
};
