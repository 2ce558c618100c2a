import type { ProtocolLesson } from '../../scenario/lesson';

export const lesson: ProtocolLesson = {
  invitation: {
    is: 'The primary r1 numbers the requests. Each needs the signatures of three of the four replicas.',
    try: 'Let r1 lie: it gives one number to two requests.',
  },
  chart: { says: 'numbers used twice', metric: 'rivalsCommitted', stat: 'count', fromSec: 0 },
  broken: { 'pbft-agreement': 'Two requests got through under one number' },
  holds: {
    title: 'Liar fails',
    button: 'Let the primary lie',
    inputs: ['0s do $leader lie'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
    words: {
      trouble: 'primary lies',
      during:
        '{$leader} lies: it gives one number to two requests. A request needs three of four signatures.',
      outcome:
        '{$leader} gave one number to two requests. Only one can get three of four signatures, so the replicas still agree.',
    },
  },
  limit: {
    title: 'Two silent',
    button: 'Silence two of four',
    inputs: ['0s set r3.behaviour silent', '0s set r4.behaviour silent'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
    words: {
      before: 'with one liar',
      trouble: 'two of four are silent',
      during: '{r3} and {r4} are silent. A request needs three of four signatures.',
      outcome:
        'Two replicas are not three, so no more requests are carried out. Clients wait, but nobody gets a wrong answer.',
    },
  },
  rule: {
    title: 'Liar wins',
    button: 'Try only three replicas',
    inputs: ['0s do $leader lie'],
    knobs: { 'replicas.present': 3, 'replicas.threeFAreEnough': true },
    figure: { says: 'promise broken', metric: 'pbft-agreement', stat: 'broken' },
    words: {
      breaks: 'pbft-agreement',
      before: 'with four replicas',
      trouble: 'primary lies to two',
      during: 'There are only three replicas now, and two signatures are enough. {$leader} lies again.',
      outcome:
        'With three replicas, the liar and one other are enough. Two requests got through under one number.',
    },
  },
};
