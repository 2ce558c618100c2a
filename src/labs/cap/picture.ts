import type { Lab } from '../../scenario/types';

/** One of the stores between a user in the north and one in the south. */
export function pictureOf(store: 'ap' | 'cp'): Pick<Lab, 'opening'> {
  const [north, south] = [`north-${store}`, `south-${store}`];
  const [one, two, three] = [1, 2, 3].map((number) => `${store}${number}`);
  return {
    opening: {
      cards: [north, one, two, three, south],
      columns: [1, 1, 2, 1],
      opened: [
        { id: north, wide: 1.08, apart: 120 },
        { id: one, apart: 140 },
        { id: two, high: 2.2, apart: 104 },
        { id: three },
        { id: south, wide: 1.08 },
      ],
    },
  };
}
