import type { ProtocolLesson } from '../../scenario/lab/lesson';

export const lesson: ProtocolLesson = {
  expectedFailures: [
    {
      of: ['pbft-answered-in-time'],
      after: ['clients'],
      why: 'PBFT promises progress only to a client that reaches a quorum.',
    },
  ],
  invitation: {
    is: 'The primary r1 orders the requests. Each needs the signatures of three of the four replicas.',
    try: 'Let r1 equivocate: give two requests one sequence number.',
  },
  chart: { says: 'conflicting commits', metric: 'rivalsCommitted', stat: 'count', fromSec: 0 },
  broken: { 'pbft-agreement': 'Two requests got one sequence number' },
  holds: {
    title: 'One Byzantine',
    button: 'Let the primary equivocate',
    inputs: ['0s do $leader lie'],
    figure: { says: 'responses', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
    words: {
      trouble: 'primary equivocates',
      during:
        '{$leader} lies: it gives two requests one sequence number. A request needs three of four signatures.',
      outcome:
        '{$leader} gave two requests one sequence number. Only one can get three of four signatures, so replicas still agree.',
    },
  },
  limit: {
    title: 'No quorum',
    button: 'Silence two of four',
    inputs: ['0s set r3.behaviour silent', '0s set r4.behaviour silent'],
    figure: { says: 'responses', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
    words: {
      before: 'with one faulty',
      trouble: 'two of four are silent',
      during: '{r3} and {r4} are silent. A request needs three of four signatures.',
      outcome:
        'Two replicas are not a quorum, so no more requests are executed. Clients wait, but none gets a wrong result.',
    },
  },
  rule: {
    name: '3f+1 replicas',
    title: 'Divergence',
    button: 'Try only three replicas',
    inputs: ['0s do $leader lie'],
    knobs: { 'replicas.present': 3, 'replicas.threeFAreEnough': true },
    figure: { says: 'invariant violated', metric: 'pbft-agreement', stat: 'broken' },
    words: {
      breaks: 'pbft-agreement',
      before: 'with four replicas',
      now: 'with three',
      trouble: 'primary lies to two',
      during:
        'There are only three replicas now, and two signatures are enough. {$leader} equivocates again.',
      outcome:
        'With three replicas, the primary and one other are a quorum. Two requests got one sequence number.',
    },
  },
};
