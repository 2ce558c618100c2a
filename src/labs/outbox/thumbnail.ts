import { box, dot, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(8, 12, 52, 48, 'G'),
  [box(15, 19, 38, 14, 'a'), box(15, 39, 38, 14, 't')],
  line('M62 46H86'),
  dot(100, 46, 10, 'x'),
];
