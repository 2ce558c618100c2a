import type { Opening } from '../../scenario/lab/types';

/** Apart from the lab, so that a talk can load the lesson and its variants without it. */
export const overview: Opening = {
  cards: ['clients', 'apps', 'cache', 'db'],
  columns: [1, 1, 2],
  opened: [
    { id: 'clients', shows: ['application:reader'], wide: 0.33, high: 0.5, apart: 112 },
    { id: 'apps', shows: ['servers'], asOne: true, wide: 0.31, apart: 140, isSpare: true },
    { id: 'cache', high: 1.6 },
    { id: 'db', shows: ['failures', 'seats'], high: 2.2 },
  ],
};
