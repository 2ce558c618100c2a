import type { Opening } from '../../scenario/types';

/** Some orders on their way from the database to a customer. With `Repeats`, those whose events were sent again. */
export function openingOf(about: '' | 'Repeats'): Opening {
  const lent = (name: string): string[] => [`outbox-database:${name}${about}`];
  return {
    cards: ['orders', 'database', 'broker', 'shipping', 'relay', 'shipments'],
    columns: [1, 3, 2],
    opened: [
      about ? { id: 'database', shows: ['outboxRepeats'] } : { id: 'database', high: 1.65 },
      { id: 'broker', shows: lent('events') },
      { id: 'shipping', shows: lent('parcels'), high: about ? 1.9 : 1 },
      { id: 'shipments', shows: lent('customer'), wide: 0.3 },
    ],
  };
}
