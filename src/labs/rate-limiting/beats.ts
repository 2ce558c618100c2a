import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'gateways.limiter': false },
  break: { button: 'Let the bot flood', inputs: ['0s spike bot 50x'] },
  harm: {
    says: 'honest requests failed',
    metric: 'clients.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: { button: 'Give each client a bucket', knobs: { 'gateways.limiter': true } },
  price: {
    button: 'Crash the store of the counts',
    inputs: ['0s crash store'],
    figure: { says: 'ms for an answer', metric: 'responseTimeMs', stat: 'mean' },
  },
};
