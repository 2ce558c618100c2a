import { box, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [100, 74, 48, 28, 12].map((width, i) =>
  box(60 - width / 2, 7 + 12 * i, width, 9, i < 4 ? 'a' : 'w'),
);
