import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Let one bank server fail', inputs: ['0s set bank1.failureRatio 1'] },
  harm: {
    says: 'requests failed',
    metric: 'users.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: { button: 'Let the sidecars retry', knobs: { 'control.retry': true } },
  price: {
    button: 'Let the whole bank fail',
    inputs: ['0s set bank.failureRatio 1'],
    figure: { says: 'calls that reach the bank', metric: 'bank*.requests.arrived', stat: 'count' },
  },
};
