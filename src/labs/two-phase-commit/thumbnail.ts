import { box, dashed, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  dashed('M50 22L26 38M60 25V34M70 22L94 38'),
  box(47, 4, 26, 16, 'x'),
  [13, 49, 85].flatMap((x) => [line(`M${x + 5} 52v-5a6 6 0 0 1 12 0v5`, 'w', 2.4), box(x, 52, 22, 15, 'w')]),
];
