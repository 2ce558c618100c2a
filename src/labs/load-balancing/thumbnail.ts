import { dot, grid, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [wire(20, 36, 80, 13), wire(20, 36, 80, 28), wire(20, 36, 48, 43), wire(20, 36, 80, 58)],
  dot(16, 36, 8, 'a'),
  grid(80, 7, 32, 12, 'a/a/b/a'),
  grid(50, 39, 7, 8, 'www'),
];
