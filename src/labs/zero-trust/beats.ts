import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'auth.tokenSec': 3600 },
  break: { button: 'Steal ann’s token', inputs: ['0s do ann steal'] },
  harm: {
    says: 'answers to the thief in the last 3 s',
    metric: 'ann.stolenAnswers',
    stat: 'count',
    fromSec: 5,
    toSec: 8,
  },
  cure: { button: 'Let tokens expire soon', knobs: { 'auth.tokenSec': 3, 'gateway.leewaySec': 0 } },
  price: { button: 'What does it cost?', figure: { says: 'logins', metric: 'auth.logins', stat: 'count' } },
};
