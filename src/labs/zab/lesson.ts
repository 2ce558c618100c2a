import type { ProtocolLesson } from '../../scenario/lab/lesson';

export const lesson: ProtocolLesson = {
  invitation: {
    is: 'Five servers keep one log, as in ZooKeeper. All writes go through the leader.',
    try: 'Crash the leader and see who takes over.',
  },
  chart: { says: 'txns after a gap', metric: 'conflicts', stat: 'count', fromSec: 0 },
  broken: {
    'zab-total-order': 'The logs of two servers differ',
    'zab-primary-order': 'A server skipped a transaction',
  },
  holds: {
    title: 'New leader',
    button: 'Crash the leader',
    inputs: ['0s crash $leader'],
    figure: { says: 'leaders elected', metric: 's*.leaders', stat: 'count', toSec: 4.5 },
    words: {
      trouble: 'leader crashes',
      during:
        'The leader {$leader} has crashed. The others vote for the server with the newest log, which needs three of five votes.',
      outcome:
        '{$leader} crashed. Three of five are a majority, so the others elected a new leader, with the newest log.',
    },
  },
  limit: {
    title: 'No quorum',
    button: 'Crash three of five',
    inputs: ['0s crash $leader', '0s crash $1', '0s crash $2'],
    figure: { says: 'leaders elected', metric: 's*.leaders', stat: 'count', toSec: 3 },
    words: {
      before: 'with one crash',
      trouble: 'three of five crash',
      during: 'Three of five servers have crashed. The other two try to elect a leader, which needs three.',
      outcome:
        'Two of five are not a quorum, so there is no leader. Clients wait, but none gets a wrong result.',
    },
  },
  rule: {
    name: 'Total order',
    title: 'Gap in a log',
    button: 'Ignore gaps in the log',
    inputs: ['0s reorder $leader->$1 50%'],
    setting: { 'clients.sessions': 5, 'clients.writeRatio': 1, 'clients.thinkTimeMs': 100 },
    knobs: { 'servers.ignoresGaps': true },
    figure: { says: 'invariant violated', metric: 'zab-total-order', stat: 'broken' },
    words: {
      breaks: 'zab-total-order',
      trouble: 'messages are reordered',
      before: 'with the check for gaps',
      atSec: 1,
      during: 'Messages from {$leader} to {$1} are reordered, and {$1} no longer checks its log for gaps.',
      outcome:
        'Without the check for gaps, {$1} skipped the late transactions. Its log now differs from that of {$leader}.',
    },
  },
};
