import { box, dashed, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M60 22V44M52 20L24 44', 'k', 1.8),
  dashed('M68 20L96 44', 'b'),
  box(45, 7, 30, 16, 'a'),
  [box(8, 44, 30, 20, 'a'), box(45, 44, 30, 20, 'a'), box(82, 44, 30, 20, 'b')],
];
