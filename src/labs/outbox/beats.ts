import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'orders.events': 'after' },
  break: { button: 'Crash the broker for 3 s', inputs: ['0s..3s crash broker'] },
  harm: { says: 'orders saved without an event', metric: 'orders.halfDone', stat: 'count' },
  cure: { button: 'Write the event with the order', knobs: { 'orders.events': 'outbox' } },
  price: {
    button: 'Lose the broker’s answers',
    inputs: ['0s..2s cut broker->relay'],
    figure: { says: 'events sent twice', metric: 'shipments.repeatsKeptOut', stat: 'count' },
  },
};
