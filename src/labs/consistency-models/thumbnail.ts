import { box, grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [box(8, 7, 44, 58, 'K'), box(68, 7, 44, 58, 'K')],
  [...grid(14, 15, 32, 12, 'd/d/a'), ...grid(74, 15, 32, 12, 'd/d/x')],
  line('M58 31l5 5-5 5'),
];
