import { box, grid, line, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(8, 8, 40, 56, 'K'),
  grid(14, 15, 28, 12, 'd/w/d'),
  [wire(48, 21, 84, 15), line('M48 36H80', 'b'), wire(48, 51, 84, 57)],
  [box(84, 7, 28, 16, 'a'), box(84, 28, 28, 16, 'x'), box(84, 49, 28, 16, 'a')],
];
