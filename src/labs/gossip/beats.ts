import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'members.suspectsFirst': false },
  break: { button: 'Pause m7 for 5 s', inputs: ['0s..5s pause m7'] },
  harm: { says: 'members that declare it dead', metric: 'turnedDead', stat: 'count' },
  cure: { button: 'Suspect first', knobs: { 'members.suspectsFirst': true } },
  price: {
    button: 'Crash m7 for real',
    inputs: ['0s crash m7'],
    figure: { says: 'requests failed in 14 s', metric: 'errorsPerSec', stat: 'count', toSec: 14 },
  },
};
