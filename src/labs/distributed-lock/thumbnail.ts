import { box, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(10, 23, 70, 10, 'a'),
  box(58, 39, 52, 10, 'v'),
  box(56, 13, 26, 46, 'B'),
];
