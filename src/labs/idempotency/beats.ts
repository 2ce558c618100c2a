import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'payments.keys': 'none', 'links.lossRatio': 0 },
  break: { button: 'Lose the answers for 1 s', inputs: ['0s..1s cut pay1->clients'] },
  harm: { says: 'double charges', metric: 'ledger.chargedAgain', stat: 'count' },
  cure: { button: 'Use idempotency keys', knobs: { 'payments.keys': 'ledger' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'keys to store', metric: 'ledger.keysKept', stat: 'last' },
  },
};
