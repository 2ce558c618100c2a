import { dot, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M8 48H40M82 48H112', 'k', 3),
  line('M40 48L76 20', 'w', 4),
  dot(40, 48, 5.5, 'w'),
  dot(82, 48, 5.5, 'k'),
];
