import type { ProtocolBeats } from '../../scenario/beats';

export const beats: ProtocolBeats = {
  holds: {
    button: 'Let the primary lie',
    inputs: ['0s do $leader lie'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
  },
  limit: {
    button: 'Silence two of four',
    inputs: ['0s set r3.behaviour silent', '0s set r4.behaviour silent'],
    figure: { says: 'answers', metric: 'c*.answered', stat: 'count', fromSec: 0.5, toSec: 2 },
  },
  rule: {
    button: 'Do with three replicas',
    inputs: ['0s do $leader lie'],
    knobs: { 'replicas.present': 3, 'replicas.threeFAreEnough': true },
    figure: { says: 'promise broken', metric: 'pbft-agreement', stat: 'broken' },
  },
};
