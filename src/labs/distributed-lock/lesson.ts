import type { FixLesson } from '../../scenario/lab/lesson';
import { PAUSE } from './situations';
import { fencing, variants } from './variants';

const opening = { 'storage.ignoresTokens': true };

export const lesson: FixLesson = {
  opening,
  variants,
  invitation: {
    is: 'Three clients add €10 to one balance. A lock lets one work at a time, for at most 2 s.',
    try: 'Pause c1 while it holds the lock.',
  },
  chart: {
    opposite: { says: 'updates', metric: 'storage.writes' },
    acts: { says: 'pauses', metric: 'c*.stalls' },
  },
  broken: { 'no-update-undone': 'A stale write overwrote a newer one' },
  break: {
    button: 'Pause the lock holder',
    inputs: [PAUSE],
    // The lock is not fair, so c1 can lose it to the others for many seconds.
    when: { gauge: 'c1.holding', above: 0, rises: true, withinSec: 10 },
    words: {
      breaks: 'no-update-undone',
      trouble: 'c1 pauses before its write',
      during:
        'The next time {c1} holds the lock, it pauses for 3 s before it writes. The lock’s TTL is only 2 s.',
      outcome:
        '{c1} paused until after its lock expired. It woke up, and overwrote {#total newer write|newer writes}.',
    },
  },
  impact: { says: 'lost updates', metric: 'storage.updatesLost', stat: 'count', atLeast: 1 },
  cure: {
    button: 'Check fencing tokens',
    setting: 'fencing',
    knobs: fencing.knobs,
    words: {
      during:
        'Same pause. Each holder gets a higher token, and {storage} now rejects a write with a stale one.',
      outcome:
        '{storage} rejected the stale token of {c1}. Lost updates: {#total.before without fencing}, {#total with fencing}.',
    },
  },
  price: {
    button: 'Pause all three',
    inputs: ['0s do c1 stall', '0s do c2 stall', '0s do c3 stall'],
    figure: {
      says: 'writes rejected, to be retried',
      metric: 'storage.fencedOff',
      stat: 'count',
    },
    chart: { says: 'writes rejected' },
    words: {
      trouble: 'each client pauses once',
      during: 'Fencing does not stop a client from working with an expired lock. It only rejects the result.',
      outcome:
        'Trade-off: a slow client’s work is wasted. {storage} rejected {#total write|writes}, and that work must be redone.',
    },
  },
};
