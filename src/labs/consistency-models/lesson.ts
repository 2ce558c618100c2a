import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: { 'c.model': 'eventual', 'c.moveRatio': 0, 'replicas.pullEveryMs': 1500 },
  invitation: {
    is: 'Each user bids at one replica. The other replicas get the bid later.',
    try: 'Move the users. Do they see their own bids?',
  },
  break: {
    button: 'Move users between replicas',
    inputs: ['0s set c.moveRatio 1'],
    words: {
      trouble: 'users move',
      during:
        'Each request now goes to another replica. So far {#total read has|reads have} missed the user’s own bid.',
      outcome:
        'Users bid at one replica, and reloaded from another. {#total reads} missed the user’s own bid.',
    },
  },
  impact: { says: 'read-your-writes violations', metric: 'c.readYourWrites', stat: 'count' },
  chart: { says: 'own bids not seen' },
  cure: {
    button: 'Read your own writes',
    setting: 'read-your-writes',
    knobs: { 'c.model': 'readYourWrites' },
    words: {
      before: 'if no replica waits',
      now: 'if they wait',
      during:
        'Now a replica waits for the user’s own bids. Own bids not seen: {#total.before if no replica waits}, {#total if they wait}.',
      outcome:
        'The replica waits for the user’s last bid. Own bids not seen: {#total.before if no replica waits}, {#total if they wait}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    figure: { says: 'requests had to wait', metric: 's*.waited', stat: 'count' },
    words: {
      before: 'before the fix',
      picture: {
        opening: {
          cards: ['c', 'replicas'],
          columns: [1, 1],
          opened: [
            { id: 'c', wide: 0.28, apart: 170, shows: ['wait'] },
            { id: 'replicas', shows: ['wait'] },
          ],
        },
      },
      during:
        'A request waits until its replica has caught up. So far {#total request has|requests have} had to wait.',
      outcome: 'Trade-off: users wait until their replica has caught up. {#total requests} had to wait.',
    },
  },
};
