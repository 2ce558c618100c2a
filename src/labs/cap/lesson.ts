import type { FixLesson } from '../../scenario/lab/lesson';
import { ap, cp, ofClients, variants } from './variants';

const SPLIT =
  '0s partition north-cp,north-ap,north-ca,cp1,ap1,ca1 | cp2,ap2,ca2,cp3,ap3,ca3,south-cp,south-ap,south-ca';

const impact = ofClients('ap', 'stale reads', 'outdatedReads');
const refused = ofClients('ap', 'requests rejected', '{failed,unknown}');

export const lesson: FixLesson = {
  opening: { 'clients.keys': 1, 'clients.writeRatio': 0.12 },
  variants,
  picture: { opening: ap.diagram },
  invitation: {
    is: 'A store keeps replicas of a price in the north and the south.',
    try: 'Partition the network. Do both sides see the same price?',
  },
  chart: { opposite: impact.opposite },
  break: {
    button: 'Partition the network',
    inputs: [SPLIT],
    words: {
      trouble: 'network partition',
      during:
        'The network is partitioned, and each side serves from its own replica. Stale reads so far: {#total}.',
      outcome:
        'Both sides stay available, but no write crosses the partition. Users saw {#total stale price|stale prices}.',
    },
  },
  impact,
  cure: {
    button: 'Use a consistent store (CP)',
    rival: {
      ...ofClients('cp', impact.says, 'outdatedReads'),
      beside: { says: 'rejected', metric: '*-cp.{failed,unknown}' },
    },
    words: {
      picture: { opening: cp.diagram },
      before: 'with AP',
      now: 'with CP',
      during:
        'This store responds only with a majority. Stale reads: {#total.before with AP}, {#total with CP}.',
      outcome: 'The minority side rejects requests. Stale reads: {#total.before with AP}, {#total with CP}.',
    },
  },
  price: {
    isDamage: false,
    button: 'Lose one more replica',
    inputs: [SPLIT, '0s crash cp3', '0s crash ap3'],
    figure: refused,
    rival: ofClients('cp', refused.says, '{failed,unknown}'),
    words: {
      picture: { opening: cp.diagram },
      trouble: 'partition and crash',
      during:
        '{cp3} is down too, so no side has a majority. Requests rejected: {#total.before with AP}, {#total with CP}.',
      outcome:
        'Trade-off: without a majority, nobody is served. Requests rejected: {#total.before with AP}, {#total with CP}.',
    },
  },
};
