import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'caller.breaker': false },
  invitation: {
    is: 'For every request a worker of caller calls dependency, and waits up to a second. There is no breaker.',
    try: 'Make dependency hang. What do the workers do?',
  },
  chart: { says: 'calls timed out' },
  break: {
    button: 'Make the dependency hang',
    inputs: ['0s set dependency.hangRatio 1'],
    words: {
      trouble: 'dependency hangs',
      atSec: 6,
      during:
        '{dependency} hangs, and each call holds a worker of {caller} for a second. Timed out so far: {#total call|calls}.',
      outcome:
        '{caller} keeps calling although {dependency} hangs. Its workers are stuck, and {#total calls} waited a second for nothing.',
    },
  },
  harm: {
    says: 'calls that wait for their timeout',
    metric: 'caller.requests.{failed,timedOut}',
    stat: 'count',
  },
  cure: {
    button: 'Add a breaker',
    knobs: { 'caller.breaker': true },
    setting: 'a breaker',
    words: {
      atSec: 6,
      during:
        'Now a breaker counts the failed calls, and opens at one half. Timed out: {#total.before without a breaker}, {#total with it}.',
      outcome:
        'The open breaker refuses calls at once, so the workers are free. Timed out: {#total.before without a breaker}, {#total with it}.',
    },
  },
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
    words: {
      trouble: 'fails for 1 s',
      atSec: 5,
      during:
        'Now {dependency} fails for only one second. Failed after it is well: {#total.before without a breaker}, {#total with it}.',
      outcome:
        'The price: {dependency} is well again, but the breaker is still open. Failed since: {#total.before without a breaker}, {#total with it}.',
    },
  },
};
