import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'storage.ignoresTokens': true },
  invitation: {
    is: 'Three clients add €10 to one balance. A lock lets one work at a time, for at most 2 s.',
    try: 'Pause c1 while it holds the lock.',
  },
  chart: {
    opposite: { says: 'updates', metric: 'storage.writes' },
    acts: { says: 'pauses', metric: 'c*.stalls' },
  },
  broken: { 'no-update-undone': 'An old write overwrote a newer one' },
  break: {
    button: 'Pause the lock holder',
    inputs: ['0s do c1 stall'],
    words: {
      breaks: 'no-update-undone',
      trouble: 'c1 pauses on its next turn',
      during:
        'The next time {c1} holds the lock, it pauses for 3 s before it writes. Its lock lasts only 2 s.',
      outcome:
        '{c1} paused for longer than its lock lasts. It woke up, and overwrote {#total newer write|newer writes}.',
    },
  },
  impact: { says: 'writes overwritten', metric: 'storage.updatesLost', stat: 'count', atLeast: 1 },
  cure: {
    button: 'Check fencing tokens',
    setting: 'a fence',
    knobs: { 'storage.ignoresTokens': false },
    words: {
      during: 'Same pause. Now {storage} remembers the highest token, and refuses a write with a lower one.',
      outcome:
        '{storage} refused the old token of {c1}. Overwritten: {#total.before without a fence}, {#total with it}.',
    },
  },
  price: {
    button: 'Pause all three',
    inputs: ['0s do c1 stall', '0s do c2 stall', '0s do c3 stall'],
    figure: {
      says: 'writes refused, to be done again',
      metric: 'storage.fencedOff',
      stat: 'count',
    },
    chart: { says: 'writes refused' },
    words: {
      trouble: 'each client pauses once',
      during: 'The fence does not stop a client from working with an old lock. It only refuses the result.',
      outcome:
        'The price: a slow client works in vain. {storage} refused {#total write|writes}, and that work must be done again.',
    },
  },
};
