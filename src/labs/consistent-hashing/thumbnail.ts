import { dot, line, ring, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  dot(60, 37, 27, 'K'),
  line('M60 10A27 27 0 0 1 85.7 28.7', 'w', 4),
  ring('awvty', 7),
];
