import type { ProtocolBeats } from '../../scenario/beats';

export const beats: ProtocolBeats = {
  holds: {
    button: 'Crash the leader',
    inputs: ['0s crash $leader'],
    figure: {
      says: 'answers under the next leader',
      metric: 'c*.answered',
      stat: 'count',
      fromSec: 0.3,
      toSec: 1.6,
    },
  },
  limit: {
    button: 'Crash three of five',
    inputs: ['0s crash $leader', '0s crash $1', '0s crash $2'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.3, toSec: 1.6 },
  },
  rule: {
    button: 'Let two of five decide, and split',
    inputs: ['0s partition $leader,$1,c1 | $2,$3,$4,c2', '0s do c1 write'],
    knobs: { 'servers.halfIsEnough': true },
    atPress: true,
    figure: { says: 'promise broken', metric: 'raft-state-machine-safety', stat: 'broken' },
  },
};
