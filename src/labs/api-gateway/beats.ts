import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'gateway.order': 'kong' },
  break: { button: 'Flood with forged tokens', inputs: ['0s do bot flood'] },
  harm: {
    says: 'requests of users failed',
    metric: 'users.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: { button: 'Limit by address first', knobs: { 'gateway.order': 'addressFirst' } },
  price: {
    button: 'Limit by name first, too',
    inputs: ['0s do bot flood'],
    pitfall: { 'gateway.order': 'nginx' },
    figure: {
      says: 'requests of users failed',
      metric: 'users.requests.{failed,rejected,timedOut,dropped}',
      stat: 'count',
    },
  },
};
