import type { Opening } from '../../scenario/lab/types';

/** One user's phone beside the three replicas. */
export const overview = {
  cards: ['c', 'replicas'],
  columns: [1, 1],
  opened: [{ id: 'c', wide: 0.28, apart: 250 }, { id: 'replicas' }],
} satisfies Opening;
