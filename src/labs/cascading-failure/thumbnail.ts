import { dot, grid, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [17, 35, 53].map((y) => wire(62, y, 98, 48)),
  grid(10, 9, 16, 16, 'vvv/vvv/vvv'),
  dot(102, 48, 8, 'v'),
  dot(102, 17, 7, 'T'),
];
