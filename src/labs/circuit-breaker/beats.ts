import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'caller.breaker': false },
  break: { button: 'Make the dependency hang', inputs: ['0s set dependency.hangRatio 1'] },
  harm: {
    says: 'calls that wait for their timeout',
    metric: 'caller.requests.{failed,timedOut}',
    stat: 'count',
  },
  cure: { button: 'Add a breaker', knobs: { 'caller.breaker': true } },
  price: {
    button: 'Let it fail for one second',
    inputs: ['0s..1s set dependency.failureRatio 1'],
    figure: {
      says: 'requests failed after it is well',
      metric: 'errorsPerSec',
      stat: 'count',
      fromSec: 2,
      toSec: 8,
    },
  },
};
