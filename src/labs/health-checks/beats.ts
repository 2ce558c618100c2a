import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'ops.keepsUnready': true, 'ops.restarts': false },
  break: { button: 'Deadlock s2', inputs: ['0s do s2 deadlock'] },
  harm: {
    says: 'requests failed in the last 4 s',
    metric: 'errorsPerSec',
    stat: 'count',
    fromSec: 4,
    toSec: 8,
  },
  cure: { button: 'Act on the probes', knobs: { 'ops.keepsUnready': false, 'ops.restarts': true } },
  price: {
    button: 'Cut off the probes',
    inputs: ['0s partition ops | s1,s2,s3,s4'],
    figure: { says: 'requests failed, with healthy servers', metric: 'errorsPerSec', stat: 'count' },
  },
};
