import { box, grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(6, 12, 14, 9, 'awww'),
  grid(13, 25, 14, 9, 'wwww'),
  grid(6, 38, 14, 9, 'wwww'),
  grid(13, 51, 14, 9, 'ww'),
  box(86, 18, 26, 36, 'x'),
];
