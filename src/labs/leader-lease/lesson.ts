import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'nodes.ignoresClock': true, 'storage.ignoresTokens': true },
  invitation: {
    is: 'The node with the lease leads, and writes. It never checks whether its lease has ended.',
    try: 'Cut it off from the lease store.',
  },
  chart: { opposite: { says: 'updates', metric: 'storage.writes' } },
  broken: {
    'one-lease-holder': 'Two leaders worked at once',
    'no-update-undone': 'One leader overwrote a write of another',
  },
  break: {
    button: 'Cut the leader off',
    inputs: ['0s cut $leader<->store'],
    words: {
      breaks: 'one-lease-holder',
      trouble: 'the leader is cut off',
      during:
        '{$leader} cannot renew its lease at {store}, but it still writes to {storage}. A lease lasts 5 s.',
      outcome:
        'The lease of {$leader} ran out, but it goes on. Two leaders work at once: they overwrote each other {#total time|times}.',
    },
  },
  impact: { says: 'writes overwritten', metric: 'storage.updatesLost', stat: 'count' },
  cure: {
    button: 'Step down when the lease ends',
    setting: 'a clock check',
    knobs: { 'nodes.ignoresClock': false },
    words: {
      during: 'Same cut. Now {$leader} checks its own clock, and leads only while its lease lasts.',
      outcome:
        '{$leader} stepped down before its lease ran out. Overwritten: {#total.before without a clock check}, {#total with it}.',
    },
  },
  price: {
    chart: { title: 'Time without a leader' },
    button: 'Crash the lease store',
    inputs: ['0s crash store'],
    figure: { says: 'ms without a leader', metric: 'n*.leaderlessMs', stat: 'count' },
    words: {
      trouble: 'lease store is down',
      during: 'Now the lease {store} is down, so nobody can renew or take the lease.',
      outcome:
        'The price: with the lease {store} down, a healthy leader steps down too. So far {#total ms} without a leader.',
    },
  },
};
