import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [0, 1, 2, 3].flatMap((row) =>
  grid(8 + 13 * row, 11 + 13 * row, 19.5, 10, 'aww'),
);
