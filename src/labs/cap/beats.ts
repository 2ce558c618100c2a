import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'Three stores keep the same data in the north and in the south. Each has another rule for when it answers.',
    try: 'Split the network: answer, or refuse?',
  },
  break: {
    button: 'Split north from south',
    inputs: [
      '0s partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca',
    ],
    words: {
      about: ['ap', 'north-ap', 'south-ap'],
      trouble: 'network is split',
      during:
        'The network is split. AP answers on both sides, each from its own copy: {#total answer contradicts|answers contradict} another so far.',
      outcome:
        'AP answers on both sides, but the sides cannot tell each other of writes. So {#total answers} contradict another.',
    },
  },
  harm: { says: 'contradictions in AP', metric: '*-ap.wrongAnswers', stat: 'count', toSec: 10.5 },
  cure: {
    button: 'Same split, look at CP',
    rival: { says: 'contradictions in CP', metric: '*-cp.wrongAnswers', stat: 'count', toSec: 10.5 },
    words: {
      about: ['cp', 'north-cp', 'south-cp'],
      during:
        'CP answers only on the side with a majority. Contradictions: {#total.before in AP}, {#total in CP}.',
      outcome:
        'CP answers only on the side with a majority, so there is one truth. Contradictions: {#total.before in AP}, {#total in CP}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'requests failed in AP', metric: '*-ap.{failed,unknown}', stat: 'count', toSec: 10.5 },
    rival: { says: 'requests failed in CP', metric: '*-cp.{failed,unknown}', stat: 'count', toSec: 10.5 },
    words: {
      about: ['cp', 'north-cp'],
      trouble: 'network is split',
      during:
        'CP refuses in the north, which has no majority. Requests failed: {#total.before in AP}, {#total in CP}.',
      outcome:
        'The price: CP refuses everybody in the north. Requests failed: {#total.before in AP}, {#total in CP}.',
    },
  },
};
