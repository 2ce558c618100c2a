import { box, grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(8, 14, 17, 30, 'nann'),
  line('M6 48H86', 'k', 2.5),
  { ...box(93, 34, 17, 28, 'b'), transform: 'rotate(22 101 48)' },
];
