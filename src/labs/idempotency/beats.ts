import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'payments.keys': 'none', 'links.lossRatio': 0 },
  invitation: {
    is: 'Twenty customers pay through pay1, and ledger records each charge. Without an answer, they try again.',
    try: 'Lose the answers for a second. Does anybody pay twice?',
  },
  figures: { known: { says: 'retries', metric: 'ledger.repeatsKeptOut', stat: 'count' } },
  break: {
    button: 'Lose the answers for 1 s',
    inputs: ['0s..1s cut pay1->clients'],
    words: {
      trouble: 'answers lost',
      during:
        'The answers of {pay1} are lost for 1 s, so customers try again. So far: {#total double charge|double charges}.',
      outcome:
        'The answers were lost, so customers tried again. {pay1} took each retry for a new payment: {#total double charges}.',
      atSec: 3,
    },
  },
  harm: { says: 'double charges', metric: 'ledger.chargedAgain', stat: 'count' },
  cure: {
    button: 'Use idempotency keys',
    setting: 'idempotency keys',
    knobs: { 'payments.keys': 'ledger' },
    words: {
      before: 'without keys',
      now: 'with keys',
      during:
        'The same answers are lost, but each payment has a key. Double charges: {#total.before without keys}, {#total with keys}.',
      outcome:
        '{#known retry was|retries were} known by the key and got the first answer. Double charges: {#total.before without keys}, {#total with keys}.',
      atSec: 3,
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'keys to store', metric: 'ledger.keysKept', stat: 'last' },
    words: {
      during: '{ledger} stores a key with every charge. It has {#figure key|keys} so far.',
      outcome:
        'The price: {ledger} must store a key with every charge, though few are ever needed. It has {#figure keys} already.',
      atSec: 4,
    },
  },
};
