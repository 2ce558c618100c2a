import { dot, grid, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [15, 36, 57].map((y) => wire(22, 36, 68, y)),
  dot(17, 36, 8, 'a'),
  grid(70, 9, 12, 12, 'aaa'),
  grid(70, 30, 12, 12, 'ttt'),
  grid(70, 51, 12, 12, 'vxx'),
];
