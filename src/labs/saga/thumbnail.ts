import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(11, 14, 22, 22, 'wwbK'),
  line('M72 42Q72 58 48 58T22 44M17 50l5-7 7 5', 'w', 2.4),
];
