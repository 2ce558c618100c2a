import { dots, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M22 16H48M72 16H98M22 36H48M72 36H98M22 56H48M72 56H98'),
  dots(22, 16, 7, 20, 'a/a/a'),
  dots(98, 16, 7, 20, 'b/v/k'),
  line('M64 4l-8 16 8 16-8 16 8 16', 'p', 2.5),
];
