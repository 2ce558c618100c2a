import { line, ring, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M60 10L87 37L60 64L33 37zM33 37H87', 'k', 1.4),
  [line('M60 10L87 37', 'v', 3), line('M60 10L33 37', 't', 3)],
  ring('bvat', 7.5),
];
