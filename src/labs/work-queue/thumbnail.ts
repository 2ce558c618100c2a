import { dots, grid, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  dots(12, 36, 5.5, 14, 'aaaa'),
  [15, 36, 57].map((y) => wire(63, 36, 84, y)),
  grid(85, 6, 26, 18, 'a/x/a'),
];
