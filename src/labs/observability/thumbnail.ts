import { box, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(10, 12, 100, 9, 'a'),
  box(16, 25, 16, 9, 'a'),
  box(34, 38, 62, 9, 'b'),
  box(98, 51, 12, 9, 'a'),
];
