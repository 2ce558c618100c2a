import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'storage.ignoresTokens': true },
  invitation: {
    is: 'c1, c2 and c3 each add €1 to one balance. l1 gives the lock to one at a time, for 2 s.',
    try: 'Pause c1 while it holds the lock. Is the balance safe?',
  },
  chart: { opposite: { says: 'updates', metric: 'storage.writes' } },
  break: {
    button: 'Pause the lock holder',
    inputs: ['0s do c1 stall'],
    words: {
      trouble: 'c1 pauses before its next write',
      during:
        'The next time {c1} holds the lock, it pauses for 3 s before it writes. Its lock lasts only 2 s.',
      outcome:
        '{c1} paused for longer than its lock lasts. It woke up and wrote over newer work: {#total update is|updates are} lost.',
    },
  },
  harm: { says: 'updates lost', metric: 'storage.updatesLost', stat: 'count', atLeast: 1 },
  cure: {
    button: 'Check fencing tokens',
    setting: 'a fence',
    knobs: { 'storage.ignoresTokens': false },
    words: {
      during: 'Same pause. Now {storage} remembers the highest token, and refuses a write with a lower one.',
      outcome:
        '{storage} refused the old token of {c1}. Updates lost: {#total.before without a fence}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'writes refused, to be done again', metric: 'storage.fencedOff', stat: 'count' },
    chart: { says: 'writes refused', opposite: { says: 'updates', metric: 'storage.writes' } },
    words: {
      during: 'The fence does not stop {c1} from working with an old lock. It only refuses the result.',
      outcome:
        'The price: {storage} must check every token. It refused {#total write|writes}, so {c1} has to do its work again.',
    },
  },
};
