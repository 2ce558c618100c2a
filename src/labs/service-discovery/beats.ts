import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'The registry lists three instances. balancer and app each call them from a copy of that list.',
    try: 'Crash s2 and see how long it stays in the lists.',
  },
  break: {
    button: 'Crash s2',
    inputs: ['0s crash s2'],
    words: {
      trouble: 's2 crashes',
      during:
        '{s2} crashed. Callers ask it as long as it stands in their copy of the list: {#total request|requests} failed so far.',
      outcome:
        '{s2} is dead, but the news must pass its lease, {registry} and each copy of the list. Meanwhile {#total requests} failed.',
    },
  },
  harm: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Shorten the leases',
    knobs: {
      'instances.heartbeatMs': 500,
      'registry.leaseMs': 1300,
      'registry.sweepMs': 0,
      'registry.cacheMs': 0,
      'callers.fetchMs': 500,
    },
    setting: 'short leases',
    words: {
      before: 'with long leases',
      now: 'with short ones',
      during:
        'Same crash, with short leases and fresh lists. Requests failed: {#total.before with long leases}, {#total with short ones}.',
      outcome:
        'The lease of {s2} ran out soon, and callers fetched the list at once. Failed: {#total.before with long leases}, {#total with short ones}.',
    },
  },
  price: {
    button: 'Lose heartbeats for 3 s',
    inputs: ['0s..3s partition registry | s1,s2,s3'],
    figure: { says: 'requests failed, with healthy instances', metric: 'errorsPerSec', stat: 'count' },
    words: {
      atSec: 2.8,
      trouble: 'heartbeats are lost',
      during:
        'All instances are well, but {registry} misses their heartbeats. Failed: {#total.before with long leases}, {#total with short ones}.',
      outcome:
        'The price: lost heartbeats now drop healthy instances. Requests failed: {#total.before with long leases}, {#total with short ones}.',
    },
  },
};
