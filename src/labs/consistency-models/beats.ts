import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'c.model': 'eventual', 'c.moveRatio': 0, 'replicas.pullEveryMs': 1500 },
  invitation: {
    is: 'Each user bids at one of three replicas. A replica answers at once, and gets the bids of the others later.',
    try: 'Move users between replicas. Do they still see their own bids?',
  },
  break: {
    button: 'Move users between replicas',
    inputs: ['0s set c.moveRatio 1'],
    words: {
      trouble: 'users move',
      during:
        'Each request now goes to another replica. So far {#total read has|reads have} missed the user’s own bid.',
      outcome:
        'Users bid at one replica and reloaded from another, which did not have the bid yet. {#total reads} missed the user’s own bid.',
    },
  },
  harm: { says: 'reads that miss one’s own write', metric: 'c.readYourWrites', stat: 'count' },
  chart: { says: 'own bids not seen' },
  cure: {
    button: 'Read your own writes',
    setting: 'read-your-writes',
    knobs: { 'c.model': 'readYourWrites' },
    words: {
      before: 'without waiting',
      now: 'with waiting',
      during:
        'Now a replica waits until it has the user’s own bids. Own bids not seen: {#total.before without waiting}, {#total with it}.',
      outcome:
        'Each read names the user’s last bid, and the replica waits for it. Own bids not seen: {#total.before without waiting}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'ms at p95', metric: 'responseTimeMs', stat: 'p95' },
    chart: { says: 'ms for slow answers (p95)' },
    words: {
      during:
        'A read waits until its replica has caught up. Slow answers take {#figure.before ms without waiting}, {#figure ms with it}.',
      outcome:
        'The price: users wait until their replica has caught up. Slow answers take {#figure.before ms without waiting}, {#figure ms with it}.',
    },
  },
};
