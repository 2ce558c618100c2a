import type { ProtocolLesson } from '../../scenario/lesson';

export const lesson: ProtocolLesson = {
  opening: { 'clients.casRatio': 0 },
  invitation: {
    is: 'Five servers elect a leader. A write is final, or committed, once three logs have it.',
    try: 'Crash the leader. Who takes over?',
  },
  chart: { says: 'entries in conflict', metric: 'conflicts', stat: 'count', fromSec: 0 },
  broken: {
    'raft-state-machine-safety': 'Two servers committed different entries',
    'raft-leader-completeness': 'A leader lacks a committed entry',
    'raft-reads-are-fresh': 'A client read an old value',
    'raft-exactly-once': 'A write did not take effect exactly once',
    'raft-linearizable': 'Clients got answers that contradict each other',
  },
  holds: {
    title: 'New leader',
    button: 'Crash the leader',
    inputs: ['0s crash $leader'],
    figure: {
      says: 'answers under the next leader',
      metric: 'c*.answered',
      stat: 'count',
      fromSec: 0.3,
      toSec: 3,
    },
    words: {
      trouble: 'leader crashes',
      during:
        '{$leader} led, and has crashed. A server whose timer runs out asks for votes, and needs three of five.',
      outcome:
        '{$leader} crashed. Each election begins a new term, and with three votes of five a new leader was elected.',
    },
  },
  limit: {
    title: 'No majority',
    button: 'Crash three of five',
    inputs: ['0s crash $leader', '0s crash $1', '0s crash $2'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.3, toSec: 3 },
    words: {
      before: 'with one crash',
      trouble: 'three of five crash',
      during: 'Three of five servers have crashed. The other two try to elect a leader, which needs three.',
      outcome:
        'Two of five are no majority, so nobody can lead. Clients wait, but nobody gets a wrong answer.',
    },
  },
  rule: {
    title: 'Two leaders',
    button: 'Let two of five decide, and split',
    inputs: ['0s partition $leader,$1,c1 | $2,$3,$4,c2', '0s do c1 write'],
    knobs: { 'servers.halfIsEnough': true },
    atPress: true,
    figure: { says: 'promise broken', metric: 'raft-state-machine-safety', stat: 'broken', toSec: 3 },
    words: {
      breaks: 'raft-state-machine-safety',
      before: 'with a majority',
      trouble: 'split; two votes are enough',
      during: 'The network is split, and now two of five votes count as enough. Each side may have a leader.',
      outcome:
        'Now two of five may decide, so each side has its own leader. They tell their clients different things.',
    },
  },
};
