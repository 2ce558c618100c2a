import { box, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [24, 100, 28, 20].map((width, i) =>
  box(10, 12 + 13 * i, width, 9, i === 1 ? 'b' : 'a'),
);
