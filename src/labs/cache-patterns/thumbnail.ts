import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(12, 8, 22, 20, 'aawa'),
  line('M23 31v10M48 31v10M98 31v10'),
  grid(12, 44, 22, 20, 'ddxd'),
];
