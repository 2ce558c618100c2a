import { box, cross, dashed, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [box(10, 16, 82, 11, 'a'), cross(104, 21.5, 5)],
  [box(10, 44, 16, 11, 'a'), dashed('M32 49.5H82'), box(86, 44, 24, 11, 't')],
];
