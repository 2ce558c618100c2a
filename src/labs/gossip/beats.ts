import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'members.suspectsFirst': false },
  invitation: {
    is: '30 members probe each other and spread what they learn. A member that misses a probe is declared dead at once.',
    try: 'Pause m7, and watch its column.',
  },
  break: {
    button: 'Pause m7 for 5 s',
    inputs: ['0s..5s pause m7'],
    words: {
      atSec: 5,
      trouble: 'm7 pauses',
      during:
        'm7 pauses for 5 s, and misses its probes. So far {#total member has|members have} declared it dead.',
      outcome:
        'm7 had only paused, but one missed probe was enough. The rumour spread, and {#total members} declared it dead.',
    },
  },
  harm: { says: 'say m7 is dead', metric: 'turnedDead', stat: 'count' },
  cure: {
    button: 'Suspect first',
    knobs: { 'members.suspectsFirst': true },
    setting: 'suspicion',
    words: {
      atSec: 5,
      during:
        'Same pause, but m7 is first only suspected. Declared it dead: {#total.before without suspicion}, {#total with it}.',
      outcome:
        'm7 was only suspected, and had time to object. Members that declared it dead: {#total.before without suspicion}, {#total with it}.',
    },
  },
  price: {
    button: 'Crash m7 for real',
    inputs: ['0s crash m7'],
    figure: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count', toSec: 14 },
    words: {
      trouble: 'm7 crashes',
      during:
        'Now m7 has really crashed, and suspicion takes time. Requests failed: {#total.before without suspicion}, {#total with it}.',
      outcome:
        'The price: a member that is really dead is asked for longer. Requests failed: {#total.before without suspicion}, {#total with it}.',
    },
  },
};
