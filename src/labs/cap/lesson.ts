import type { Counted, FixLesson } from '../../scenario/lesson';
import { pictureOf } from './picture';

const SPLIT =
  '0s partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca';

/** A figure of the clients of one store. The chart has only their answers above its axis. */
function ofClients(store: string, says: string, metric: string): Counted {
  const opposite = { says: 'answered', metric: `*-${store}.answered` };
  return { says, metric: `*-${store}.${metric}`, stat: 'count', opposite };
}

const impact = ofClients('ap', 'old prices shown', 'outdatedReads');
const refused = ofClients('ap', 'requests refused', '{failed,unknown}');

export const lesson: FixLesson = {
  opening: { 'clients.keys': 1, 'clients.writeRatio': 0.12 },
  picture: pictureOf('ap'),
  invitation: {
    is: 'A store keeps copies of a price in the north and the south.',
    try: 'Split the network. Do both sides see the same price?',
  },
  chart: { opposite: impact.opposite },
  break: {
    button: 'Split north from south',
    inputs: [SPLIT],
    words: {
      trouble: 'network is split',
      during:
        'The network is split, and each side answers from its own copy. Old prices shown so far: {#total}.',
      outcome:
        'Both sides answer, but no change crosses the split. Users were shown {#total old price|old prices}.',
    },
  },
  impact,
  cure: {
    button: 'Same split, a consistent store',
    rival: {
      ...ofClients('cp', impact.says, 'outdatedReads'),
      beside: { says: 'refused', metric: '*-cp.{failed,unknown}' },
    },
    words: {
      picture: pictureOf('cp'),
      before: 'with AP',
      now: 'with CP',
      during:
        'This store answers only with a majority. Old prices shown: {#total.before with AP}, {#total with CP}.',
      outcome:
        'The side without a majority refuses. Old prices shown: {#total.before with AP}, {#total with CP}.',
    },
  },
  price: {
    isDamage: false,
    button: 'Lose one more copy',
    inputs: [SPLIT, '0s crash cp3', '0s crash ap3'],
    figure: refused,
    rival: ofClients('cp', refused.says, '{failed,unknown}'),
    words: {
      picture: pictureOf('cp'),
      trouble: 'split, and a crash',
      during:
        '{cp3} is down too, so no side has a majority. Requests refused: {#total.before with AP}, {#total with CP}.',
      outcome:
        'The price: without a majority, nobody is served. Requests refused: {#total.before with AP}, {#total with CP}.',
    },
  },
};
