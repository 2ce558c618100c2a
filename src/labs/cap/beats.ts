import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: {
    button: 'Split north from south',
    inputs: [
      '0s partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca',
    ],
  },
  harm: { says: 'wrong answers in AP', metric: '*-ap.wrongAnswers', stat: 'count' },
  cure: {
    button: 'Look at CP',
    rival: { says: 'wrong answers in CP', metric: '*-cp.wrongAnswers', stat: 'count' },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'requests failed in AP', metric: '*-ap.{failed,unknown}', stat: 'count' },
    rival: { says: 'requests failed in CP', metric: '*-cp.{failed,unknown}', stat: 'count' },
  },
};
