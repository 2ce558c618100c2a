import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'clients.retryBackoff': 'immediate', 'clients.retryBudget': false, 'api.queueCapacity': 10000 },
  break: { button: 'Stall the API for 2 s', inputs: ['0s..2s slow api 1000'] },
  harm: {
    says: 'requests failed in the last 2 s',
    metric: 'clients.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
    fromSec: 6,
    toSec: 8,
  },
  cure: { button: 'Give retries a budget', knobs: { 'clients.retryBudget': true } },
  price: {
    button: 'Fail three calls in ten',
    inputs: ['0s set api.failureRatio 0.3'],
    figure: {
      says: 'requests failed',
      metric: 'clients.requests.{failed,rejected,timedOut,dropped}',
      stat: 'count',
    },
  },
};
