import { box, cross, grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(8, 12, 42, 48, 'x'),
  cross(29, 36, 7),
  box(70, 12, 42, 48, 'A'),
  grid(77, 19, 28, 9.3, 'a/a/a'),
];
