import { box, dot, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M60 12L33 42M60 12L69 42M60 12L105 42', 'k', 1.6),
  [8, 44, 80].flatMap((x, i) => [box(x, 42, 20, 20, i === 2 ? 'b' : 'd'), box(x + 22, 42, 7, 20, 't')]),
  dot(60, 12, 7, 't'),
];
