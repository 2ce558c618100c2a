import { box, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [14, 46, 18, 10].flatMap((height, i) => [
  box(10 + 26 * i, 54 - height, 22, height, i === 1 ? 'b' : 'a'),
  box(10 + 26 * i, 58, 22, 4, 'k'),
]);
