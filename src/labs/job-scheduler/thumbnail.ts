import { dot, grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  dot(30, 36, 22, 'A'),
  line('M30 22V36l10 6', 'a', 2.8),
  grid(63, 12, 14, 14, 'aaa/axx/ann'),
];
