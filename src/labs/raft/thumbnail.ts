import { dashed, line, ring, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M60 10L86 29M60 10L76 59M60 10L34 29', 'k', 1.6),
  dashed('M60 10L48 47'),
  ring('waaxa', 7.5),
];
