import type { FixLesson } from '../../scenario/lab/lesson';

/** Both runs are told while m7 still pauses. */
const TOLD_SEC = 4.9;

export const lesson: FixLesson = {
  opening: { 'members.suspectsFirst': false },
  expectedFailures: [
    { of: ['time-to-refute'], why: 'The lab opens without suspicion, which is the fix of its lesson.' },
  ],
  invitation: {
    is: '30 members probe each other and gossip what they learn. A member that misses a probe is declared dead at once.',
    try: 'Pause m7, and watch the update spread.',
  },
  notes:
    'Each circle is a server, called a member: m1 to m30. No leader watches them. Each second, every member pings one other: that is a probe. Membership updates are piggybacked on these messages, and spread like gossip. The hard question: is a silent member dead, or only slow?',
  broken: { 'time-to-refute': 'A live member was declared dead' },
  break: {
    button: 'Pause m7 for 5 s',
    inputs: ['0s..5s pause m7'],
    words: {
      breaks: 'time-to-refute',
      atSec: TOLD_SEC,
      notes:
        'A pause is common: think of a long garbage collection. Point at the dashed arrow: one probe timed out. Each member that turns orange has heard “m7 is dead”, and tells others. But m7 is healthy.',
      trouble: 'm7 pauses for 5 s',
      during: 'm7 pauses for 5 s, and misses its probes. So far {#total member|members} declared it dead.',
      outcome:
        'm7 has only paused, but one missed probe was enough. The rumour spread, and {#total members} declared it dead.',
    },
  },
  // The metric counts entries of all lists, about any member, whether it is alive or not.
  chart: { title: 'Dead entries in all member lists' },
  impact: { says: 'list entries marked dead', metric: 'turnedDead', stat: 'count' },
  cure: {
    button: 'Add a suspicion timeout',
    knobs: { 'members.suspectsFirst': true },
    setting: 'suspicion',
    words: {
      atSec: TOLD_SEC,
      notes:
        'The same pause at the same moment. Now a missed probe only makes m7 suspected, and m7 gets some seconds to refute that. Play on: it wakes up and says “I am alive”. That spreads by gossip too, and these members turn green. This protocol is called SWIM.',
      during: 'Same pause, but m7 is first only suspected. So far {#total member|members} declared it dead.',
      outcome:
        'm7 is only suspected, and wakes up in time to refute it. False positives: {#total.before without suspicion}, {#total with suspicion}.',
    },
  },
  price: {
    chart: { title: 'Suspicions' },
    button: 'Crash m7 for real',
    inputs: ['0s crash m7'],
    figure: { says: 'open suspicions', metric: 'm*.suspected', stat: 'last', toSec: 7 },
    words: {
      trouble: 'm7 crashes',
      notes:
        'The others cannot tell a crash from a pause, so they wait for a refutation that never comes. Each arrow is a request that goes to m7 and fails. A longer suspicion timeout spares healthy members, and costs more requests. Next we follow one crash to its end.',
      during:
        'Now m7 has really crashed, but the others first only suspect it, and keep sending it requests.',
      outcome:
        'Trade-off: a real crash is detected later. {#figure members} only suspect m7, so it keeps getting requests.',
    },
  },
};
