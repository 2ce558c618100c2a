import type { FixLesson } from '../../scenario/lab/lesson';

export const lesson: FixLesson = {
  // The lab is about split brain. Both of its safeguards are off, because fencing would hide the lost updates.
  opening: { 'nodes.ignoresClock': true, 'storage.ignoresTokens': true },
  expectedFailures: [
    {
      of: ['one-lease-holder', 'no-update-undone'],
      after: ['nodes', 'store'],
      why: 'A leader that never checks its lease for expiry causes the split brain of the lesson.',
    },
  ],
  invitation: {
    is: 'The node that holds the lease is the leader, and writes. It never checks for expiry.',
    try: 'Partition it from the lease store.',
  },
  chart: { opposite: { says: 'updates', metric: 'storage.writes' } },
  broken: {
    'one-lease-holder': 'Two leaders were active at once',
    'no-update-undone': 'One leader overwrote a write of another',
  },
  break: {
    button: 'Partition the leader',
    inputs: ['0s cut $leader<->store'],
    words: {
      breaks: 'one-lease-holder',
      trouble: 'leader is partitioned',
      during:
        '{$leader} cannot renew its lease at {store}, but it still writes to {storage}. A lease lasts 5 s.',
      outcome:
        'The lease of {$leader} expired, but it keeps writing. Split brain: two leaders overwrote each other {#total time|times}.',
    },
  },
  impact: { says: 'lost updates', metric: 'storage.updatesLost', stat: 'count' },
  cure: {
    button: 'Step down on lease expiry',
    setting: 'an expiry check',
    knobs: { 'nodes.ignoresClock': false },
    words: {
      during: 'Same partition. Now {$leader} checks its own clock, and steps down before its lease expires.',
      outcome:
        '{$leader} stepped down before its lease expired. Lost updates: {#total.before without an expiry check}, {#total with one}.',
    },
  },
  price: {
    chart: { title: 'Time without a leader' },
    button: 'Crash the lease store',
    inputs: ['0s crash store'],
    figure: { says: 'ms without a leader', metric: 'n*.leaderlessMs', stat: 'count' },
    words: {
      trouble: 'lease store is down',
      during: 'Now the lease {store} is down, so nobody can renew or acquire the lease.',
      outcome:
        'Trade-off: with the lease {store} down, a healthy leader steps down too. So far {#total ms} without a leader.',
    },
  },
};
