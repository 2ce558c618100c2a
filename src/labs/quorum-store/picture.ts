import type { Opening } from '../../scenario/types';

/** A user, and the three replicas of the first key. */
export function openingOf(shows?: readonly string[]): Opening {
  return {
    cards: ['c1', 's1', 's3', 's5'],
    columns: [1, 3],
    opened: [{ id: 'c1', wide: 0.28, apart: 180, shows }, ...['s1', 's3', 's5'].map((id) => ({ id, shows }))],
  };
}
