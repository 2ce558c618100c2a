import { dot, grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M6 36H68'),
  grid(14, 12, 6, 48, 'g.g.g'),
  dot(76, 36, 9, 'b'),
  line('M84 36h28v9M102 36v7', 'b', 4),
];
