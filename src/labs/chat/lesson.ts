import type { FixLesson } from '../../scenario/lab/lesson';

export const lesson: FixLesson = {
  picture: {
    opening: {
      cards: ['writers', 'crowds', 'gateway1', 'gateway2', 'history', 'servers', 'events', 'notifier'],
      columns: [2, 2, 4],
      folded: ['servers'],
      opened: [
        { id: 'crowds', asOne: true, wide: 0.26 },
        { id: 'gateway2', shows: ['doorWithPhone', 'connections'] },
      ],
    },
  },
  diagrams: [
    {
      when: { 'servers.schema': ['v2', 'v2Renamed'] },
      figure: {
        title: 'Unreadable events',
        says: 'deliveries failed',
        metric: 'notifier.unreadable',
        stat: 'count',
      },
      diagram: {
        cards: ['writers', 'crowds', 'gateways', 'history', 'servers', 'events', 'notifier'],
        columns: [2, 1, 2, 1, 1],
        folded: ['servers'],
        opened: [{ id: 'events', shows: ['attempts'], isSpare: true }, { id: 'notifier' }],
      },
    },
  ],
  invitation: {
    is: 'Two gateways hold 10,000 clients each. A disconnected client reconnects at once.',
    try: 'Stop gateway1.',
  },
  break: {
    button: 'Stop gateway1',
    inputs: ['0s do gateway1 endProcess'],
    words: {
      atSec: 1.8,
      trouble: 'gateway1 stops',
      during:
        '{gateway1} stopped, and all its clients reconnect to {gateway2} at once. So far it has rejected {#total attempt|attempts}.',
      outcome:
        '{gateway1} stopped, and all its clients reconnect at once: a thundering herd. {gateway2} has rejected {#total attempts}.',
    },
  },
  impact: { says: 'attempts rejected', metric: 'gateway*.refused', stat: 'count' },
  cure: {
    button: 'Reconnect with jitter',
    knobs: { 'crowds.jitterSec': 30 },
    setting: 'jitter',
    words: {
      atSec: 1.8,
      during:
        'Same stop, but each client waits a random time first. Rejected: {#total.before without jitter}, {#total with jitter}.',
      outcome:
        'Each client waits a random time, so they come one by one. Rejected: {#total.before without jitter}, {#total with jitter}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    figure: { says: 'clients still offline after 15 s', metric: 'crowd*.offline', stat: 'last', toSec: 15 },
    words: {
      during:
        'Clients wait out their jitter, though {gateway2} has capacity. Offline: {#figure.before without jitter}, {#figure with jitter}.',
      outcome:
        'Trade-off: clients stay offline though {gateway2} has capacity. Offline: {#figure.before without jitter}, {#figure with jitter}.',
    },
  },
};
