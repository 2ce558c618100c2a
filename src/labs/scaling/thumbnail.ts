import { dashed, dots, grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(8, 36, 18, 26, 'aaaaA'),
  dots(17, 24, 5, 21, 'aa.ab'),
  dashed('M61 24Q78 0 96 16', 'b'),
];
